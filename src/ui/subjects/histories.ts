import { ascending, group, groups } from 'd3-array';
import type { Frame, UndoRow } from '../../model/frame.ts';
import { isSyncpointKey } from '../../model/record-key.ts';
import type { UndoMode } from '../../model/recovery.ts';
import type { RecoveryReport } from '../../model/report.ts';
import { balanceOf } from '../../model/short-sql.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { EventOf, TraceEvent, TraceRecord } from '../../model/trace.ts';
import { composeTs, physicalMs, TS_MAX, TS_ZERO, type Ts } from '../../model/ts.ts';
import type { ToolError } from '../../model/words/tools.ts';
import { firstTrue } from '../base/first-true.ts';

export interface HistoriesSubject {
  readonly is: 'histories';
  /** Between two syncpoints. */
  readonly intervalUs: number;
  /** Without one, commits have their number of rows instead of a sum. */
  readonly bank: { readonly accounts: number; readonly sum: number } | null;
}

export interface UpstreamTxn {
  readonly ts: Ts;
  readonly state: 'whole' | 'torn' | 'missing';
  /** For at most two of its rows, the downstream commit that brought it; null if none has. */
  readonly arrivals: readonly (Ts | null)[];
}

export interface DownstreamCommit {
  readonly ts: Ts;
  readonly rows: number;
  /** Null until all accounts are known. */
  readonly sum: number | null;
  readonly isUndone: boolean;
}

/** What is drawn of a longer list, and how many are left out. */
export interface Folded<T> {
  readonly before: readonly T[];
  readonly after: readonly T[];
  readonly hidden: number;
}

/** Upstream's transactions and downstream's commits, on both sides of the newest syncpoint. */
export interface Histories {
  /** The last rows of the TSO map. */
  readonly pairs: readonly Pair[];
  /** The next syncpoint, once upstream has passed it. */
  readonly dueTs: Ts | null;
  readonly txns: Folded<UpstreamTxn>;
  readonly commits: Folded<DownstreamCommit>;
  readonly counts: Readonly<Record<UpstreamTxn['state'], number>>;
  /** Rows that are on one side of the syncpoint upstream, and on the other downstream. */
  readonly crossing: number;
  readonly sum: number | null;
  readonly rightSum: number | null;
  readonly isLost: boolean;
  readonly way: UndoMode | 'flashback' | 'redo' | null;
  readonly undo: UndoRow | null;
  readonly refusal: ToolError | null;
}

type Pair = Pick<EventOf<'syncpoint.written'>, 'primaryTs' | 'secondaryTs'>;
type Row = EventOf<'txn.commit-proposed'>;

const TXNS_MAX = 24;
const COMMITS_MAX = 4;
const NO_PAIR: Pair = { primaryTs: TS_ZERO, secondaryTs: TS_ZERO };

export function historiesAt(
  { intervalUs, bank }: HistoriesSubject,
  frame: Frame,
  records: readonly TraceRecord[],
): Histories {
  const events = records.flatMap(({ at, event }) => (at <= frame.at ? event : []));
  const { undo, recovery } = frame;
  const isLost = recovery !== null && recovery.way !== 'switchover';
  const tool = toolOf(events, undo);
  const pairs = pairsOf(events, tool.backTo);
  const pair = pairs.at(-1) ?? NO_PAIR;
  const rows = events
    .filter((event) => event.kind === 'txn.commit-proposed')
    .filter(({ key }) => !isSyncpointKey(key));
  const downstream = rows.filter(({ cluster }) => cluster === 'recovery');
  const txns = txnsOf(
    rows,
    downstream.filter(({ sourceTs }) => sourceTs !== TS_ZERO),
  );
  const undoneFrom = tool.isBack ? pair.secondaryTs + 1 : undoneFromIn(undo);
  const commits = commitsOf(downstream, bank?.accounts).map((commit) => ({
    ...commit,
    isUndone: commit.ts >= undoneFrom,
  }));

  const later = txns
    .filter(({ ts }) => ts > pair.primaryTs)
    .map((txn): UpstreamTxn => (tool.isBack ? { ...txn, state: 'missing' } : txn));
  const dueTs = composeTs(physicalMs(pair.primaryTs) + Math.floor(intervalUs / US_PER_MS), 0);
  const shown = foldCommits(commits, pair, undo);
  return {
    pairs: pairs.slice(-2),
    dueTs: !isLost && later.some(({ ts }) => ts > dueTs) ? dueTs : null,
    txns: foldTxns(
      txns.filter(({ ts }) => ts <= pair.primaryTs),
      later,
      shown,
    ),
    commits: shown,
    counts: countsOf(later, isLost && (tool.way === null || recovery.equal !== null) ? recovery : null),
    crossing: txns.flatMap(({ ts, arrivals }) => arrivals.filter((at) => crosses(ts, at, pair))).length,
    sum: commits.findLast(({ isUndone }) => !isUndone)?.sum ?? null,
    rightSum: bank?.sum ?? null,
    isLost,
    way: tool.way,
    undo,
    refusal: tool.refusal,
  };
}

