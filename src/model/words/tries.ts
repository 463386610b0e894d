import type { StoreId } from '../ids.ts';
import type { Names } from '../names.ts';
import {
  WHOLE_CLUSTER,
  type Price,
  type RemainingEffect,
  type SearchCounts,
  type TriesReport,
  type TryResult,
} from '../tries.ts';
import { formatTimeToMs, US_PER_MS } from '../time.ts';
import { countWithNoun, formatRoundedMs, listed, kilobytes } from './amounts.ts';
import type { Statement } from './index.ts';
import { runbookWordsEn } from './runbook.ts';

const beFor = (subjects: readonly string[]) => (subjects.length === 1 ? 'is' : 'are');
const LISTED_MAX = 3;

/** Returns the sentences that give a time since the start of the incident. `label` names such a time, as in `T+3.5 s`; without it, they give a duration. */
function timedSentences(label?: (ms: number) => string) {
  const after = (ms: number) => (label ? `at ${label(ms)}` : `after ${formatRoundedMs(ms)}`);
  const within = (ms: number) => (label ? `by ${label(ms)}` : `within ${formatRoundedMs(ms)}`);
  const recovers = (ms: number) => `the cluster recovers ${ms === 0 ? 'immediately' : after(ms)}`;
  return {
    heals: (ms: number) => `Without intervention, ${recovers(ms)}.`,
    lasts: (ms: number, isUnconfirmed: boolean) =>
      isUnconfirmed
        ? `Without intervention, the cluster looks healthy ${after(ms)}, but the simulation ends too soon to confirm a recovery.`
        : `Without intervention, the cluster has not recovered ${label ? within(ms) : after(ms)}.`,
    noneHelps: (ms: number) => `No mitigation achieves a full recovery ${within(ms)}.`,
    noneFit: (ms: number) => `No recommended mitigation achieves a full recovery ${within(ms)}.`,
    waitingWins: (ms: number) => `Waiting is best: ${recovers(ms)} without intervention.`,
    waitingTies: (ms: number) => `No mitigation beats waiting: ${recovers(ms)} without intervention.`,
    best: (name: string, ms: number) => `${name} is best: ${recovers(ms)}.`,
    tie: (names: readonly string[], ms: number) =>
      `${listed(names)} are about equally fast. With the first, ${recovers(ms)}.`,
    waitingKeepsUp: (ms: number) =>
      `For writes and lag, no mitigation beats waiting: ${recovers(ms)} without intervention.`,
    wholeWith: (name: string, ms: number) => `With ${name}, all Regions are fully replicated ${after(ms)}.`,
    wholeAlone: (ms: number) => `Without intervention, all Regions are fully replicated ${after(ms)}.`,
    staysShort: (ms: number) => `Without intervention, Regions are still under-replicated ${after(ms)}.`,
    scaleInEndsWith: (name: string, ms: number) => `With ${name}, the scale-in finishes ${after(ms)}.`,
    endsByItself: (ms: number) =>
      `The blocking work should finish without intervention ${after(ms).replace(' ', ' about ')}, which is beyond the simulated period.`,
    outranked: (name: string, ms: number, why: string) =>
      `${name} recovers sooner, ${after(ms)}, but ranks lower because ${why}.`,
  };
}

