import type { Figures, Twins } from '../../model/experiment.ts';
import type { Effect } from '../../model/outcome.ts';
import { TRAFFIC_SHARE } from '../../model/outcome.ts';
import { US_PER_MS } from '../../model/time.ts';
import { readerDifferences } from './reader-effects.ts';
import type { FigureValues } from '../../model/figure-table.ts';

/**
 * The one comparison of two runs. Two runs of one seed part after any action, so their figures differ by chance too. A difference is
 * an effect only if it comes again, in the same direction, in further pairs of runs with other random draws.
 */

/** An election more or less is worth several times the usual wait. */
const WAITS_MIN = 4;
const SERVICE_SHARE = 0.25;
const LATENCY_MIN_US = 300;
const LATENCY_SHARE = 0.1;
/** Two healthy lags differ by up to one step of the checkpoint, or one barrier. */
export const LAG_MIN_US = 500_000;
/** Twins differ by up to 2 ms through jitter alone, so a shift needs this many, of which most move one way. */
const TWINS_MIN = 6;
const TWINS_SHARE = 0.8;

/** What differs by more than its threshold, the gravest first. */
export function differencesOf(a: Figures, b: Figures, waitsUs: number): Effect[] {
  const waitsMs = (WAITS_MIN * waitsUs) / US_PER_MS;
  const service = [
    ...differing('withoutService', a.withoutServiceMs, b.withoutServiceMs, waitsMs, SERVICE_SHARE),
    ...differing('failedWrites', a.failedWrites, b.failedWrites, 0, SERVICE_SHARE),
  ];
  const differsInSlowWrites =
    (service.length === 0 || [a, b].some(isAlwaysSlow)) &&
    differ(a.waitingMs, b.waitingMs, waitsMs, SERVICE_SHARE);
  const differsInService = service.length > 0 || differsInSlowWrites;
  const readers = readerDifferences(a.readers, b.readers);
  const found = [
    ...service,
    ...readers.lacks,
    ...restartDifferences(a, b),
    ...lagDifferences(a, b),
    ...latencyDifferences(a, b, differsInSlowWrites ? 'meanWriteMs' : 'quickWriteMs'),
  ];
  // Heartbeats go on while writes wait, so an outage would read as dearer writes. What readers send, or no longer get, is told of them.
  const isOfReaders = readers.lacks.length > 0 || readers.costs.some(({ figure }) => figure === 'readBytes');
  return [...found, ...(differsInService || isOfReaders ? [] : trafficDifferences(a, b)), ...readers.costs];
}

/** Such a run has no quick writes to compare, so a short gap would hide that it is slow. */
function isAlwaysSlow({ quickWriteMs, waitingMs, withoutServiceMs }: Figures): boolean {
  return quickWriteMs === null && withoutServiceMs < SERVICE_SHARE * waitingMs;
}

function differing(
  figure: Effect['figure'],
  a: number | null,
  b: number | null,
  least: number,
  share: number,
): Effect[] {
  return a !== null && b !== null && differ(a, b, least, share) ? [{ figure, subject: null, a, b }] : [];
}

function lagDifferences(a: Figures, b: Figures): Effect[] {
  return b.lags
    .flatMap(({ id, worstUs }): Effect[] => {
      const otherUs = a.lags.find((each) => each.id === id)?.worstUs ?? worstUs;
      return differ(otherUs, worstUs, LAG_MIN_US, 0)
        ? [{ figure: 'lag', subject: id, a: otherUs / US_PER_MS, b: worstUs / US_PER_MS }]
        : [];
    })
    .sort((one, next) => Math.abs(next.b - next.a) - Math.abs(one.b - one.a));
}

