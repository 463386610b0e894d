import type { Figures, Impact, Twins } from '../../model/experiment.ts';
import { lagAt, latencyOf } from '../../model/journal.ts';
import type { LagCurve, WriteRow } from '../../model/journal.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { KeyRange } from '../../model/region.ts';
import type { SimTime } from '../../model/time.ts';
import type { Branch } from './branch.ts';

/** Ages of views swing with the barrier interval; less than this much older is no news. */
export const OLDER_US = 500_000;
const TWINS_MAX = 400;

/** The two runs compared from `from` to `to`. `ranges`: the keys of the Regions that the commands name. */
export function impactOf(
  runs: { readonly with: Branch; readonly without: Branch },
  from: SimTime,
  to: SimTime,
  ranges: readonly KeyRange[],
): Impact {
  const [a, b] = [measure(runs.with, from, to), measure(runs.without, from, to)];
  const changefeed = mostDifferent(a.worstLags, b.worstLags);
  const view = mostDifferent(a.worstAges, b.worstAges);
  const figures = (side: Measured): Figures => ({
    ...countWrites(side.writes, from, to, runs.with.journal.waitsUs),
    worstLagUs: side.worstLags.get(changefeed ?? '') ?? null,
    lagUs: presentLag(
      side.lags.find((curve) => curve.changefeed === changefeed),
      to,
    ),
    worstAgeUs: side.worstAges.get(view ?? '') ?? null,
  });
  const late = [...a.worstAges].filter(([name, us]) => us > (b.worstAges.get(name) ?? Infinity) + OLDER_US);
  return {
    with: figures(a),
    without: figures(b),
    changefeed,
    view,
    viewsLate: late.length,
    ...pair(a.writes, b.writes, ranges),
  };
}

export function presentLag(curve: LagCurve | undefined, now: SimTime): number | null {
  const checkpoint = curve?.checkpoint ?? null;
  return checkpoint === null ? null : lagAt(checkpoint, now);
}

type Measured = ReturnType<typeof measure>;

function measure({ journal, ages }: Branch, from: SimTime, to: SimTime) {
  const lags = journal.checkpoints.between(from, to);
  const worstLags = new Map<string, number>();
  for (const curve of lags) {
    const peaks = curve.points.flatMap(({ at, us }) => (at > from ? [us] : []));
    const worst = Math.max(presentLag(curve, to) ?? -1, ...peaks);
    if (worst >= 0) worstLags.set(curve.changefeed, worst);
  }
  const worstAges = new Map<string, number>();
  for (const { at, us } of ages)
    if (at <= to) for (const [name, age] of us) worstAges.set(name, Math.max(age, worstAges.get(name) ?? 0));
  return { writes: journal.writes.between(from + 1, to), lags, worstLags, worstAges };
}

/** Of those that differ alike, the one with the greatest value. */
function mostDifferent(a: ReadonlyMap<string, number>, b: ReadonlyMap<string, number>): string | null {
  const ranked = [...a].map(([name, us]) => ({ name, us, by: Math.abs(us - (b.get(name) ?? us)) }));
  return ranked.sort((x, y) => y.by - x.by || y.us - x.us)[0]?.name ?? null;
}

function countWrites(writes: readonly WriteRow[], from: SimTime, now: SimTime, waitsUs: number) {
  const waited = writes.filter((write) => latencyOf(write, now) > waitsUs);
  return {
    writes: writes.length,
    waited: waited.length,
    waiting: waited.filter(({ until }) => until === null).length,
    unanswered: waited.filter(({ outcome }) => outcome === 'failed' || outcome === 'unknown').length,
    waitedUs: waited.reduce((sum, { at, until }) => sum + (until ?? now) - Math.max(at, from), 0),
    waitEndedAt: greatest(waited, ({ until }) => until),
    slowestUs: greatest(writes, (write) => latencyOf(write, now)),
    retried: writes.filter(({ retries }) => retries > 0).length,
  };
}

function greatest(writes: readonly WriteRow[], of: (write: WriteRow) => number | null): number | null {
  const most = writes.reduce((found, write) => Math.max(found, of(write) ?? -1), -1);
  return most < 0 ? null : most;
}

function pair(
  writes: readonly WriteRow[],
  others: readonly WriteRow[],
  ranges: readonly KeyRange[],
): Pick<Impact, 'retry' | 'twins'> {
  const nameOf = ({ at, key }: WriteRow): string => `${at} ${key}`;
  const byName = new Map(others.map((write) => [nameOf(write), write]));
  let retry: Twins | null = null;
  const twins: Twins[] = [];
  for (const write of writes) {
    const twin = byName.get(nameOf(write));
    if (write.until === null || twin === undefined || twin.until === null || twin.retries > 0) continue;
    const both = { at: write.until, withUs: write.until - write.at, withoutUs: twin.until - twin.at };
    if (write.retries > 0) {
      if (retry === null || both.withUs > retry.withUs) retry = both;
    } else if (twins.length < TWINS_MAX && isIn(ranges, write.key)) twins.push(both);
  }
  return { retry, twins };
}

function isIn(ranges: readonly KeyRange[], userKey: string): boolean {
  if (ranges.length === 0) return false;
  const key = encodeRawKey(userKey);
  return ranges.some(({ startKey, endKey }) => key >= startKey && (endKey === '' || key < endKey));
}
