import { ascending, group, groups } from 'd3-array';
import type { Frame, UndoRecoveryRow } from '../../model/frame.ts';
import { isSyncpointKey } from '../../model/record-key.ts';
import type { UndoMode } from '../../model/recovery.ts';
import type { RecoveryReport } from '../../model/report.ts';
import { parseAccountBalance } from '../../model/short-sql.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { EventOf, TraceEvent, TraceRecord } from '../../model/trace.ts';
import { composeTs, physicalMs, TS_MAX, TS_ZERO, type Ts } from '../../model/ts.ts';
import type { RecoveryToolError } from '../../model/words/tools.ts';
import { firstTrueKey } from '../base/first-true.ts';

export interface CommitHistoriesDiagramSubject {
  readonly is: 'histories';
  /** The time between two syncpoints. */
  readonly intervalUs: number;
  /** The bank's number of accounts and correct sum. If null, commits show their number of rows instead of a sum. */
  readonly bank: { readonly accounts: number; readonly sum: number } | null;
}

interface UpstreamTxn {
  readonly ts: Ts;
  readonly state: 'whole' | 'torn' | 'missing';
  /** For at most two of the transaction's rows, the ts of the downstream commit that delivered the row; null for a row that has not arrived. */
  readonly arrivals: readonly (Ts | null)[];
}

interface DownstreamCommit {
  readonly ts: Ts;
  readonly rows: number;
  /** The sum of all accounts after this commit; null until all accounts are known. */
  readonly sum: number | null;
  readonly isUndone: boolean;
}

/** The drawn items of a longer list, before and after the syncpoint, and how many are left out. */
interface ItemsAroundSyncpoint<T> {
  readonly before: readonly T[];
  readonly after: readonly T[];
  readonly hidden: number;
}

/** Upstream's transactions and downstream's commits, on both sides of the newest syncpoint. */
export interface CommitHistoriesPicture {
  /** The last rows of the TSO map, which pairs each syncpoint's upstream and downstream timestamps. */
  readonly pairs: readonly Pair[];
  /** The timestamp of the next syncpoint, once upstream has passed it; otherwise null. */
  readonly dueTs: Ts | null;
  readonly txns: ItemsAroundSyncpoint<UpstreamTxn>;
  readonly commits: ItemsAroundSyncpoint<DownstreamCommit>;
  readonly counts: Readonly<Record<UpstreamTxn['state'], number>>;
  /** The number of rows that are on one side of the syncpoint upstream, and on the other side downstream. */
  readonly crossing: number;
  readonly sum: number | null;
  readonly rightSum: number | null;
  readonly isLost: boolean;
  readonly way: UndoMode | 'flashback' | 'redo' | null;
  readonly undo: UndoRecoveryRow | null;
  /** Set while a lock in the downstream cluster keeps the undo from reading the changes that it must revert. */
  readonly awaitsLock?: true;
  readonly refusal: RecoveryToolError | null;
}

type Pair = Pick<EventOf<'syncpoint.written'>, 'primaryTs' | 'secondaryTs'>;
type Row = EventOf<'txn.commit-proposed'>;

const TXNS_MAX = 24;
const COMMITS_MAX = 4;
const NO_PAIR: Pair = { primaryTs: TS_ZERO, secondaryTs: TS_ZERO };

