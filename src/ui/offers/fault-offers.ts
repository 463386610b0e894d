import type { ActionOf } from '../../model/command.ts';
import { targetsOf } from '../../model/fault-targets.ts';
import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { injectableErrorsOf, nameOfError } from '../../model/target-errors.ts';
import { refTo } from '../base/refs.ts';
import { zoneCutFault } from '../base/cut-zones.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import { healLabelKeyOf } from './common-offers.ts';
import { offerFormAction, offerOneClickAction } from './offer.ts';
import type { OfferedMenuAction } from './offer.ts';
import { refsOfProcess, processDisplayName } from './process-offers.ts';

/** The delay added to a slowed-down sink target. Sinks write in batches, so a smaller delay would not show in the lag. */
const SLOW_TARGET_US = 500_000;

/**
 * Returns the menu actions that start and heal faults. The id of a one-click fault, needed for healing, is derived from its target, so that
 * the same fault cannot start twice.
 */
export function offeredFaultActions(frame: Frame): readonly OfferedMenuAction[] {
  const start = (
    id: string,
    fault: string,
    given: ActionOf['fault']['with'],
    words: string,
    about: readonly EntityRef[],
  ) => offerOneClickAction('faults', { do: 'fault', id, fault, with: given }, words, about);
  const offers: OfferedMenuAction[] = [];
  if (frame.azs.length > 1) {
    for (const { id: zone } of frame.azs)
      offers.push(
        start(
          zoneCutFault(frame.faults, zone)?.id ?? `cut-${zone}`,
          'partition-az',
          { az: zone },
          say.offers.cutZone(namesOf(frame).bareZone(zone)),
          [refTo.zone(zone)],
        ),
      );
  }
  for (const [a, b] of pairsOf(frame.azs)) {
    const linkEnds = { from: `az:${a.id}`, to: `az:${b.id}` };
    const linkLabel = say.map.link(namesOf(frame).bareZone(a.id), namesOf(frame).bareZone(b.id));
    const targetRefs = [refTo.link(a.id, b.id)];
    const withZones = [...targetRefs, refTo.zone(a.id), refTo.zone(b.id)];
    offers.push(
      start(`cut-${a.id}-${b.id}`, 'cut-link', linkEnds, say.offers.cutLink(linkLabel), withZones),
      start(`slow-${a.id}-${b.id}`, 'slow-link', linkEnds, say.offers.slowLink(linkLabel), targetRefs),
      asking('slow-link', linkEnds, 'addUs', say.offers.byAmount(say.offers.slowLink(linkLabel)), withZones),
      start(`lossy-${a.id}-${b.id}`, 'lossy-link', linkEnds, say.offers.lossyLink(linkLabel), targetRefs),
    );
  }
  for (const row of frame.processes) {
    const isTarget =
      frame.targets.some(({ process }) => process === row.id) ||
      (row.kind === 'store' && row.cluster === 'recovery');
    if (row.kind !== 'store' && row.kind !== 'pd' && !isTarget) continue;
    const targetRefs = refsOfProcess(frame, row);
    const name = processDisplayName(frame, row.id);
    const faultParams = { process: row.id, ...(row.kind === 'store' && { io: 'all' }) };
    offers.push(
      start(`stall-${row.id}`, 'stall-disk', faultParams, say.offers.stallDisk(name), targetRefs),
      start(
        `slow-${row.id}`,
        'slow-disk',
        isTarget ? { process: row.id, addUs: SLOW_TARGET_US } : faultParams,
        say.offers.slowDisk(name),
        targetRefs,
      ),
    );
    // Keep these actions out of a replica's menu, which includes the actions on its store's process and is long enough already.
    const storeRefs =
      row.kind === 'store' ? targetRefs.filter((ref) => ref !== refTo.process(row.id)) : targetRefs;
    offers.push(
      asking('slow-disk', faultParams, 'addUs', say.offers.byAmount(say.offers.slowDisk(name)), storeRefs),
    );
    if (!isTarget)
      offers.push(
        asking('clock-skew', { process: row.id }, 'offsetUs', say.offers.skewClock(name), storeRefs),
      );
  }
  for (const row of frame.processes)
    for (const error of injectableErrorsOf(row)) {
      const detail = nameOfError(error, row.kind) ?? error;
      const label = say.offers.targetError(row.id, detail);
      offers.push({
        ...start(
          `${error}-${row.id}`,
          'target-error',
          { process: row.id, error },
          label,
          refsOfProcess(frame, row),
        ),
        detail,
      });
    }
  return [...offers, ...captureLinkCuts(frame), ...healOffers(frame)];
}

/** Returns the menu actions that cut a capture's link to one of the servers that it talks to. */
function captureLinkCuts(frame: Frame): readonly OfferedMenuAction[] {
  const servers = frame.processes.filter(
    ({ id, kind }) =>
      ['store', 'pd', 'etcd'].includes(kind) || frame.targets.some(({ process }) => process === id),
  );
  return frame.captures.flatMap(({ process: from }) =>
    servers.map(({ id: to }) => {
      const detail = processDisplayName(frame, to);
      const offer = offerOneClickAction(
        'faults',
        { do: 'fault', id: `cut-${from}-${to}`, fault: 'cut-link', with: { from, to } },
        say.offers.cutLink(say.map.link(processDisplayName(frame, from), detail)),
        [refTo.capture(from), refTo.process(from)],
      );
      return { ...offer, detail };
    }),
  );
}

/** Returns a menu action that opens a fault's form. The form gives the fault an unused id. */
function asking(
  fault: string,
  given: ActionOf['fault']['with'],
  asks: string,
  words: string,
  about: readonly EntityRef[],
): OfferedMenuAction {
  const faultAction = { do: 'fault', fault, with: given } as const;
  return offerFormAction('faults', faultAction, asks, words, about, { ...faultAction, id: 'unnamed' });
}

function healOffers(frame: Frame): readonly OfferedMenuAction[] {
  return frame.faults.map((fault) => {
    const targets = targetsOf(fault.says);
    const targetRefs = frame.processes
      .filter((process) => targets.processes.includes(process.id))
      .flatMap((process) => refsOfProcess(frame, process));
    const zones = frame.azs.filter((zone) => targets.zones.includes(zone.id));
    const links = pairsOf(frame.azs).filter(([a, b]) =>
      fault.fault === 'partition-az'
        ? zones.includes(a) || zones.includes(b)
        : zones.includes(a) && zones.includes(b),
    );
    const label = say.offers.undoing(
      say.offers.labels[healLabelKeyOf(fault.fault)],
      tell(fault.says, namesOf(frame)),
    );
    return offerOneClickAction('faults', { do: 'heal', id: fault.id }, label, [
      ...targetRefs,
      ...zones.map((zone) => refTo.zone(zone.id)),
      ...links.map(([a, b]) => refTo.link(a.id, b.id)),
    ]);
  });
}

/** Every link between two zones, once. */
function pairsOf(zones: Frame['azs']): readonly (readonly [Frame['azs'][number], Frame['azs'][number]])[] {
  return zones.flatMap((a, i) => zones.slice(i + 1).map((b) => [a, b] as const));
}
