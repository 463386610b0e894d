import type { RegionId, ZoneId } from '../../model/ids.ts';
import { isLockWaitGap, type Gap } from '../../model/outcome.ts';
import type { SimTime } from '../../model/time.ts';
import { fromMs } from './numbers.ts';

/** A period in which some keys were unavailable throughout. It is the union of the overlapping gaps in service. */
export interface WriteOutage {
  readonly from: SimTime;
  readonly until: SimTime | null;
  /** True if it ended when a blocked write finished, which can be well after its Region was serving again. */
  readonly endsWithWrite: boolean;
  /** Null if all keys were affected. */
  readonly regions: ReadonlySet<RegionId> | null;
  /** Null if clients in any zone were affected. */
  readonly zones: ReadonlySet<ZoneId> | null;
}

/** Joins overlapping gaps in service into outages, in order. Waits for row locks do not count. */
export function outagesOf(gaps: readonly Gap[]): WriteOutage[] {
  const groups: { gaps: Gap[]; untilMs: number }[] = [];
  for (const gap of gaps.filter((each) => !isLockWaitGap(each)).sort((a, b) => a.fromMs - b.fromMs)) {
    const [last, untilMs] = [groups.at(-1), gap.untilMs ?? Infinity];
    if (last === undefined || gap.fromMs > last.untilMs) groups.push({ gaps: [gap], untilMs });
    else {
      last.gaps.push(gap);
      last.untilMs = Math.max(last.untilMs, untilMs);
    }
  }
  return groups.map(({ gaps: own, untilMs }) => ({
    from: fromMs(own[0]?.fromMs ?? 0),
    until: untilMs === Infinity ? null : fromMs(untilMs),
    endsWithWrite: own.some(
      (gap) => gap.untilMs === untilMs && (gap.cause === 'wait' || gap.cause === 'silence'),
    ),
    regions: own.some(({ regions }) => regions.length === 0)
      ? null
      : new Set(own.flatMap(({ regions }) => regions)),
    zones: own.some(({ zone }) => zone === null) ? null : new Set(own.flatMap(({ zone }) => zone ?? [])),
  }));
}