/** The English strings of the verdict on a comparison of remedies, shared by the page and the command line. */
export const triesWordsEn = {
  ...timedSentences(),
  timedSentences,
  nothing: 'Do nothing',
  quote: (name: string) => `“${name}”`,
  then: (names: readonly string[]) => names.join(', then '),
  sentences: (parts: readonly string[]) => parts.join(' '),
  shortList: (parts: readonly string[]) =>
    parts.slice(0, LISTED_MAX).join('; ') +
    (parts.length > LISTED_MAX ? `; and ${parts.length - LISTED_MAX} more` : ''),
  cluster: 'the cluster',
  violatedAnyway: (checks: readonly string[]) =>
    `Without intervention, ${listed(checks)} ${beFor(checks)} violated.`,
  violatedBy: (names: readonly string[]) =>
    `${listed(names)} ${names.length === 1 ? 'violates' : 'violate'} an invariant.`,
  stoppedBeforeFork: (ms: number) =>
    `The memory budget stopped the run at ${formatRoundedMs(ms)}, before any mitigation was applied.`,
  stoppedByMemory: (names: readonly string[]) => `The memory budget stopped ${listed(names)} before the end.`,
  cannotTell: (subjects: readonly string[]) =>
    `Raftide cannot tell what is normal, because ${listed(subjects)} ${beFor(subjects)} unhealthy even without the incident. Here, “recovered” only means that nothing is blocked.`,
  leftOut: (subjects: readonly string[]) =>
    `Raftide cannot tell what is normal for ${listed(subjects)}, which ${beFor(subjects)} unhealthy even without the incident. Only the rest is evaluated.`,
  stays: 'The cluster is healthy and needs no intervention.',
  inPart: (name: string) => `${name} partially helps.`,
  noWait: 'No writes or changefeeds are blocked.',
  remains: (parts: readonly string[]) => `However, ${listed(parts)}.`,
  speedsUp: (name: string) => `${name} is best, because it reduces this impact.`,
  staysOffline: (stores: readonly StoreId[]) =>
    `Without intervention, ${listed(stores.map((store) => `store ${store}`))} will stay Offline: the scale-in cannot finish.`,
  unconfirmed: (name: string) =>
    `With ${name} the cluster looks healthy, but the simulation ends too soon to confirm a recovery.`,
  lostToGc: (changefeed: string) =>
    `${changefeed} cannot be resumed without losing data, because GC has removed changes that it has not replicated. Copy the data to the downstream again, then create a new changefeed that starts at the timestamp of that copy.`,
  outrankedBecause: {
    'stops-server': 'it stops a server for a small benefit',
    'longer-outage': 'writes are unavailable for longer',
    'slower-repair': 'Regions stay under-replicated for longer',
    'slower-writes': 'requests remain slower afterward',
    'side-effects': 'its side effects are worse',
  },
  noCause: 'Raftide cannot identify the cause.',
  inForce: (parts: readonly string[]) => `Still active: ${parts.join('; ')}.`,
  broken: (parts: readonly string[]) => `Still needs fixing: ${parts.join('; ')}.`,
  repairStuck: (why: string) => `PD cannot replace the replicas: ${why}.`,
  lastResort: (name: string, price: string) => `The last resort is ${name}: ${price}.`,
  wouldHelp: (name: string, system: string) => `${name} would help, but ${system} has no such command.`,
  searched: ({ weaker, redundant, inVain }: SearchCounts) => [
    ...(weaker > 0 ? [`${countWithNoun(weaker, 'other mitigation')} would help less.`] : []),
    ...(redundant > 0
      ? [`${countWithNoun(redundant, 'combination')} did no better than a single step.`]
      : []),
    ...(inVain > 0 ? [`${countWithNoun(inVain, 'other mitigation')} did not help.`] : []),
  ],
  untried: (count: number) =>
    `The search skipped ${countWithNoun(count, 'other mitigation')} as unlikely to do better.`,
  unlisted: {
    weaker: (names: readonly string[]) => `Helped less: ${names.join('; ')}.`,
    redundant: (names: readonly string[]) => `No better than one of its steps alone: ${names.join('; ')}.`,
    inVain: (names: readonly string[]) => `Did not help: ${names.join('; ')}.`,
  },
  origin: (incidentAt: string, delayMs: number) =>
    `Times count from the start of the incident, at ${incidentAt}. The mitigations start ${delayMs === 0 ? 'at the same time' : `${formatRoundedMs(Math.abs(delayMs))} ${delayMs > 0 ? 'later' : 'earlier'}`}.`,
  barred: {
    'last-resort': (_system: string) => 'a last resort',
    'sheds-load': (_system: string) => 'not recommended',
    'no-command': (system: string) => `${system} has no such command`,
    luck: (_system: string) => 'does not beat waiting in repeated runs',
  },
  onRealCluster: (name: string) => `“${name}” on a real cluster`,
  plotted: {
    lag: 'Checkpoint lag',
    latency: 'Slowest write',
    repair: 'Under-replicated Regions',
    'scale-in': 'Offline stores',
  },
  runbook: runbookWordsEn,
  isFree: 'The model shows no side effects.',
  modelLeavesOut: (costs: readonly string[]) => `The model does not include ${listed(costs)}.`,
  costs: (parts: readonly string[]) => `Side effects: ${parts.join('; ')}.`,
  withoutService: (ms: number) => `writes are unavailable for ${formatRoundedMs(ms)} longer`,
  failedWrites: (count: number) => `${countWithNoun(count, 'more failed write')}`,
  violated: (checks: readonly string[]) => `${listed(checks)} violated`,
  lost: (count: number) => `${countWithNoun(count, 'change')} lost`,
  down: (process: string) => `${process} stays down`,
  stopped: (changefeed: string) => `${changefeed} stays stopped`,
  deleted: (store: StoreId) => `store ${store} is permanently removed`,
  lessLoad: (times: number) =>
    times === 0 ? 'the load is paused' : `the load is reduced to × ${Number(times.toFixed(2))}`,
  diverted: (changefeed: string, to: string | null) =>
    to === null
      ? `${changefeed} no longer replicates all of its data`
      : `${changefeed} sends its changes to ${to} instead of the original downstream`,
  dropped: (name: string) => `the data in “${name}” is dropped`,
  givenUp: (store: StoreId) =>
    `store ${store} is permanently removed, along with any writes that only it had`,
  evicted: (store: StoreId) => `store ${store} has no leaders until the evict-leader scheduler is removed`,
  drained: (process: string) => `${process} gets no spans until it is restarted`,
  leaderRule: (zone: string, where: 'in' | 'out') =>
    `leaders stay ${where === 'in' ? 'in' : 'out of'} ${zone}`,
  added: (process: string) => `${process} needs an extra machine`,
  setting: (name: string, value: string) => `${name} is set to ${value}`,
  unmodelled: {
    scans: 'the load that faster scans put on the stores',
    snapshots: 'the load that more snapshots put on the stores’ disks',
    memory: 'the memory that this uses on the stores',
    'needless-repairs': 'the replicas that PD would move off any store whose restart takes longer than this',
  },
  notModelled: (cost: string) => `not modeled: ${cost}`,
  remaining: {
    latency: ({ a, b }: RemainingEffect) =>
      `writes take ${formatRoundedMs(b)} instead of ${formatRoundedMs(a)}`,
    readLatency: ({ subject, a, b }: RemainingEffect) =>
      `reads by “${subject}” take ${formatRoundedMs(b)} instead of ${formatRoundedMs(a)}`,
    crossZoneBytes: ({ a, b }: RemainingEffect) =>
      `a write sends ${kilobytes(b)} across zones instead of ${kilobytes(a)}`,
    readBytes: ({ subject, a, b }: RemainingEffect) =>
      `a read by “${subject}” sends ${kilobytes(b)} across zones instead of ${kilobytes(a)}`,
  },
  stoppedAt: (ms: number) => `stopped by the memory budget at ${formatRoundedMs(ms)}`,
  notCarriedOut: (why: string) => `not executed: ${why}`,
  worse: 'worse than doing nothing',
  never: 'not recovered',
  modelOnly: 'These numbers come from the model, not from a real cluster.',
  scaleInColumn: 'Time to finish scale-in',
  columns: {
    name: 'Mitigation',
    recovered: 'Time to recover',
    lag: 'Peak lag',
    outage: 'Writes unavailable',
    failed: 'Failed writes',
    whole: 'Time to full replication',
    price: 'Side effects',
  },
};

