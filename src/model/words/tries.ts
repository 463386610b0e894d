import type { Price, TriesReport, TryResult } from '../tries.ts';
import { countWithNoun, formatRoundedMs } from './amounts.ts';
import type { WaitStatement } from './causes.ts';

const listed = (parts: readonly string[]) =>
  parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;
const usualAfter = (ms: number) =>
  ms === 0 ? 'all is usual at once' : `all is usual again after ${formatRoundedMs(ms)}`;

/** The English of the verdict on some tries, for the page and the command line. */
export const triesWordsEn = {
  nothing: 'Do nothing',
  quote: (name: string) => `“${name}”`,
  sentences: (parts: readonly string[]) => parts.join(' '),
  stays: 'Nothing is amiss: all stays usual if nothing is done.',
  heals: (ms: number) => `If nothing is done, ${usualAfter(ms)}.`,
  lasts: (ms: number) => `If nothing is done, the trouble is still there after ${formatRoundedMs(ms)}.`,
  noneHelps: (ms: number) => `No try brings everything back to usual within ${formatRoundedMs(ms)}.`,
  inPart: (name: string) => `${name} helps in part.`,
  waitingWins: (ms: number) => `Waiting is best: ${usualAfter(ms)} by itself.`,
  waitingTies: (ms: number) => `No try beats waiting: ${usualAfter(ms)} by itself.`,
  best: (name: string, ms: number) => `${name} is best: ${usualAfter(ms)}.`,
  tie: (names: readonly string[], ms: number) => `${listed(names)} tie. With the first, ${usualAfter(ms)}.`,
  waitingKeepsUp: (ms: number) => `For writes and lag, no try beats waiting: ${usualAfter(ms)} by itself.`,
  staysUsual: 'Writes and lag stay usual.',
  wholeWith: (name: string, ms: number) =>
    `With ${name}, all Regions are whole after ${formatRoundedMs(ms)}.`,
  wholeAlone: (ms: number) => `If nothing is done, all Regions are whole after ${formatRoundedMs(ms)}.`,
  staysShort: (ms: number) =>
    `If nothing is done, Regions are still short of a replica after ${formatRoundedMs(ms)}.`,
  littleData: 'With so little data, a repair is mostly PD’s timers and limits.',
  isFree: 'That costs nothing else.',
  costs: (parts: readonly string[]) => `The price: ${listed(parts)}.`,
  withoutService: (ms: number) => `${formatRoundedMs(ms)} more without service`,
  failedWrites: (count: number) => `${countWithNoun(count, 'more failed write')}`,
  violated: (checks: readonly string[]) => `${listed(checks)} violated`,
  lost: (count: number) => `${countWithNoun(count, 'change')} lost`,
  down: (process: string) => `${process} stays down`,
  stopped: (changefeed: string) => `${changefeed} stays stopped`,
  deleted: (store: number) => `store ${store} is gone for good`,
  lessLoad: (times: number) => `the load stays at × ${times}`,
  notCarriedOut: (why: string) => `not carried out: ${why}`,
  worse: 'worse than doing nothing',
  never: 'not yet',
  modelOnly: 'These are the model’s figures, not a real cluster’s.',
  columns: {
    name: 'Try',
    recovered: 'Usual again after',
    lag: 'Worst lag',
    outage: 'Without service',
    failed: 'Failed writes',
    whole: 'Whole after',
    price: 'Other price',
  },
};

export type TriesWords = typeof triesWordsEn;

export function describePrice(price: Price, words: TriesWords): string {
  switch (price.is) {
    case 'violated':
      return words.violated(price.checks);
    case 'lost':
      return words.lost(price.count);
    case 'down':
      return words.down(price.process);
    case 'stopped':
      return words.stopped(price.changefeed);
    case 'deleted':
      return words.deleted(price.store);
    case 'less-load':
      return words.lessLoad(price.times);
  }
}

