import type { Action } from '../../model/command.ts';
import { isTargetedBy } from '../../model/fault-targets.ts';
import type { CaptureRow, Frame, RegionRow, StoreRow } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { StoreId } from '../../model/ids.ts';
import { blocksUserOperators } from '../../model/operator-priority.ts';
import { rangesTouch } from '../../model/region.ts';
import { rewindTargetOf } from '../base/playable.ts';
import type { RewindTarget } from '../base/playable.ts';
import { processOfRef, refTo, regionOfRef, storeOfRef } from '../base/refs.ts';
import { upstreamRegions } from '../base/lookup.ts';
import { say, namesOf } from '../strings/index.ts';
import type { ActionHighlights } from './highlights.ts';
import { zoneCutFault, cutZoneAction } from '../base/cut-zones.ts';

export const DEFAULT_ACTION_VERB_IDS = ['split', 'merge', 'move', 'kill'] as const;
/**
 * The id of an action button. In a cluster with read clients and no captures, `cut` replaces `kill`. A `MoreMenuActionVerbId` is in the More menu,
 * and the remaining ids belong to `design-verbs/`.
 */
export type ActionButtonVerbId =
  | MoreMenuActionVerbId
  | (typeof DEFAULT_ACTION_VERB_IDS)[number]
  | 'cut'
  | ('slow-view' | 'fail-view' | 'kill-node' | 'query')
  | ('disaster' | 'roll-back' | 'roll-forward' | 'flashback')
  | ('kill-agent' | 'cut-agent')
  | ('add-capture' | 'move-span' | 'kill-owner');

export type TxnActionVerbId = 'hold-row' | 'large-txn';
export type MoreMenuActionVerbId = TxnActionVerbId | 'write-key' | 'transfer';

/**
 * An action button, such as Split or Merge. It names its target, or why it has none. With a `wayBack`, a click rewinds the run and finds a
 * target there.
 */
export type ActionButtonVerb = {
  readonly id: ActionButtonVerbId;
  readonly about: readonly EntityRef[];
  /** Overrides the action button's default label, for example with "Reconnect" while the zone that the button has cut off is still isolated. */
  readonly name?: 'reconnect' | 'restore-speed' | 'restart-node' | 'restart-store' | 'move-table';
} & (
  | {
      readonly action: Action;
      readonly target: string;
      /** Further actions of the same click: the same action for the other streaming clusters, or a transaction's further statements. */
      readonly also?: readonly Action[];
      /** Set while the action would lead to a dead end. A click then lets the run go on in strides of this length, until it no longer would. */
      readonly strideUs?: number;
    }
  | { readonly action: null; readonly why: string; readonly wayBack?: RewindTarget }
);

export function actionButtonLabel({ id, name }: ActionButtonVerb): string {
  return say.story.verbs.names[name ?? id];
}

export function disabledActionVerb(id: ActionButtonVerbId, why: string): ActionButtonVerb {
  return { id, action: null, why, about: [] };
}

export function actionVerbNeedingRewind(id: ActionButtonVerbId, wayBack: RewindTarget): ActionButtonVerb {
  return { id, action: null, why: say.story.verbs.why.backAt(wayBack.to), wayBack, about: [] };
}

export function isButtonDisabled(verb: ActionButtonVerb): boolean {
  return verb.action === null && verb.wayBack === undefined;
}

/**
 * Returns the Region that the action buttons (verbs) work on: the selected one, else the one chosen last, else the middle one. If the last
 * one was merged away, returns the Region that took its last keys, which a split before that has left with it.
 */
export function actionTargetRegion(
  frame: Frame,
  selection: EntityRef | null,
  last: RegionRow | null,
): RegionRow | undefined {
  const regions = upstreamRegions(frame.regions);
  return (
    regions.find(({ id }) => id === regionOfRef(selection)) ??
    regions.find(({ id }) => id === last?.id) ??
    (last === null
      ? undefined
      : regions.findLast(({ startKey }) => last.endKey === '' || startKey < last.endKey)) ??
    regions[Math.floor(regions.length / 2)]
  );
}

/**
 * Returns the four default action buttons (verbs). `transfer` is the last leader transfer, which a second click on Move leader reverses.
 * With `willWait`, a Region that is busy or electing does not disable a button, because the click will wait for it.
 */