export type TriesWords = typeof triesWordsEn;

/** Returns `words` with the side effects that concern a process or a zone naming it by `names`. */
export function triesWordsNaming(words: TriesWords, names: Names): TriesWords {
  return {
    ...words,
    down: (process) => words.down(names.process(process)),
    drained: (process) => words.drained(names.process(process)),
    added: (process) => words.added(names.process(process)),
    leaderRule: (zone, where) => words.leaderRule(names.bareZone(zone), where),
  };
}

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
    case 'given-up':
      return words.givenUp(price.store);
    case 'less-load':
      return words.lessLoad(price.times);
    case 'diverted':
      return words.diverted(price.changefeed, price.to);
    case 'dropped':
      return words.dropped(price.name);
    case 'evicted':
      return words.evicted(price.store);
    case 'drained':
      return words.drained(price.process);
    case 'leader-rule':
      return words.leaderRule(price.zone, price.where);
    case 'added':
      return words.added(price.process);
    case 'setting':
      return words.setting(price.name, price.value);
  }
}

function remainingOf({ remaining }: TryResult, words: TriesWords): string[] {
  return remaining.map((effect) => words.remaining[effect.figure](effect));
}

function unmodelledOf({ prices }: TryResult, words: TriesWords): string[] {
  const costs = prices.flatMap((price) => (price.is === 'setting' ? (price.unmodelled ?? []) : []));
  return [...new Set(costs)].map((cost) => words.unmodelled[cost]);
}