export function commitHistoriesPictureAt(
  { intervalUs, bank }: CommitHistoriesDiagramSubject,
  frame: Frame,
  records: readonly TraceRecord[],
): CommitHistoriesPicture {
  const events = records.flatMap(({ at, event }) => (at <= frame.at ? event : []));
  const { undo, recovery } = frame;
  const isUpstreamLost = recovery !== null && recovery.way !== 'switchover';
  const tool = toolOf(events, undo);
  const pairs = pairsOf(events, tool.backTo);
  const pair = pairs.at(-1) ?? NO_PAIR;
  const rows = events
    .filter((event) => event.kind === 'txn.commit-proposed')
    .filter(({ key }) => !isSyncpointKey(key));
  const downstreamRows = rows.filter(({ cluster }) => cluster === 'recovery');
  const txns = txnsOf(
    rows,
    downstreamRows.filter(({ sourceTs }) => sourceTs !== TS_ZERO),
  );
  const undoneFrom = tool.isBack ? pair.secondaryTs + 1 : undoneFromIn(undo);
  const commits = commitsOf(downstreamRows, bank?.accounts).map((commit) => ({
    ...commit,
    isUndone: commit.ts >= undoneFrom,
  }));

  const laterTxns = txns
    .filter(({ ts }) => ts > pair.primaryTs)
    .map((txn): UpstreamTxn => (tool.isBack ? { ...txn, state: 'missing' } : txn));
  const dueTs = composeTs(physicalMs(pair.primaryTs) + Math.floor(intervalUs / US_PER_MS), 0);
  const shownCommits = foldCommits(commits, pair, undo);
  // After a disaster nothing else writes downstream, so a lock there is one that the dead changefeed left behind.
  const awaitsLock = frame.regions
    .flatMap(({ cluster, inFlight }) => (cluster === 'recovery' && undo?.phase === 'reads' ? inFlight : []))
    .some(({ lock }) => lock === 'transaction');
  return {
    pairs: pairs.slice(-2),
    dueTs: !isUpstreamLost && laterTxns.some(({ ts }) => ts > dueTs) ? dueTs : null,
    txns: foldTxns(
      txns.filter(({ ts }) => ts <= pair.primaryTs),
      laterTxns,
      shownCommits,
    ),
    commits: shownCommits,
    counts: countsOf(
      laterTxns,
      isUpstreamLost && (tool.way === null || recovery.equal !== null) ? recovery : null,
    ),
    crossing: txns.flatMap(({ ts, arrivals }) => arrivals.filter((at) => crossesSyncpoint(ts, at, pair)))
      .length,
    sum: commits.findLast(({ isUndone }) => !isUndone)?.sum ?? null,
    rightSum: bank?.sum ?? null,
    isLost: isUpstreamLost,
    way: tool.way,
    undo,
    ...(awaitsLock && { awaitsLock }),
    refusal: tool.refusal,
  };
}

export function crossesSyncpoint(
  ts: Ts,
  arrival: Ts | null,
  { primaryTs, secondaryTs }: Pair = NO_PAIR,
): boolean {
  return arrival !== null && ts <= primaryTs !== arrival <= secondaryTs;
}

function toolOf(events: readonly TraceEvent[], undo: UndoRecoveryRow | null) {
  const last = events.findLast(({ kind }) => kind.startsWith('recovery.'));
  const began = events.findLast((event) => event.kind === 'recovery.began');
  const modeByMethod = {
    undo: undo?.mode ?? 'collapse',
    flashback: 'flashback',
    redo: 'redo',
    switchover: null,
  } as const;
  const recoveryMode = began === undefined ? null : modeByMethod[began.way];
  const backTo =
    began === undefined || recoveryMode === null || recoveryMode === 'redo' ? TS_MAX : began.claimedTs;
  return {
    way: recoveryMode,
    backTo,
    isBack:
      backTo !== TS_MAX && events.findLast(({ kind }) => /began|ended/.test(kind))?.kind === 'recovery.ended',
    refusal: last?.kind === 'recovery.refused' || last?.kind === 'recovery.failed' ? last.reason : null,
  };
}

/** Returns the syncpoints' timestamp pairs up to `upTo`. A pair that is written again replaces the first. */
function pairsOf(events: readonly TraceEvent[], upTo: Ts): Pair[] {
  const syncpointEvents = events
    .filter((event) => event.kind === 'syncpoint.written')
    .filter(({ primaryTs }) => primaryTs <= upTo);
  return [
    ...new Map(
      syncpointEvents.map(({ primaryTs, secondaryTs }) => [primaryTs, { primaryTs, secondaryTs }]),
    ).values(),
  ];
}

function undoneFromIn(undo: UndoRecoveryRow | null): number {
  return (
    (undo?.mode === 'reverse' ? undo.inverses.findLast(({ state }) => state === 'done')?.ts : undefined) ??
    Infinity
  );
}

/** Groups rows by commit ts, in order. Each row appears once, although a commit may be proposed again. */
function byCommit(rows: readonly Row[]): [Ts, Row[]][] {
  return groups(rows, ({ ts }) => ts)
    .map(([ts, own]): [Ts, Row[]] => [
      ts,
      [...new Map(own.map((row) => [row.key, row])).values()].sort((a, b) => ascending(a.key, b.key)),
    ])
    .sort(([a], [b]) => a - b);
}

/**
 * Returns upstream's transactions with the arrival of each row: the first downstream commit of its key that is at least as new, since the
 * sink skips a version that a later one replaces.
 */
