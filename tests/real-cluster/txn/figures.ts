import { must } from '../../../src/base/assert.ts';
import { median } from '../agreement.ts';
import { joined, medianInterval, rising, unique, worstAge, type Figures } from '../figure.ts';
import type { Call, Operation, Read, Stamp, TxnRun } from './run.ts';
import { BALANCE } from './steps.ts';

/** The figures of experiments with transactions. Times are in seconds, and names in quotes are the experiment's clients and transactions. */

type TxnFigures = Figures<TxnRun>;

const took = (operation: Operation | undefined) => (operation ? operation.endsAt - operation.at : Infinity);

const tookOf =
  (txn: string, what: string, n = 0) =>
  (run: TxnRun) =>
    took(run.statement(txn, what, n));

const lastRead = (run: TxnRun, who: string) => run.readsOf(who).at(-1);

const readTook = (who: string) => (run: TxnRun) => took(lastRead(run, who));

/** Returns whether a read saw the transfer to its account as committed, or else the read's error. */
function fateOf(read: Read | undefined): string {
  if (read === undefined) return 'no answer';
  return read.error ?? (read.balance === BALANCE ? 'not there' : 'committed');
}

/** Lists the names of calls, with repeats counted, as in `Tso Prewrite×2`. */
const counted = (calls: readonly Call[]) =>
  joined(calls.map(({ name }) => name)).replaceAll(
    /\b(\w+)(?: \1\b)+/g,
    (repeats, name: string) => `${name}×${repeats.split(' ').length}`,
  );

/** Lists the distinct calls during an operation, each with its error or action, in order of first occurrence. */
function kindsDuring(run: TxnRun, operation: Operation | undefined): string {
  const calls = run.callsDuring(must(operation, 'an operation'));
  return joined(
    unique(calls.map(({ name, error, action }) => [name, error ?? action].filter(Boolean).join(':'))),
  );
}

const callsOfUpdate = (txn: string) => (run: TxnRun) => kindsDuring(run, run.statement(txn, 'update'));

const callsOfRead = (who: string) => (run: TxnRun) => kindsDuring(run, lastRead(run, who));

/** Returns a figure that lists which of `txns` did not commit, and why. */
const victimsOf =
  (...txns: string[]) =>
  (run: TxnRun) =>
    joined(txns.filter((txn) => run.outcome(txn) !== 'committed').map((txn) => `${txn}:${run.outcome(txn)}`));

/** The stores that a client's last read asked, each with the kind of read and the error. */
function routeOf(run: TxnRun, who: string): string {
  const gets = run.callsDuring(must(lastRead(run, who), 'a read')).filter(({ name }) => name === 'Get');
  return gets.map(({ to, mode, error }) => [to, mode, error].filter(Boolean).join(' ')).join(' > ');
}

const worstResolvedLag = (account: number) => (run: TxnRun) => worstAge(run.resolvedOf(account), run.end);

const advancesOf = (stamps: readonly Stamp[]) => rising(stamps, ({ physical }) => physical);

/** Returns a figure with the commonest sequence of calls in a client's transfers: those before its result, then `|`, then those after. */
const callsOfTransfer = (who: string) => (run: TxnRun) => {
  const attempts = run.attemptsOf(who);
  const texts = attempts.flatMap((attempt, i) => {
    if (attempt.error !== undefined) return [];
    const calls = run.callsDuring({ ...attempt, endsAt: attempts[i + 1]?.at ?? Infinity });
    const awaited = calls.filter(({ endsAt }) => endsAt <= attempt.endsAt);
    return `${counted(awaited)} | ${counted(calls.filter((call) => !awaited.includes(call)))}`;
  });
  const countOf = (text: string) => texts.filter((each) => each === text).length;
  return unique(texts).sort((a, b) => countOf(b) - countOf(a))[0] ?? null;
};

export const COMMITS: TxnFigures = {
  optimisticTwoPhase: callsOfTransfer('a'),
  optimisticAsync: callsOfTransfer('b'),
  optimisticOnePhase: callsOfTransfer('c'),
  pessimisticTwoPhase: callsOfTransfer('d'),
  pessimisticAsync: callsOfTransfer('e'),
  pessimisticOnePhase: callsOfTransfer('f'),
  optimisticTtl: (run) => median(run.callsOf('b', 'Prewrite').map(({ ttl }) => ttl)),
  pessimisticTtl: (run) => median(run.callsOf('e', 'PessimisticLock').map(({ ttl }) => ttl)),
};