/** The inputs of the verdict's sentences. `untouched` is doing nothing, and `nameOf` returns a remedy's name in quotes. */
interface Verdict {
  readonly report: TriesReport;
  readonly untouched: TryResult;
  readonly winner: TryResult;
  readonly words: TriesWords;
  readonly nameOf: (result: TryResult) => string;
}

/** Returns the verdict on a comparison of remedies: what is broken or unknown, then which try is best and what it costs. */
export function describeTries(
  report: TriesReport,
  nameOfTry: (index: number) => string,
  words: TriesWords,
  tell: Tell,
): string {
  const winner = report.tries.find(({ barred }) => barred === null);
  const untouched = report.tries.find(({ index }) => index === 0);
  if (untouched === undefined || winner === undefined) return '';
  const { stoppedAtMs } = untouched;
  if (stoppedAtMs !== null && stoppedAtMs <= report.atMs) return words.stoppedBeforeFork(stoppedAtMs);
  const nameOf = ({ index }: TryResult) => words.quote(index === 0 ? words.nothing : nameOfTry(index));
  const verdict = { report, untouched, winner, words, nameOf };
  const caveats = caveatsOf(verdict);
  const isRepair = report.plotted === 'repair' || report.plotted === 'scale-in';
  const ranking = isRepair ? repairOf(verdict) : recoveryOf(verdict, caveats.length > 0);
  return words.sentences([
    ...caveats,
    ...ranking,
    ...outrankedOf(verdict),
    ...barredOf(verdict),
    ...neededOf(report, words, tell),
    ...report.lostToGc.map(words.lostToGc),
  ]);
}

/** Returns the sentences that say what the times in a comparison of mitigations count from. */
export function describeOrigin({ incidentAtMs, atMs }: TriesReport, words: TriesWords): string {
  return words.origin(formatTimeToMs(incidentAtMs * US_PER_MS), atMs - incidentAtMs);
}

/** Returns the sentences that name the mitigations that a search has simulated, but that its table leaves out. */
export function describeUnlisted(
  { weakerTries, redundantTries, inVainTries }: SearchCounts,
  nameOf: (commands: TryResult['commands']) => string,
  { unlisted }: TriesWords,
): string[] {
  return [
    ...(weakerTries.length === 0 ? [] : [unlisted.weaker(weakerTries.map(nameOf))]),
    ...(redundantTries.length === 0 ? [] : [unlisted.redundant(redundantTries.map(nameOf))]),
    ...(inVainTries.length === 0 ? [] : [unlisted.inVain(inVainTries.map(nameOf))]),
  ];
}