function txnsOf(rows: readonly Row[], copies: readonly Row[]): UpstreamTxn[] {
  const byKey = group(copies, ({ key }) => key);
  return byCommit(rows.filter(({ cluster, sourceTs }) => cluster === 'upstream' && sourceTs === TS_ZERO)).map(
    ([ts, own]) => {
      const arrivals = own.map(
        ({ key }) => byKey.get(key)?.find(({ sourceTs }) => sourceTs >= ts)?.ts ?? null,
      );
      return {
        ts,
        arrivals,
        state: firstTrueKey(
          { whole: !arrivals.includes(null), torn: arrivals.some((at) => at !== null) },
          'missing',
        ),
      };
    },
  );
}

/**
 * Returns the downstream commits that replicate upstream, with the bank's sum after each. Commits by a recovery tool or the application are
 * left out.
 */
function commitsOf(rows: readonly Row[], accounts: number | undefined) {
  const balances = new Map<string, number>();
  let sum = 0;
  return byCommit(rows.filter(({ sourceTs }) => sourceTs !== TS_ZERO)).map(([ts, own]) => {
    for (const { key, value } of own) {
      const balance = parseAccountBalance(value);
      if (balance === null) continue;
      sum += balance - (balances.get(key) ?? 0);
      balances.set(key, balance);
    }
    return { ts, rows: own.length, sum: balances.size === accounts ? sum : null };
  });
}

/**
 * Counts whole, torn and missing transactions. The recovery report is preferred, since it knows which were acknowledged; pass null while a
 * tool writes, when the report is outdated.
 */
function countsOf(
  txns: readonly UpstreamTxn[],
  report: RecoveryReport | null,
): CommitHistoriesPicture['counts'] {
  const count = (wanted: UpstreamTxn['state']) => txns.filter(({ state }) => state === wanted).length;
  return {
    whole: count('whole'),
    torn: report?.tornTxns ?? count('torn'),
    missing: report?.lostTxns ?? count('missing'),
  };
}

/** Picks the downstream commits to draw: the newest, or those that undo is rolling back. */
function foldCommits(
  commits: readonly DownstreamCommit[],
  { secondaryTs }: Pair,
  undo: UndoRecoveryRow | null,
): ItemsAroundSyncpoint<DownstreamCommit> {
  const laterCommits = commits.filter(({ ts }) => ts > secondaryTs);
  const undoneCommits =
    undo?.mode === 'reverse'
      ? laterCommits.filter(({ ts }) => undo.inverses.some((each) => each.ts === ts))
      : [];
  const commitsAfter = (undoneCommits.length > 0 ? undoneCommits : laterCommits).slice(-COMMITS_MAX);
  return {
    before: commits.filter(({ ts }) => ts <= secondaryTs).slice(-COMMITS_MAX),
    after: commitsAfter,
    hidden: laterCommits.length - commitsAfter.length,
  };
}

/** Picks the upstream transactions to draw: the newest missing ones in up to half the places, then torn ones, those of the drawn commits, and the newest. */
function foldTxns(
  earlier: readonly UpstreamTxn[],
  later: readonly UpstreamTxn[],
  commits: ItemsAroundSyncpoint<DownstreamCommit>,
): ItemsAroundSyncpoint<UpstreamTxn> {
  const drawnTss = new Set<Ts | null>([...commits.before, ...commits.after].map(({ ts }) => ts));
  const rankOf = ({ state, arrivals }: UpstreamTxn) =>
    2 * Number(state === 'torn') + Number(arrivals.some((at) => drawnTss.has(at)));
  const newestMissingTxns = later.filter(({ state }) => state === 'missing').slice(-TXNS_MAX / 2);
  const otherTxns = later
    .filter((txn) => !newestMissingTxns.includes(txn))
    .toSorted((a, b) => rankOf(a) - rankOf(b));
  const keptTxns = [...otherTxns, ...newestMissingTxns].slice(-TXNS_MAX);
  return {
    before: earlier.slice(-COMMITS_MAX - 1).map(withTwoRows),
    after: keptTxns.sort((a, b) => a.ts - b.ts).map(withTwoRows),
    hidden: later.length - keptTxns.length,
  };
}

/** Reduces a transaction to two rows for drawing. A torn transaction keeps one row that has arrived and one that has not. */
function withTwoRows(txn: UpstreamTxn): UpstreamTxn {
  const { arrivals } = txn;
  if (arrivals.length <= 2) return txn;
  return {
    ...txn,
    arrivals: [
      arrivals.includes(null) ? null : (arrivals[0] ?? null),
      arrivals.findLast((at) => at !== null) ?? null,
    ],
  };
}