const protocolOf = (run: TxnRun, txn: string) => run.attemptsOf(txn)[0]?.protocol ?? run.outcome(txn);

export const SIZES: TxnFigures = {
  of215Rows: (run) => protocolOf(run, 'a'),
  of216Rows: (run) => protocolOf(run, 'b'),
  of100RowsInOneRegion: (run) => protocolOf(run, 'c'),
  of40kBInOneRegion: (run) =>
    `${protocolOf(run, 'd')}, ${run.callsOf('d', 'Prewrite').filter(({ error }) => !error).length} batches`,
};

const commitAtLock = (txn: string) => (run: TxnRun) =>
  `${run.outcome(txn)} ${took(run.statement(txn, 'commit')) < 0.7 ? 'at once' : 'after a wait'}`;

export const CONFLICT: TxnFigures = {
  victims: victimsOf('a', 'b'),
  victimRpcs: (run) =>
    counted(run.callsDuring({ ...must(run.statement('b', 'commit'), 'a commit'), endsAt: Infinity })),
  repeatedStatement: callsOfUpdate('c'),
  atYoungerLock: commitAtLock('d'),
  atOlderLock: commitAtLock('g'),
};

/** Returns the transactions that queued behind transaction `a`, in the order in which they got the row's lock. */
const servedOrder = (run: TxnRun) =>
  run.statements.filter(({ txn, what }) => what === 'update' && txn !== 'a').map(({ txn }) => txn);

export const LOCK_WAIT: TxnFigures = {
  waitAtStore: (run) =>
    median(
      run
        .callsOf('c', 'PessimisticLock')
        .filter(({ error }) => error === 'KeyIsLocked')
        .map(took),
    ),
  waiterRpcs: callsOfUpdate('b'),
  firstServed: (run) => (must(servedOrder(run)[0], 'an update') === 'b' ? 'the older' : 'the first to ask'),
  readerRpcs: callsOfRead('r'),
};

export const DEADLOCK: TxnFigures = {
  victimOfTwo: victimsOf('a', 'b'),
  failsAfter: tookOf('a', 'update', 1),
  victimOfThree: victimsOf('c', 'd', 'e'),
  victimOfMixed: victimsOf('f', 'g'),
  mixedLasts: tookOf('f', 'update', 1),
};

export const LOCK_TIMEOUT: TxnFigures = {
  victims: victimsOf('a', 'b'),
  waited: tookOf('b', 'update'),
  heartbeatEvery: (run) => medianInterval(run.callsOf('a', 'TxnHeartBeat')),
  ttlBeyondAge: (run) => median(run.callsOf('a', 'TxnHeartBeat').map(({ ttl, at }) => ttl - at)),
  worstResolvedLag: worstResolvedLag(0),
  resolvedEvery: (run) => medianInterval(advancesOf(run.resolvedOf(0))),
};

const followerLags = (run: TxnRun, wanted: number) =>
  run.safeTs.flatMap(({ store, account, at, physical }) =>
    store === 'store-1' && account === wanted ? at - physical : [],
  );

export const SAFE_TS: TxnFigures = {
  leaderRisesEvery: (run) => {
    const advances = advancesOf(run.safeTs.filter(({ store }) => store === 'store-3')).slice(1);
    return medianInterval(advances);
  },
  followerLeastLag: (run) => Math.min(...followerLags(run, 130)),
  followerWorstLag: (run) => Math.max(...followerLags(run, 130)),
  followerWorstLagWithFeed: (run) => Math.max(...followerLags(run, 10)),
};

export const REPLICA_READS: TxnFigures = {
  follower: (run) => `${routeOf(run, 'follower')}, ${fateOf(lastRead(run, 'follower'))}`,
  oldStale: (run) => routeOf(run, 'old'),
  youngStale: (run) => routeOf(run, 'young'),
  youngStaleAtLeader: (run) => routeOf(run, 'beside'),
  leaderCatchesUp: (run) => must(run.safeTs[0], 'a safe ts').physical > 1,
};