const recoveryMsOf = ({ sinceIncident }: TryResult) => sinceIncident.recoveredAfterMs ?? 0;
const repairMsOf = ({ sinceIncident }: TryResult) => sinceIncident.wholeAfterMs ?? 0;
const simulatedMsOf = ({ untilMs, incidentAtMs }: TriesReport) => untilMs - incidentAtMs;

type Tell = (statement: Statement) => string;

/** Returns the sentences on an incident's causes that the verdict does not already contain; '' if the run is healthy. */
export function describeCause(report: TriesReport, words: TriesWords, tell: Tell): string {
  const untouched = report.tries.find(({ index }) => index === 0);
  if (untouched === undefined || untouched.stoppedAtMs !== null) return '';
  const { causes, broken, repairObstacle } = report;
  const needed = neededOf(report, words, tell);
  const hint =
    needed.length === 0 && broken.length > 0 ? [words.inForce(broken.map((each) => tell(each)))] : [];
  const isSlower = untouched.recoveredAfterMs !== 0 || untouched.remaining.length > 0;
  return words.sentences([
    ...causes.map((wait) => tell(wait)).filter((sentence) => !needed.includes(sentence)),
    ...(isSlower && causes.length === 0 ? [words.noCause, ...hint] : []),
    ...(!isSlower && untouched.wholeAfterMs !== 0 ? hint : []),
    ...(repairObstacle === null ? [] : [words.repairStuck(tell(repairObstacle))]),
  ]);
}

/** Returns the sentences on what must be repaired, if no remedy brings everything back. */
function neededOf(report: TriesReport, words: TriesWords, tell: Tell): string[] {
  const { tries, best, lasting, broken } = report;
  const [first] = tries;
  const isCured =
    best > 0 && first?.wholeAfterMs !== null && (first?.index !== 0 || first.remaining.length === 0);
  if (isCured || report.unconfirmed !== null) return [];
  if (best === 0 && lasting.length > 0) return lasting.map((wait) => tell(wait));
  return broken.length === 0 ? [] : [words.broken(broken.map((each) => tell(each)))];
}

/** Returns the sentence on why a faster mitigation ranks below the winner, if there is one. */
function outrankedOf({ report: { outranked, tries }, words, nameOf }: Verdict): string[] {
  const loser = tries.find(({ index }) => index === outranked?.index);
  if (outranked === null || loser === undefined) return [];
  return [words.outranked(nameOf(loser), recoveryMsOf(loser), words.outrankedBecause[outranked.why])];
}

/** Returns the sentences on remedies that would outrank the winner but are barred from winning. */
function barredOf({ report, winner, words, nameOf }: Verdict): string[] {
  const isBetter = ({ recoveredAfterMs, wholeAfterMs }: TryResult) =>
    recoveredAfterMs !== null &&
    (winner.recoveredAfterMs === null || (winner.wholeAfterMs === null && wholeAfterMs !== null));
  return report.tries.filter(isBetter).flatMap((each) => {
    if (each.barred === 'no-command') return words.wouldHelp(nameOf(each), report.cdcSystem);
    const price = words.shortList(each.prices.map((part) => describePrice(part, words)));
    return each.barred === 'last-resort' ? words.lastResort(nameOf(each), price) : [];
  });
}