/** Says which try is best and what it costs, or that several tie, and how long a repair takes. `nameOf` names a try other than doing nothing. */
export function describeTries(
  report: TriesReport,
  nameOf: (index: number) => string,
  words: TriesWords,
  tell: (wait: WaitStatement) => string,
): string {
  const { tries, atMs, untilMs } = report;
  const untouched = tries.find(({ index }) => index === 0);
  const winner = tries.find(({ index }) => index === report.repairsSooner) ?? tries[0];
  const recovery = describeRecovery(report, nameOf, words, tell);
  if (untouched === undefined || winner === undefined || untouched.wholeAfterMs === 0) return recovery;
  const alone =
    untouched.wholeAfterMs === null
      ? words.staysShort(untilMs - atMs)
      : words.wholeAlone(untouched.wholeAfterMs);
  const { recoveredAfterMs: waitMs } = untouched;
  const remark = (winner.wholeAfterMs ?? untouched.wholeAfterMs) === null ? [] : [words.littleData];
  if (waitMs === null || winner.wholeAfterMs === null || report.repairsSooner === null)
    return waitMs === 0 ? words.sentences([words.staysUsual, alone, ...remark]) : recovery;
  const costs = costsOf(winner, untouched, words);
  return words.sentences([
    ...(waitMs === 0 ? [] : [words.waitingKeepsUp(waitMs)]),
    words.wholeWith(words.quote(nameOf(winner.index)), winner.wholeAfterMs),
    ...(costs.length === 0 ? [] : [words.costs(costs)]),
    alone,
    ...remark,
  ]);
}

function describeRecovery(
  report: TriesReport,
  nameOf: (index: number) => string,
  words: TriesWords,
  tell: (wait: WaitStatement) => string,
): string {
  const { lasting, tries, best, atMs, untilMs } = report;
  const untouched = tries.find(({ index }) => index === 0);
  const [winner] = tries;
  if (untouched === undefined || winner === undefined) return '';
  const waitMs = untouched.recoveredAfterMs;
  const waiting = waitMs === null ? words.lasts(untilMs - atMs) : words.heals(waitMs);
  if (waitMs === 0) return words.stays;
  const needed = waitMs === null ? lasting.map((wait) => tell(wait)) : [];
  if (tries.length === 1) return words.sentences([waiting, ...needed]);
  if (winner.recoveredAfterMs === null)
    return words.sentences([
      words.noneHelps(untilMs - atMs),
      ...(report.helpsInPart ? [words.inPart(words.quote(nameOf(winner.index)))] : []),
      ...needed,
    ]);
  const leaders = tries.slice(0, best);
  if (waitMs !== null && leaders.includes(untouched))
    return best === 1 ? words.waitingWins(waitMs) : words.waitingTies(waitMs);
  const names = leaders.map(({ index }) => words.quote(nameOf(index)));
  const verdict =
    best === 1
      ? words.best(names.join(''), winner.recoveredAfterMs)
      : words.tie(names, winner.recoveredAfterMs);
  const costs = costsOf(winner, untouched, words);
  return words.sentences([verdict, costs.length === 0 ? words.isFree : words.costs(costs), waiting]);
}

function costsOf(result: TryResult, untouched: TryResult, words: TriesWords): string[] {
  const outageMs = result.withoutServiceMs - untouched.withoutServiceMs;
  const failures = result.failedWrites - untouched.failedWrites;
  return [
    ...(outageMs >= 1 ? [words.withoutService(outageMs)] : []),
    ...(failures > 0 ? [words.failedWrites(failures)] : []),
    ...result.prices.map((price) => describePrice(price, words)),
  ];
}

function hasShortage(report: TriesReport | null): boolean {
  return report?.tries.some(({ wholeAfterMs }) => wholeAfterMs !== 0) === true;
}

/** Returns the headings of the table. It has the time of a repair only if some try was short of a replica. */
export function columnsOfTries(report: TriesReport | null, { columns }: TriesWords): string[] {
  return Object.values(columns).filter((title) => title !== columns.whole || hasShortage(report));
}

/** Returns a try's cells of the table, from its recovery to its price. `tell` puts the engine's reason into words. */
export function cellsOfTry(
  result: TryResult,
  report: TriesReport,
  words: TriesWords,
  tell: (why: NonNullable<TryResult['notCarriedOut']>) => string,
): string[] {
  const { recoveredAfterMs, worstLagMs, withoutServiceMs, failedWrites, prices, notCarriedOut, isWorse } =
    result;
  const remarks = [
    ...(notCarriedOut === null ? [] : [words.notCarriedOut(tell(notCarriedOut))]),
    ...(isWorse ? [words.worse] : []),
    ...prices.map((price) => describePrice(price, words)),
  ];
  return [
    recoveredAfterMs === null ? words.never : formatRoundedMs(recoveredAfterMs),
    worstLagMs === null ? '—' : formatRoundedMs(worstLagMs),
    formatRoundedMs(withoutServiceMs),
    String(failedWrites),
    ...(hasShortage(report) ? [wholeText(result, words)] : []),
    remarks.join('; '),
  ];
}

function wholeText({ wholeAfterMs }: TryResult, words: TriesWords): string {
  if (wholeAfterMs === 0) return '—';
  return wholeAfterMs === null ? words.never : formatRoundedMs(wholeAfterMs);
}