export const GC: TxnFigures = {
  refusedAfter: (run) => (run.readsOf('below').find(({ error }) => error)?.at ?? Infinity) - run.safePointAt,
  below: (run) => `${routeOf(run, 'below')}, ${lastRead(run, 'below')?.error ?? 'answered'}`,
  above: (run) => must(lastRead(run, 'above'), 'a read').error ?? 'answered',
};

/** Returns whether the resolved ts is below, at or above a transaction's start ts, before its locks can have expired. */
function heldAt(run: TxnRun, txn: string, account: number): string {
  const { ts } = must(
    run.resolvedOf(account).findLast(({ at }) => at < 2.8),
    'a resolved ts',
  );
  if (ts === run.startTsOf(txn)) return 'at';
  return ts < run.startTsOf(txn) ? 'below' : 'above';
}

export const DEAD_ASYNC: TxnFigures = {
  readerWaitsOptimistic: readTook('r'),
  readerWaitsPessimistic: readTook('s'),
  readerRpcs: (run) => joined(unique(run.callsOf('r').map(({ name }) => name)).sort()),
  fates: (run) => `${fateOf(lastRead(run, 'r'))}, ${fateOf(lastRead(run, 's'))}`,
  heldAtStartTs: (run) => `a new transaction: ${heldAt(run, 'a', 0)}, an old one: ${heldAt(run, 'b', 240)}`,
  worstResolvedLag: worstResolvedLag(240),
};

const rollbacksOf = (run: TxnRun) => run.rowsOf('a').filter(({ type }) => type === 'ROLLBACK');

export const DEAD_TWO_PHASE: TxnFigures = {
  readerRpcs: callsOfRead('r'),
  writerWaits: tookOf('w', 'update'),
  fate: (run) => fateOf(lastRead(run, 's')),
  rollbacksByWriter: (run) => rollbacksOf(run).filter(({ account }) => account < 120).length,
  rollbacksByReader: (run) => rollbacksOf(run).filter(({ account }) => account >= 120).length,
  lagOfOtherRegion: worstResolvedLag(240),
};

export const DEAD_AFTER_PRIMARY: TxnFigures = {
  readerWaits: readTook('r'),
  fate: (run) => fateOf(lastRead(run, 'r')),
};

export const DEAD_HOLDER: TxnFigures = {
  writerWaits: tookOf('w', 'update'),
  writerRpcs: callsOfUpdate('w'),
  rowsOfTheDead: (run) => joined(unique(run.rowsOf('a').map(({ type }) => type))),
};

/** The rows that a subscriber got for one account of a transaction. */
const rowTypes = (txn: string, wanted: number, subscriber?: string) => (run: TxnRun) =>
  joined(run.rowsOf(txn, subscriber).flatMap(({ account, type }) => (account === wanted ? type : [])));

export const STREAM: TxnFigures = {
  async: rowTypes('a', 120),
  onePhase: rowTypes('b', 10),
  lockedAndRolledBack: rowTypes('c', 30),
  conflictPrewritten: rowTypes('d', 239),
  conflictRefused: rowTypes('d', 240),
  scanOfCommitted: rowTypes('a', 120, 'late'),
  scanOfRolledBack: rowTypes('d', 239, 'late'),
  scanOfLock: rowTypes('f', 140, 'late'),
};

const abortsOf = (run: TxnRun, who: string) => run.attemptsOf(who).flatMap(({ error }) => error ?? []);

const abortPercent = (who: string) => (run: TxnRun) =>
  (100 * abortsOf(run, who).length) / run.attemptsOf(who).length;

export const BANK: TxnFigures = {
  optimisticAbortPercent: abortPercent('a'),
  pessimisticAbortPercent: abortPercent('b'),
  reasons: (run) => ['a', 'b'].map((who) => joined(unique(abortsOf(run, who)).sort())).join(', '),
  moneyMade: ({ reads }) => reads.reduce((sum, { balance }) => sum + balance, 0) - 20 * BALANCE,
  attempts: (run) => ['a', 'b'].map((who) => run.attemptsOf(who).length).join(', '),
};

const rivalOf = (i: number) => (run: TxnRun) => {
  const waits = took(run.statement(`b-${i}`, 'update')) > 0.7 ? 'waits' : 'does not wait';
  return `the rival ${waits}, ${run.outcome(`a-${i}`)}, ${run.outcome(`b-${i}`)}`;
};

