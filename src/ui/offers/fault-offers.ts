import type { ActionOf } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { injectableErrorsOf, nameOfError } from '../../model/target-errors.ts';
import { refTo } from '../base/refs.ts';
import { describeCause } from '../base/cause-text.ts';
import { zoneCutFault } from '../base/cut-zones.ts';
import { zoneInSentence } from '../base/zone-name.ts';
import { say } from '../strings/index.ts';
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
          say.offers.cutZone(zoneInSentence(frame, zone)),
          [refTo.zone(zone)],
        ),
      );
  }
  for (const [a, b] of pairsOf(frame.azs)) {
    const ends = { from: `az:${a.id}`, to: `az:${b.id}` };
    const words = say.map.link(zoneInSentence(frame, a.id), zoneInSentence(frame, b.id));
    const about = [refTo.link(a.id, b.id)];
    const withZones = [...about, refTo.zone(a.id), refTo.zone(b.id)];
    offers.push(
      start(`cut-${a.id}-${b.id}`, 'cut-link', ends, say.offers.cutLink(words), withZones),
      start(`slow-${a.id}-${b.id}`, 'slow-link', ends, say.offers.slowLink(words), about),
      asking('slow-link', ends, 'addUs', say.offers.byAmount(say.offers.slowLink(words)), withZones),
      start(`lossy-${a.id}-${b.id}`, 'lossy-link', ends, say.offers.lossyLink(words), about),
    );
  }
  for (const row of frame.processes) {
    const isTarget =
      frame.targets.some(({ process }) => process === row.id) ||
      (row.kind === 'store' && row.cluster === 'recovery');
    if (row.kind !== 'store' && row.kind !== 'pd' && !isTarget) continue;
    const about = refsOfProcess(frame, row);
    const name = processDisplayName(frame, row.id);
    const given = { process: row.id, ...(row.kind === 'store' && { io: 'all' }) };
    offers.push(
      start(`stall-${row.id}`, 'stall-disk', given, say.offers.stallDisk(name), about),
      start(
        `slow-${row.id}`,
        'slow-disk',
        isTarget ? { process: row.id, addUs: SLOW_TARGET_US } : given,
        say.offers.slowDisk(name),
        about,
      ),
    );
    // Keep these actions out of a replica's menu, which includes the actions on its store's process and is long enough already.
    const own = row.kind === 'store' ? about.filter((ref) => ref !== refTo.process(row.id)) : about;
    offers.push(asking('slow-disk', given, 'addUs', say.offers.byAmount(say.offers.slowDisk(name)), own));
    if (!isTarget)
      offers.push(asking('clock-skew', { process: row.id }, 'offsetUs', say.offers.skewClock(name), own));
  }
  for (const row of frame.processes)
    for (const error of injectableErrorsOf(row)) {
      const detail = nameOfError(error, row.kind) ?? error;
      const words = say.offers.targetError(row.id, detail);
      offers.push({
        ...start(
          `${error}-${row.id}`,
          'target-error',
          { process: row.id, error },
          words,
          refsOfProcess(frame, row),
        ),
        detail,
      });
    }
  return [...offers, ...healOffers(frame)];
}

/** Returns a menu action that opens a fault's form. The form gives the fault an unused id. */
function asking(
  fault: string,
  given: ActionOf['fault']['with'],
  asks: string,
  words: string,
  about: readonly EntityRef[],
): OfferedMenuAction {
  const draft = { do: 'fault', fault, with: given } as const;
  return offerFormAction('faults', draft, asks, words, about, { ...draft, id: 'unnamed' });
}

function healOffers(frame: Frame): readonly OfferedMenuAction[] {
  return frame.faults.map((fault) => {
    const strikes = (name: string) => fault.says.some((each) => each === name);
    const about = frame.processes
      .filter((process) => strikes(process.id))
      .flatMap((process) => refsOfProcess(frame, process));
    const zones = frame.azs.filter((zone) => strikes(zone.id) || strikes(`az:${zone.id}`));
    const links = pairsOf(frame.azs).filter(([a, b]) =>
      fault.fault === 'partition-az'
        ? zones.includes(a) || zones.includes(b)
        : zones.includes(a) && zones.includes(b),
    );
    const words = say.offers.undoing(
      say.offers.labels[healLabelKeyOf(fault.fault)],
      describeCause(fault.says, frame),
    );
    return offerOneClickAction('faults', { do: 'heal', id: fault.id }, words, [
      ...about,
      ...zones.map((zone) => refTo.zone(zone.id)),
      ...links.map(([a, b]) => refTo.link(a.id, b.id)),
    ]);
  });
}

/** Every link between two zones, once. */
function pairsOf(zones: Frame['azs']): readonly (readonly [Frame['azs'][number], Frame['azs'][number]])[] {
  return zones.flatMap((a, i) => zones.slice(i + 1).map((b) => [a, b] as const));
}