export function defaultActionButtonVerbs(
  frame: Frame,
  region: RegionRow | undefined,
  selection: EntityRef | null,
  transfer: ActionHighlights['transfer'],
  willWait = false,
): readonly ActionButtonVerb[] {
  const { why } = say.story.verbs;
  const last = cutVerb(frame, selection) ?? killCaptureActionVerb(frame, selection);
  const ids = DEFAULT_ACTION_VERB_IDS.map((id) => (id === 'kill' ? last.id : id));
  const wayBack = rewindTargetOf(frame);
  if (wayBack !== null) return ids.map((id) => actionVerbNeedingRewind(id, wayBack));
  const obstacleIn = (row: RegionRow) => (willWait ? null : obstacleOf(frame, row));
  const obstacle = region === undefined ? why.noRegion : obstacleIn(region);
  if (region === undefined || obstacle !== null)
    return ids.map((id) => (id === last.id ? last : disabledActionVerb(id, obstacle ?? '')));
  const { target } = say.story.verbs;
  const regions = upstreamRegions(frame.regions);
  const neighbour =
    regions.find((other) => rangesTouch(region, other)) ??
    regions.find((other) => rangesTouch(other, region));
  const mergeObstacle =
    neighbour === undefined
      ? why.noNeighbour
      : (obstacleIn(neighbour) ?? learnerObstacleOf(frame, [region, neighbour]));
  const candidate = nextLeaderOf(frame, region, storeOfRef(selection), transfer);
  const subjectRefs = [refTo.region(region.id)];
  // If the Region cannot be split and the user has not selected it, Split goes to the largest Region that can.
  const candidates = region.hasTwoKeys || region.id === regionOfRef(selection) ? [region] : regions;
  const [halved] = candidates
    .filter((row) => row.hasTwoKeys && obstacleIn(row) === null)
    .sort((a, b) => b.keys - a.keys);
  return [
    halved === undefined
      ? disabledActionVerb('split', why.tooFewKeys(region.id))
      : {
          id: 'split',
          action: { do: 'splitRegion', region: halved.id },
          target: target.split(halved.id),
          about: [refTo.region(halved.id)],
        },
    neighbour === undefined || mergeObstacle !== null
      ? disabledActionVerb('merge', mergeObstacle ?? '')
      : {
          id: 'merge',
          action: { do: 'mergeRegion', region: region.id, target: neighbour.id },
          target: target.merge(region.id, neighbour.id),
          about: [...subjectRefs, refTo.region(neighbour.id)],
        },
    candidate === undefined
      ? disabledActionVerb('move', region.stores.length < 2 ? why.oneReplica : why.noFollower)
      : {
          id: 'move',
          action: { do: 'transferLeader', region: region.id, store: candidate },
          target: target.move(region.id, candidate),
          about: [refTo.peer(region.id, candidate)],
        },
    last,
  ];
}

function obstacleOf(frame: Frame, { id, leader }: RegionRow): string | null {
  const { why } = say.story.verbs;
  if (leader === 0) return why.noLeader(id);
  // A paused PD member still believes that it leads, after another has taken over.
  const isUp = (process: string) => frame.processes.some((row) => row.id === process && row.health === 'up');
  const pdLeader = frame.pd.find((row) => row.cluster === 'upstream' && row.leader && isUp(row.process));
  if (pdLeader === undefined) return why.noPd;
  if (pdLeader.unheard?.includes(id) === true) return why.unheard(id);
  return pdLeader.operators.some((operator) => blocksUserOperators(operator, id)) ? why.busy(id) : null;
}

/** PD does not merge a Region that has a learner. A busy Region's learner does not count, because its operator may yet promote it. */
function learnerObstacleOf(frame: Frame, regions: readonly RegionRow[]): string | null {
  const withLearner = regions.find((row) => row.learners !== undefined && obstacleOf(frame, row) === null);
  return withLearner === undefined ? null : say.story.verbs.why.hasLearner(withLearner.id);
}

/**
 * Picks the store to move the leader to: the follower that was clicked, else the previous leader, else the follower with the fewest faults
 * and then the fewest leaders.
 */
function nextLeaderOf(
  frame: Frame,
  region: RegionRow,
  clicked: StoreId | null,
  transfer: ActionHighlights['transfer'],
): StoreId | undefined {
  const isVoter = (store: StoreId) =>
    frame.peers.some((peer) => peer.region === region.id && peer.store === store && !peer.learner);
  const faultsOf = ({ process, az }: StoreRow) =>
    frame.faults.filter(({ says }) => isTargetedBy(says, process, az)).length;
  const followers = frame.stores
    .filter(
      ({ id, health }) =>
        health === 'up' && id !== region.leader && region.stores.includes(id) && isVoter(id),
    )
    .sort((a, b) => faultsOf(a) - faultsOf(b) || a.leaders - b.leaders || a.id - b.id)
    .map(({ id }) => id);
  const previousLeader = transfer?.region === region.id ? transfer.from : null;
  return (
    [clicked, previousLeader].find(
      (store): store is StoreId => store !== null && followers.includes(store),
    ) ?? followers[0]
  );
}

/**
 * Returns the button that cuts off, or reconnects, the zone of the selected read client, or else of the first one. Null if the cluster has
 * no read client, has captures, or has only one zone.
 */
function cutVerb(frame: Frame, selection: EntityRef | null): ActionButtonVerb | null {
  const readers = frame.reads?.readers ?? [];
  const readerZone = (readers.find(({ process }) => process === processOfRef(selection, frame)) ?? readers[0])
    ?.az;
  if (readerZone === undefined || frame.captures.length > 0 || frame.azs.length < 2) return null;
  const zoneCut = zoneCutFault(frame.faults, readerZone);
  const action: Action = zoneCut === undefined ? cutZoneAction(readerZone) : { do: 'heal', id: zoneCut.id };
  return {
    id: 'cut',
    action,
    target: namesOf(frame).bareZone(readerZone),
    about: [refTo.zone(readerZone)],
    ...(zoneCut && { name: 'reconnect' }),
  };
}

/**
 * Returns the button that kills the selected capture, else the busiest one that is not the owner. The owner is preferred to an idle capture
 * only if the owner has spans.
 */
export function killCaptureActionVerb(frame: Frame, selection: EntityRef | null): ActionButtonVerb {
  const { why, target } = say.story.verbs;
  const loadOf = ({ owner, spans }: CaptureRow) => (owner ? Math.min(1, spans.length) - 0.5 : spans.length);
  const liveCaptures = frame.captures
    .filter(({ health }) => health !== 'down')
    .sort((a, b) => loadOf(b) - loadOf(a));
  const victim =
    liveCaptures.find(({ process }) => process === processOfRef(selection, frame)) ?? liveCaptures[0];
  if (victim === undefined)
    return disabledActionVerb('kill', frame.captures.length === 0 ? why.noCapture : why.allDown);
  const { process } = victim;
  return {
    id: 'kill',
    action: { do: 'kill', process },
    target: target.kill(process),
    about: [refTo.process(process)],
  };
}
