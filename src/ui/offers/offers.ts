import type { ActionKind, ActionOf } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { whereLeadersAre } from '../../model/placement/leader-zones.ts';
import type { ReadClientRow } from '../../model/read-rows.ts';
import { REPLICA_READS } from '../../model/reads.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { acceptsActions } from '../base/playable.ts';
import {
  messageOfRef,
  processOfRef,
  refTo,
  regionOfRef,
  storeOfRef,
  inFlightMessageOfRef,
} from '../base/refs.ts';
import { zoneInSentence } from '../base/zone-name.ts';
import { say, tell } from '../strings/index.ts';
import { offeredFaultActions } from './fault-offers.ts';
import { offeredExtraLoadActions, offeredLoadChanges } from './load-offers.ts';
import { isOneClickAction, offerFormAction, offerOneClickAction, offerProcessAction } from './offer.ts';
import type { OfferedMenuAction, OfferedOneClickAction } from './offer.ts';
import { offeredProcessActions } from './process-offers.ts';
import { offeredRegionActions } from './region-offers.ts';
import { offeredStoreActions } from './store-offers.ts';
import { offeredTableActions } from './table-offers.ts';
import { offeredTxnActions } from './txn-offers.ts';

/** Returns every action offered in this frame, except actions on messages. */
export function allOfferedActions(frame: Frame): readonly OfferedMenuAction[] {
  return [
    ...offeredExtraLoadActions(frame),
    ...frame.regions.flatMap((region) => offeredRegionActions(frame, region)),
    ...offeredReadClientActions(frame),
    ...offeredZoneActions(frame),
    ...offeredProcessActions(frame),
    ...offeredLoadChanges(frame),
    ...offeredStoreActions(frame),
    ...offeredFaultActions(frame),
    ...offeredTableActions(frame),
    ...offeredTxnActions(frame),
  ];
}

/** Returns the menu actions for one entity. A peer has the actions of its Region, then those of its store's process. */
export function offeredActionsFor(
  frame: Frame,
  ref: EntityRef,
  all = allOfferedActions(frame),
): readonly OfferedMenuAction[] {
  // There are too many messages for `allOfferedActions`, so a message's menu actions are built on request.
  if (messageOfRef(ref) !== null) return offeredMessageActions(frame, ref);
  const relatedRefs = new Set<EntityRef>([ref]);
  const region = regionOfRef(ref);
  if (region !== null) relatedRefs.add(refTo.region(region));
  const store = storeOfRef(ref);
  const process =
    store !== null ? frame.stores.find((row) => row.id === store)?.process : processOfRef(ref, frame);
  if (process !== undefined && process !== null) relatedRefs.add(refTo.process(process));
  return all.filter((offer) => offer.about.some((about) => relatedRefs.has(about)));
}

/** Returns the one-click menu actions of the given kind for the entity `ref`. */
export function oneClickActionsOfKind(
  frame: Frame,
  ref: EntityRef,
  kind: ActionKind,
): readonly OfferedOneClickAction[] {
  return offeredActionsFor(frame, ref)
    .filter(isOneClickAction)
    .filter(({ action }) => action.do === kind);
}

/** Returns the menu actions that cut a network link. */
export function offeredCutLinkActions(frame: Frame, link: EntityRef): readonly OfferedOneClickAction[] {
  return oneClickActionsOfKind(frame, link, 'fault').filter(
    ({ action }) => action.do === 'fault' && action.fault === 'cut-link',
  );
}

/** The preset message delays: one long enough for the next heartbeat to overtake, and one long enough for everybody to time out. */
const DELAYS = [
  { words: '20 ms', byUs: 20_000 },
  { words: '2 s', byUs: 2_000_000 },
] as const;

/** Returns the actions offered for one message in flight. */
function offeredMessageActions(frame: Frame, ref: EntityRef): readonly OfferedMenuAction[] {
  const message = messageOfRef(ref);
  if (message === null) return [];
  const flight = inFlightMessageOfRef(ref, frame);
  // Work out the refusals here: a click on a message's arrow may rewind the run, and the engine cannot be asked about that beforehand.
  const doomedReason = flight?.doomed === true ? tell(['no.message-arrives', message]) : '';
  const dropRefusal = acceptsActions(frame) ? doomedReason : tell(['no.run-left']);
  const sender = frame.processes.find(({ id }) => id === flight?.from);
  const delayRefusal =
    dropRefusal || (sender?.health === 'down' ? tell(['no.message-sender', sender.id]) : '');
  const delay = { do: 'delayMessage', message } as const;
  const targetRefs = [ref];
  const { dropMessage, delayMessage, delayBy, duplicateMessage, duplicateLater } = say.offers;
  return [
    offerOneClickAction('messages', { do: 'dropMessage', message }, dropMessage, targetRefs, dropRefusal),
    ...DELAYS.map(({ words, byUs }) =>
      offerOneClickAction('messages', { ...delay, byUs }, delayMessage(words), targetRefs, delayRefusal),
    ),
    {
      ...offerFormAction('messages', delay, 'byUs', delayBy, targetRefs, { ...delay, byUs: 1 }),
      impossible: delayRefusal,
    },
    offerOneClickAction(
      'messages',
      { do: 'duplicateMessage', message },
      duplicateMessage,
      targetRefs,
      dropRefusal,
    ),
    offerOneClickAction(
      'messages',
      { do: 'duplicateMessage', message, byUs: DELAYS[1].byUs },
      duplicateLater(DELAYS[1].words),
      targetRefs,
      dropRefusal,
    ),
  ];
}