/** Returns the verdict's caveats: violated checks, runs that ran out of memory, and a baseline that is unhealthy too. */
function caveatsOf({ report, untouched, words, nameOf }: Verdict): string[] {
  const { tries, illWithoutIncident, leftOut } = report;
  const harmful = tries.filter(({ prices }) => prices.some(({ is }) => is === 'violated'));
  const stopped = tries.filter(({ stoppedAtMs }) => stoppedAtMs !== null);
  const namesOf = (subjects: readonly string[]) =>
    subjects.map((id) => (id === WHOLE_CLUSTER ? words.cluster : id));
  const judged = illWithoutIncident.filter((subject) => !leftOut.includes(subject));
  return [
    ...(untouched.violated.length > 0 ? [words.violatedAnyway(untouched.violated)] : []),
    ...(harmful.length > 0 ? [words.violatedBy(harmful.map(nameOf))] : []),
    ...(stopped.length > 0 ? [words.stoppedByMemory(stopped.map(nameOf))] : []),
    ...(judged.length > 0 ? [words.cannotTell(namesOf(judged))] : []),
    ...(leftOut.length > 0 ? [words.leftOut(namesOf(leftOut))] : []),
  ];
}

function repairOf(verdict: Verdict): string[] {
  const { report, untouched, winner, words, nameOf } = verdict;
  const waitMs = recoveryMsOf(untouched);
  const isAhead = winner.wholeAfterMs !== null && !report.tries.slice(0, report.best).includes(untouched);
  const isScaleIn = report.plotted === 'scale-in';
  const endsWith = isScaleIn ? words.scaleInEndsWith : words.wholeWith;
  const staysBroken = isScaleIn
    ? words.staysOffline(report.stuckStores)
    : words.staysShort(simulatedMsOf(report));
  return [
    untouched.recoveredAfterMs === 0 ? words.noWait : words.waitingKeepsUp(waitMs),
    ...(isAhead ? [endsWith(nameOf(winner), repairMsOf(winner)), ...costsOf(verdict)] : []),
    untouched.wholeAfterMs === null ? staysBroken : words.wholeAlone(repairMsOf(untouched)),
  ];
}

function recoveryOf(verdict: Verdict, hasCaveats: boolean): string[] {
  const { report, untouched, winner, words, nameOf } = verdict;
  const { tries, best, incidentAtMs } = report;
  const waitMs = untouched.sinceIncident.recoveredAfterMs;
  const leaders = tries.slice(0, best);
  const remaining = remainingOf(untouched, words);
  const remains = remaining.length > 0 ? [words.remains(remaining)] : [];
  if (untouched.recoveredAfterMs === 0) {
    if (!hasCaveats && remains.length === 0 && report.repairObstacle === null) return [words.stays];
    const cure = leaders.includes(untouched) ? [] : [words.speedsUp(nameOf(winner)), ...costsOf(verdict)];
    return [words.noWait, ...remains, ...cure];
  }
  const lasts = isWhole(untouched) ? [words.lasts(simulatedMsOf(report), report.isWaitingUnconfirmed)] : [];
  const expected =
    report.expectedEndMs === null ? [] : [words.endsByItself(report.expectedEndMs - incidentAtMs)];
  const waiting = waitMs === null ? [...lasts, ...expected] : [words.heals(waitMs), ...remains];
  if (tries.length === 1 && (report.search?.inVain ?? 0) === 0) return waiting;
  if (winner.recoveredAfterMs === null) return [...noCureOf(verdict), ...expected];
  if (waitMs !== null && leaders.includes(untouched))
    return [best === 1 ? words.waitingWins(waitMs) : words.waitingTies(waitMs), ...remains];
  const names = leaders.map(nameOf);
  const first =
    best === 1 ? words.best(nameOf(winner), recoveryMsOf(winner)) : words.tie(names, recoveryMsOf(winner));
  return [first, ...costsOf(verdict), ...waiting];
}

/** True if a remedy was simulated to the end, and not stopped by the memory budget. */
function isWhole({ stoppedAtMs }: TryResult): boolean {
  return stoppedAtMs === null;
}