export function crosses(ts: Ts, arrival: Ts | null, { primaryTs, secondaryTs }: Pair = NO_PAIR): boolean {
  return arrival !== null && ts <= primaryTs !== arrival <= secondaryTs;
}

function toolOf(events: readonly TraceEvent[], undo: UndoRow | null) {
  const last = events.findLast(({ kind }) => kind.startsWith('recovery.'));
  const began = events.findLast((event) => event.kind === 'recovery.began');
  const ways = {
    undo: undo?.mode ?? 'collapse',
    flashback: 'flashback',
    redo: 'redo',
    switchover: null,
  } as const;
  const way = began === undefined ? null : ways[began.way];
  const backTo = began === undefined || way === null || way === 'redo' ? TS_MAX : began.claimedTs;
  return {
    way,
    backTo,
    isBack:
      backTo !== TS_MAX && events.findLast(({ kind }) => /began|ended/.test(kind))?.kind === 'recovery.ended',
    refusal: last?.kind === 'recovery.refused' || last?.kind === 'recovery.failed' ? last.reason : null,
  };
}

/** A pair that is written again replaces the first. */
function pairsOf(events: readonly TraceEvent[], upTo: Ts): Pair[] {
  const written = events
    .filter((event) => event.kind === 'syncpoint.written')
    .filter(({ primaryTs }) => primaryTs <= upTo);
  return [
    ...new Map(written.map(({ primaryTs, secondaryTs }) => [primaryTs, { primaryTs, secondaryTs }])).values(),
  ];
}

function undoneFromIn(undo: UndoRow | null): number {
  return (
    (undo?.mode === 'reverse' ? undo.inverses.findLast(({ state }) => state === 'done')?.ts : undefined) ??
    Infinity
  );
}

/** In commit order, each row once: a commit may be proposed again. */
function byCommit(rows: readonly Row[]): [Ts, Row[]][] {
  return groups(rows, ({ ts }) => ts)
    .map(([ts, own]): [Ts, Row[]] => [
      ts,
      [...new Map(own.map((row) => [row.key, row])).values()].sort((a, b) => ascending(a.key, b.key)),
    ])
    .sort(([a], [b]) => a - b);
}

/** A row has arrived with the first commit of its key that is at least as new. The sink skips a version that a later one replaces. */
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
        state: firstTrue(
          { whole: !arrivals.includes(null), torn: arrivals.some((at) => at !== null) },
          'missing',
        ),
      };
    },
  );
}

/** Only those that copy upstream: a tool's and the application's own are no part of this history. */
function commitsOf(rows: readonly Row[], accounts: number | undefined) {
  const balances = new Map<string, number>();
  let sum = 0;
  return byCommit(rows.filter(({ sourceTs }) => sourceTs !== TS_ZERO)).map(([ts, own]) => {
    for (const { key, value } of own) {
      const balance = balanceOf(value);
      if (balance === null) continue;
      sum += balance - (balances.get(key) ?? 0);
      balances.set(key, balance);
    }
    return { ts, rows: own.length, sum: balances.size === accounts ? sum : null };
  });
}

/** The report knows which transactions were acknowledged. While a tool writes, its last sample is outdated. */
function countsOf(txns: readonly UpstreamTxn[], report: RecoveryReport | null): Histories['counts'] {
  const count = (wanted: UpstreamTxn['state']) => txns.filter(({ state }) => state === wanted).length;
  return {
    whole: count('whole'),
    torn: report?.tornTxns ?? count('torn'),
    missing: report?.lostTxns ?? count('missing'),
  };
}

/** The newest, or those that undo is taking back. */
function foldCommits(
  commits: readonly DownstreamCommit[],
  { secondaryTs }: Pair,
  undo: UndoRow | null,
): Folded<DownstreamCommit> {
  const later = commits.filter(({ ts }) => ts > secondaryTs);
  const inverted =
    undo?.mode === 'reverse' ? later.filter(({ ts }) => undo.inverses.some((each) => each.ts === ts)) : [];
  const after = (inverted.length > 0 ? inverted : later).slice(-COMMITS_MAX);
  return {
    before: commits.filter(({ ts }) => ts <= secondaryTs).slice(-COMMITS_MAX),
    after,
    hidden: later.length - after.length,
  };
}

/** Torn transactions are kept first, then those of the commits that are drawn, then the newest. */
function foldTxns(
  earlier: readonly UpstreamTxn[],
  later: readonly UpstreamTxn[],
  commits: Folded<DownstreamCommit>,
): Folded<UpstreamTxn> {
  const drawn = new Set<Ts | null>([...commits.before, ...commits.after].map(({ ts }) => ts));
  const rankOf = ({ state, arrivals }: UpstreamTxn) =>
    2 * Number(state === 'torn') + Number(arrivals.some((at) => drawn.has(at)));
  const kept = later.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(-TXNS_MAX);
  return {
    before: earlier.slice(-COMMITS_MAX - 1).map(withTwoRows),
    after: kept.sort((a, b) => a.ts - b.ts).map(withTwoRows),
    hidden: later.length - kept.length,
  };
}

/** Of a larger one that is torn, a row that is there and one that is not. */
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