export const LOCKS_MOVE: TxnFigures = { split: rivalOf(0), transfer: rivalOf(1), merge: rivalOf(2) };

/** Returns the reads and transactions that a client began after the experiment's start. */
const afterZero = (run: TxnRun, who: string) =>
  [...run.readsOf(who), ...run.attemptsOf(who)].filter(({ at }) => at > 0);

const firstSuccess = (who: string) => (run: TxnRun) =>
  Math.min(...afterZero(run, who).flatMap(({ error, endsAt }) => (error ? [] : endsAt)));

const slowest = (who: string) => (run: TxnRun) => {
  const ended = afterZero(run, who);
  const hasOpen = ended.length < run.begunAfterZero.filter((each) => each === who).length;
  return hasOpen ? Infinity : Math.max(...ended.map(took));
};

export const LEADER_KILLED: TxnFigures = {
  commitsStop: firstSuccess('w'),
  readsStop: firstSuccess('r'),
  followerReadsStop: firstSuccess('follower'),
  slowestStaleRead: slowest('old'),
  slowestInOtherRegion: slowest('other'),
  failures: (run) =>
    ['w', 'r', 'follower', 'old', 'other'].flatMap((who) => afterZero(run, who)).filter(({ error }) => error)
      .length,
  lockLost: (run) => run.outcome('a'),
  lockLostAndOvertaken: victimsOf('b', 'c'),
};

export const NO_MAJORITY: TxnFigures = {
  readGivesUp: (run) => took(afterZero(run, 'r')[0]),
  lockGivesUp: tookOf('a', 'update'),
  commitGivesUp: tookOf('b', 'commit'),
  outcomes: (run) => `${afterZero(run, 'r')[0]?.error ?? 'open'}, ${run.outcome('a')}, ${run.outcome('b')}`,
  leaseReadsEnd: (run) => Math.max(...run.readsOf('s').flatMap(({ error, endsAt }) => (error ? [] : endsAt))),
};

export function slowMerge(writes: number): TxnFigures {
  const indexes = Array.from({ length: writes }, (_, i) => i);
  const hasArrived = (run: TxnRun, txn: string, account: number) =>
    rowTypes(txn, account)(run).includes('COMMIT');
  const isReadable = (run: TxnRun, wanted: number) =>
    fateOf(run.reads.find(({ account }) => account === wanted)) === 'committed';
  return {
    written: (run) =>
      indexes.filter((i) => run.outcome(`w-${i}`) === 'committed' && isReadable(run, 2 * i)).length,
    /** One digit for each write: 1 if the CDC subscriber received it, and otherwise 0. */
    arrived: (run) => indexes.map((i) => Number(hasArrived(run, `w-${i}`, 2 * i))).join(''),
    laterArrives: (run) => hasArrived(run, 'w-later', 100),
    /** How often the old leader advances the resolved ts of the Region that was merged away. */
    resolvedOfSource: (run) =>
      advancesOf(run.resolvedOf(0)).filter(
        ({ store, at }) => store === 'store-2' && at > 2 && at < writes + 3.5,
      ).length,
  };
}

export const QUEUE: TxnFigures = {
  order: (run) => servedOrder(run).join(''),
  requestsOfFirst: (run) =>
    joined(
      run
        .callsOf(must(servedOrder(run)[0], 'an update'), 'PessimisticLock')
        .map(({ error }) => error ?? 'locked'),
    ),
  requests: (run) => [...'bcdef'].flatMap((who) => run.callsOf(who, 'PessimisticLock')).length,
};

const commitLatencies = (run: TxnRun) =>
  run.attempts
    .filter(({ error }) => !error)
    .map(took)
    .sort((a, b) => a - b);

export const CROWD: TxnFigures = {
  abortPercent: abortPercent('a'),
  locksPerCommit: (run) => run.callsOf('a', 'PessimisticLock').length / commitLatencies(run).length,
  p99OverMedian: (run) => {
    const latencies = commitLatencies(run);
    return (latencies[Math.ceil(0.99 * latencies.length) - 1] ?? NaN) / median(latencies);
  },
  commits: (run) => commitLatencies(run).length,
};