function noCureOf({ report, winner, words, nameOf }: Verdict): string[] {
  const { tries, helpsInPart, unconfirmed } = report;
  if (unconfirmed !== null) return [words.unconfirmed(nameOf(winner))];
  const hasBarredCure = tries.some(({ recoveredAfterMs }) => recoveredAfterMs !== null);
  return [
    ...(tries.every(isWhole) ? [words[hasBarredCure ? 'noneFit' : 'noneHelps'](simulatedMsOf(report))] : []),
    ...(helpsInPart ? [words.inPart(nameOf(winner))] : []),
  ];
}

/** The fraction by which two runs' outages differ through chance alone, such as the timing of a client's retries. */
const OUTAGE_NOISE = 0.05;

/** Returns the sentences on the winning remedy's costs, both simulated and those that only a real cluster pays. */
function costsOf({ winner, untouched, words }: Verdict): string[] {
  const outageMs = winner.withoutServiceMs - untouched.withoutServiceMs;
  const failures = winner.failedWrites - untouched.failedWrites;
  const costs = [
    ...(outageMs >= Math.max(1, OUTAGE_NOISE * untouched.withoutServiceMs)
      ? [words.withoutService(outageMs)]
      : []),
    ...(failures > 0 ? [words.failedWrites(failures)] : []),
    ...winner.prices.map((price) => describePrice(price, words)),
    ...remainingOf(winner, words),
  ];
  const unmodelled = unmodelledOf(winner, words);
  return [
    costs.length === 0 ? words.isFree : words.costs(costs),
    ...(unmodelled.length > 0 ? [words.modelLeavesOut(unmodelled)] : []),
  ];
}

function hasShortage(report: TriesReport | null): boolean {
  return report?.tries.some(({ sinceIncident }) => sinceIncident.wholeAfterMs !== 0) === true;
}

/** Returns the column headings of the table of remedies. The repair time is included only if a Region lacked a replica in some run. */
export function columnsOfTries(report: TriesReport | null, { columns, scaleInColumn }: TriesWords): string[] {
  const whole = report?.plotted === 'scale-in' ? scaleInColumn : columns.whole;
  return Object.values({ ...columns, whole }).filter((title) => title !== whole || hasShortage(report));
}

/**
 * Returns a remedy's cells in the table of remedies, from its recovery time to its side effects. `tell` formats a reason from the engine.
 */
export function cellsOfTry(
  result: TryResult,
  report: TriesReport,
  words: TriesWords,
  tell: (why: NonNullable<TryResult['notCarriedOut']>) => string,
): string[] {
  const { recoveredAfterMs, worstLagMs, withoutServiceMs, failedWrites } = result.sinceIncident;
  const { prices, notCarriedOut, isWorse, violated, stoppedAtMs } = result;
  const remarks = [
    ...(notCarriedOut === null ? [] : [words.notCarriedOut(tell(notCarriedOut))]),
    ...(result.barred === null ? [] : [words.barred[result.barred](report.cdcSystem)]),
    ...(isWorse ? [words.worse] : []),
    ...(stoppedAtMs === null ? [] : [words.stoppedAt(stoppedAtMs)]),
    ...(violated.length > 0 ? [words.violated(violated)] : []),
    ...prices.flatMap((price) => (price.is === 'violated' ? [] : describePrice(price, words))),
    ...remainingOf(result, words),
    ...unmodelledOf(result, words).map(words.notModelled),
  ];
  const unknown = stoppedAtMs === null ? words.never : '—';
  return [
    recoveredAfterMs === null ? unknown : formatRoundedMs(recoveredAfterMs),
    worstLagMs === null ? '—' : formatRoundedMs(worstLagMs),
    formatRoundedMs(withoutServiceMs),
    String(failedWrites),
    ...(hasShortage(report) ? [wholeText(result, words)] : []),
    remarks.join('; '),
  ];
}

function wholeText({ sinceIncident: { wholeAfterMs } }: TryResult, words: TriesWords): string {
  if (wholeAfterMs === 0) return '—';
  return wholeAfterMs === null ? words.never : formatRoundedMs(wholeAfterMs);
}