/** Returns the menu actions that switch each read client to another read mode, or make it read once. */
function offeredReadClientActions(frame: Frame): readonly OfferedMenuAction[] {
  const { readers = [], roundUs = 0 } = frame.reads ?? {};
  // Two staleness values: one too recent for the safe ts, and one that the safe ts has passed.
  const [recentUs, pastUs] =
    roundUs > 2 * US_PER_S ? [5 * US_PER_S, 2.25 * roundUs] : [200 * US_PER_MS, 5 * US_PER_S];
  const hasLearners = frame.peers.some(({ learner }) => learner);
  return readers.flatMap((reader) => {
    const { offers: words, names, stale } = say.reads;
    const targetRefs = [refTo.process(reader.process)];
    const to = (name: string, change: Change) => {
      const already = isSo(reader, change) ? words.already : '';
      const action = { do: 'setReads', reader: reader.id, ...change } as const;
      return {
        ...offerOneClickAction('reads', action, words.change(reader.id, name), targetRefs, already),
        detail: name,
      };
    };
    const staleReadOffer = (us: number, isBounded: boolean) =>
      to(stale(us, isBounded), {
        replicaRead: 'closest-replicas',
        stalenessUs: Math.round(us),
        bounded: isBounded ? 'yes' : 'no',
      });
    const formOffer = (
      example: ActionOf['setReads' | 'read'],
      asks: 'stalenessUs' | 'key',
      name: string,
    ) => ({
      ...offerFormAction(
        'reads',
        { do: example.do, reader: reader.id },
        asks,
        words.change(reader.id, name),
        targetRefs,
        example,
      ),
      detail: name,
    });
    return [
      ...REPLICA_READS.filter((way) => way !== 'learner' || hasLearners).map((replicaRead) =>
        to(names[replicaRead], { replicaRead, stalenessUs: 0, bounded: 'no' }),
      ),
      staleReadOffer(recentUs, false),
      staleReadOffer(pastUs, false),
      staleReadOffer(pastUs, true),
      formOffer({ do: 'setReads', reader: reader.id, stalenessUs: 0 }, 'stalenessUs', words.otherMoment),
      formOffer({ do: 'read', reader: reader.id, key: 't1_r0' }, 'key', words.once),
    ];
  });
}

type Change = Required<Omit<ActionOf['setReads'], 'do' | 'reader'>>;

function isSo(reader: ReadClientRow, { replicaRead, stalenessUs, bounded }: Change): boolean {
  return (
    reader.replicaRead === replicaRead &&
    reader.stalenessUs === stalenessUs &&
    reader.bounded === (bounded === 'yes')
  );
}

/** Returns the menu actions that power a whole zone off and on, and that place its leaders. */
function offeredZoneActions(frame: Frame): readonly OfferedMenuAction[] {
  return frame.azs.flatMap(({ id }) => {
    const name = zoneInSentence(frame, id);
    const zoneServers = frame.processes.filter((process) => process.az === id && process.kind !== 'client');
    const down = zoneServers.filter((process) => process.health === 'down').length;
    const targetRefs = [refTo.zone(id)];
    const { killAz: killZone, restartAz: restartZone } = say.offers;
    return [
      offerProcessAction({ do: 'killAz', az: id }, killZone(name, zoneServers.length - down), targetRefs),
      offerProcessAction({ do: 'restartAz', az: id }, restartZone(name), targetRefs),
      ...offeredLeaderPlacements(frame, id),
    ];
  });
}

function offeredLeaderPlacements(frame: Frame, az: string): readonly OfferedMenuAction[] {
  if (!frame.stores.some((store) => store.az === az && store.cluster === 'upstream')) return [];
  const present = whereLeadersAre(
    frame.pd.flatMap(({ leaderZones = [] }) => leaderZones),
    az,
  );
  return (['in', 'out', 'any'] as const)
    .filter((where) => where !== present)
    .map((where) =>
      offerProcessAction(
        { do: 'placeLeaders', az, where },
        say.offers.placeLeaders[where](zoneInSentence(frame, az)),
        [refTo.zone(az)],
      ),
    );
}