/** Writes that are faster because the others have failed are no gain. */
function latencyDifferences(a: Figures, b: Figures, mean: 'meanWriteMs' | 'quickWriteMs'): Effect[] {
  const leavesOut = mean === 'quickWriteMs' && a.waitedWrites + b.waitedWrites > 0;
  return differing('latency', a[mean], b[mean], LATENCY_MIN_US / US_PER_MS, LATENCY_SHARE)
    .filter((effect) => (effect.b - effect.a) * (b.failedWrites - a.failedWrites) >= 0)
    .map((effect) => (leavesOut ? { ...effect, isUsual: true } : effect));
}

/** Beside any effect, the failed writes of the first pair are told, so that a run with more of them is never just better. */
export function withFailures(effects: readonly Effect[], [a, b]: readonly FigureValues[]): Effect[] {
  const failures = differing('failedWrites', a?.failedWrites ?? null, b?.failedWrites ?? null, 0, 0);
  return effects.length === 0
    ? []
    : [...effects.filter(({ figure }) => figure !== 'failedWrites'), ...failures];
}

function restartDifferences(a: Figures, b: Figures): Effect[] {
  return b.restarts.flatMap(({ id, views }): Effect[] => {
    const other = a.restarts.find((each) => each.id === id)?.views ?? views;
    return other === views ? [] : [{ figure: 'viewsRestarted', subject: id, a: other, b: views }];
  });
}

/** Traffic that is lower because something is down or cut off is no gain. */
function trafficDifferences(a: Figures, b: Figures): Effect[] {
  const [x, y] = [a.crossZoneBytes, b.crossZoneBytes];
  if (x === null || y === null || !differ(x, y, 0, TRAFFIC_SHARE)) return [];
  const [cheaper, dearer] = x < y ? [a, b] : [b, a];
  return cheaper.impairment > dearer.impairment
    ? []
    : [{ figure: 'crossZoneBytes', subject: null, a: x, b: y }];
}

function differ(x: number, y: number, least: number, share: number): boolean {
  return Math.abs(y - x) > Math.max(least, share * Math.min(x, y));
}

/** Those of `differences` that another pair of runs has too. */
export function repeatedIn(differences: readonly Effect[], others: readonly Effect[]): Effect[] {
  return differences.filter(({ figure, subject, a, b }) =>
    others.some(
      (other) => other.figure === figure && other.subject === subject && other.b > other.a === b > a,
    ),
  );
}

/** A shift in the latency of one Region, which is too small to show in the mean of all writes. `twins` are those of all pairs. */
export function shiftOf(subject: string, twins: readonly Twins[]): Effect[] {
  const [a, b] = meansOf(twins);
  const agrees = (without: number, withIt: number) => Math.sign(withIt - without) === Math.sign(b - a);
  const agreeing = twins.filter(({ withUs, withoutUs }) => agrees(withoutUs, withUs)).length;
  if (twins.length < TWINS_MIN || Math.abs(b - a) < LATENCY_MIN_US || agreeing < TWINS_SHARE * twins.length)
    return [];
  return [{ figure: 'latency', subject, a: a / US_PER_MS, b: b / US_PER_MS }];
}

function meansOf(twins: readonly Twins[]): [without: number, withIt: number] {
  const mean = (side: 'withUs' | 'withoutUs') =>
    twins.reduce((sum, twin) => sum + twin[side], 0) / twins.length;
  return [mean('withoutUs'), mean('withUs')];
}

/** What the checks found in a run. */
export interface Harm {
  readonly checks: readonly { readonly id: string; readonly violations: number }[];
  readonly lost: number;
}

/** Violations and lost data are always told: they need no second pair. */
export function harmOf(a: Harm, b: Harm): Effect[] {
  const violationsIn = ({ checks }: Harm, check: string) =>
    checks.find(({ id }) => id === check)?.violations ?? 0;
  const ids = new Set([...a.checks, ...b.checks].map(({ id }) => id));
  const all = [...ids].map((id): Effect => ({
    figure: 'violation',
    subject: id,
    a: violationsIn(a, id),
    b: violationsIn(b, id),
  }));
  all.push({ figure: 'lost', subject: null, a: a.lost, b: b.lost });
  return all.filter((effect) => effect.a !== effect.b);
}
