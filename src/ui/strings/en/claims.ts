import type { ClaimWords } from '../../../scenario/claims/verdicts.ts';
import { formatCount } from '../format.ts';

const signed = (percent: number) => `${percent < 0 ? '−' : '+'}${Math.abs(percent)}%`;

const claims: ClaimWords = {
  maxTs: {
    claim:
      'A Region’s max ts keeps writes in order through appends, snapshots, leader transfers, splits and merges.',
    figure: () =>
      'After a leader transfer, a read returns the newer value, v2. Without the rule, it returns v1.',
    more: ({ runs, failing, failingWithout }) =>
      `Of ${runs} runs, one for each case, ${failing} fail a check, and ${failingWithout} do without the rule.`,
    simplified:
      'The default is the batched TSO that TiKV shipped, and the prototype’s clock is a setting. Raftide adds the rule R-HLC-RESOLVED.',
  },
  secondValue: {
    claim:
      'The later of two writes to a key reaches the downstream, even if the changefeed starts late or Regions split, merge and move.',
    figure: ({ linked: { keys, wrong } }) =>
      `With leader transfers, ${keys - wrong} of ${keys} keys match downstream.`,
    more: ({ runs, keys, wrong }) => `In all ${runs} test cases, ${wrong} of ${keys} keys are wrong.`,
    simplified:
      'The prototype used 400 threads with 1,000 keys each. Stores do not use TiKV’s value encoding, and the lock-free resolved ts is Raftide’s own.',
  },
  backup: {
    claim: 'A backup and a changefeed together produce a complete copy.',
    figure: ({ keys, wrong }) => `${keys - wrong} of ${keys} keys match downstream.`,
    simplified: 'The backup consists of JSON files, not SST files.',
  },
  rawLag: {
    claim: 'The downstream stays within seconds of the upstream (RPO).',
    figure: ({ cdcP99Ms, worstLagS }) =>
      `The p99 CDC latency is ${cdcP99Ms} ms, and the lag peaks at ${worstLagS} s.`,
    more: ({ productionS }) => `With production timeouts, the median lag is ${productionS} s.`,
    simplified: 'The real TiKV-CDC runs a changefeed as a single span. Its alert rules are not evaluated.',
  },
  latency: {
    claim: 'Writes are less than 10% slower.',
    figure: ({ p99Ms, p99WithoutMs }) => `The p99 is ${p99Ms} ms with CDC and ${p99WithoutMs} ms without.`,
    more: ({ manyThreads, manyPercent }) =>
      `When ${formatCount(manyThreads)} threads saturate the stores, it changes by ${signed(manyPercent)}.`,
    simplified: 'CPU costs are assumed. The real prototype’s p99 rose by 16.5%.',
  },
  throughput: {
    claim: 'Throughput falls by less than 10%.',
    figure: ({ threads, opsPerS, opsPerSWithout }) =>
      `YCSB A with ${threads} threads runs ${formatCount(opsPerS)} operations per second with CDC, and ${formatCount(opsPerSWithout)} without.`,
    more: ({ manyThreads, manyPercent }) =>
      `When ${formatCount(manyThreads)} threads saturate the stores, it changes by ${signed(manyPercent)}.`,
    simplified: 'CPU costs are assumed. A store has one apply worker, where TiKV has a pool.',
  },

  watermark: {
    claim: 'A watermark merges the streams of all Regions into whole transactions.',
    figure: ({ sum, sumWithout }) =>
      `Without the watermark, the total balance is ${sumWithout} instead of ${sum}.`,
    more: ({ rows, disordered, sum }) =>
      `With it, the total is ${sum}, and ${disordered} of ${rows} rows are out of order.`,
    simplified: 'Transactions come from workloads and scripts, not from SQL.',
  },
  commitOrder: {
    claim: 'The downstream receives transactions in commit order.',
    figure: ({ expected, replaySum }) =>
      `Not during the replay after a crash: the total balance is ${formatCount(replaySum)}, off by ${Math.abs(expected - replaySum)}.`,
    more: ({ finalSum }) => `After the replay, it is ${formatCount(finalSum)}.`,
    simplified: 'Each table has its own connections.',
  },
  duplicates: {
    claim: 'Duplicates can be removed.',
    figure: ({ repeated }) => `After a crash, the consumer discards ${repeated} duplicates.`,
    more: ({ rows, equal }) => `In the end, ${equal} of its ${rows} rows are correct.`,
    simplified: 'The queue is a single broker that receives Canal-JSON or Open Protocol.',
  },
  sinks: {
    claim: 'Decoded rows reach a message queue, object storage and MySQL.',
    figure: ({ targets, rowsEach }) =>
      `Each of the ${targets} downstream systems receives ${formatCount(rowsEach)} rows.`,
    more: ({ targets, equal }) => `${equal} of ${targets} then match the upstream.`,
    simplified: 'Each downstream system is a single server. A key such as t1_r42 represents a row.',
  },
  moves: {
    claim: 'The owner moves tables to a node that joins.',
    figure: ({ lagS }) => `While the tables move, the lag peaks at ${lagS} s.`,
    more: ({ tables, captures, most }) =>
      `${captures} captures then share ${tables} tables, at most ${most} each.`,
    simplified: 'As in TiCDC, load is measured by table count, so a busy table is not moved.',
  },
  failover: {
    claim: 'A failed node’s tables are reassigned, and etcd elects a new owner.',
    figure: ({ workerLagS, ownerLagS }) =>
      `The lag peaks at ${workerLagS} s after a worker fails, and at ${ownerLagS} s after the owner does.`,
    more: ({ leaseS, lacking }) => `The lease is ${leaseS} s, and ${lacking} rows are missing in the end.`,
    simplified: 'A production lease lasts 10 s, and a worker’s tables wait 5 s more.',
  },

  tsoMap: {
    claim: 'A TSO map records the points in time at which the downstream matches the upstream.',
    figure: ({ primaryMs, secondaryMs }) =>
      `The downstream at ts ${formatCount(secondaryMs)} has the same data as the upstream at ${formatCount(primaryMs)}.`,
    more: ({ syncpoints, unequal }) =>
      `In a longer run, the clusters differ at ${unequal} of ${syncpoints} syncpoints.`,
    simplified: 'The map is TiCDC’s syncpoint table.',
  },
  rollBack: {
    claim: 'After a disaster, a command rolls back to the latest such point.',
    figure: ({ sumBefore, sum, lostTxns }) =>
      `The total balance goes from ${sumBefore} back to ${sum}, and ${lostTxns} transfers are lost.`,
    simplified: 'The command cannot roll back past a schema change.',
  },
  undoSql: {
    claim: 'The undo tool has its own puller, which turns the downstream’s changes into undo SQL.',
    figure: ({ commits }) => `The tool prepares the inverse of ${commits} commits.`,
    more: ({ rows }) => `Together they restore ${rows} rows.`,
    simplified:
      'The tool has no mounter, and writes rows instead of running the SQL. Two spans represent two tables.',
  },
  rpo: {
    claim: 'Undo can replace a redo log (RPO).',
    figure: ({ undoS, redoS }) =>
      `Undo puts more data at risk: a median of ${undoS} s, compared with ${redoS} s.`,
    simplified: 'Syncpoints are written every 2 s. TiCDC’s minimum is 30 s.',
  },
  rto: {
    claim: 'Service is restored quickly (RTO).',
    figure: ({ rtoS, waitS }) =>
      `Service is restored ${rtoS} s after the disaster, of which ${waitS} s is the wait for the command.`,
    simplified:
      'The design does not state an RTO goal. A real undo takes longer with more data; this run has only ten accounts.',
  },

  slowView: {
    claim: 'With a committed epoch for each table, a slow view does not block the others.',
    figure: ({ partialS, globalS }) =>
      `The other views are at most ${partialS} s stale, compared with ${globalS} s with a global checkpoint.`,
    simplified: 'All databases share one barrier timer. Storage is JSON, with no compactor or cache.',
  },
  barrierStream: {
    claim: 'A long-lived stream collects barriers faster than unary calls.',
    figure: ({ streamS, unaryS }) =>
      `Over slow links, data is at most ${streamS} s stale, compared with ${unaryS} s.`,
    simplified: 'A view is one actor.',
  },
  viewLog: {
    claim: 'A view can fall behind its upstream view, and read that view’s log.',
    figure: ({ upstreamS, slowS, logKb }) =>
      `The slow view is ${slowS} s stale and its upstream view ${upstreamS} s, which retains ${logKb} kB of log.`,
    simplified: 'The log has only committed changes. The proposal also forwards uncommitted ones.',
  },
  policies: {
    claim: 'A policy gives each query consistent epochs, so the total balance is 1,000.',
    figure: ({ mixedSum }) => `Under the policy “latest”, a join returns ${mixedSum}.`,
    more: ({ each }) => [
      ['policy', 'age of a fast view', 'its join with a slow one'],
      ...each.map(({ policy, ageS, joinS, sum }) => [policy, `${ageS} s`, `${sum} after ${joinS} s`]),
    ],
    simplified: 'The policies are settings of Raftide, not of RisingWave.',
  },
  unconnected: {
    claim: 'A failure does not restart unrelated views.',
    figure: ({ views, restarted }) => `${restarted} of ${views} views restart.`,
    simplified: 'When a node fails, each of its views moves as a single unit.',
  },
  connected: {
    claim: 'Upstream views keep running while a downstream one recovers.',
    figure: ({ upstreamS, globalS }) =>
      `The upstream views are ${upstreamS} s stale, compared with ${globalS} s with a global checkpoint.`,
    more: ({ views, restarted, restartedGlobally }) =>
      `${restarted} of ${views} views restart, instead of ${restartedGlobally}.`,
    simplified: 'Views downstream of a failed one wait. The proposal restarts them.',
  },

  traffic: {
    claim: 'One MsgBroadcast to an agent in each remote zone reduces cross-AZ traffic.',
    figure: ({ savedPercent }) =>
      `With two replicas in each zone, cross-AZ traffic per write drops by ${savedPercent}%.`,
    simplified: 'A TiFlash learner is an ordinary learner on a dedicated store.',
  },
  ownLog: {
    claim: 'The agent builds the MsgAppends for its zone from its own log, and writes are no slower.',
    figure: ({ writeMs, writeWithoutMs, lagMs, lagWithoutMs }) =>
      `The p99 write latency is ${writeMs} ms with agents and ${writeWithoutMs} ms without. Replicas lag by ${lagMs} ms instead of ${lagWithoutMs} ms.`,
    simplified: 'The mode “broadcast” adds a term. The RFC’s own message is the mode “ranges”.',
  },
  deadAgent: {
    claim: 'The leader still tracks every follower, so a failed agent does not block writes.',
    figure: ({ medianMs, medianBeforeMs }) =>
      `While the agent is down, the median write takes ${medianMs} ms, compared with ${medianBeforeMs} ms before.`,
    more: ({ writes, failed }) => `In the whole run, ${failed} of ${formatCount(writes)} writes fail.`,
    simplified: 'The leader’s fallback is Raftide’s own.',
  },
  zones: {
    claim: 'Each peer knows which zone each store is in, even after a change.',
    figure: ({ movedKb }) => `After a replica moves, a write sends ${movedKb} kB between zones.`,
    more: ({ beforeKb, mislabelledKb }) =>
      `It sent ${beforeKb} kB at the start, and sends ${mislabelledKb} kB once a store has a wrong label.`,
    simplified: 'By default the peers of a store share one zone map.',
  },
  diskRead: {
    claim: 'From the review: an agent can fetch old entries without delaying writes.',
    figure: ({ p99Ms, p99BeforeMs }) =>
      `In the second when the agent reads from disk, the p99 write latency is ${p99Ms} ms, compared with ${p99BeforeMs} ms before.`,
    simplified: 'This needs the mode “forward”. A read takes a fixed time.',
  },
};

/** English strings for the table that ends each design's lessons. It is loaded on demand, and the manual's tables have the same words. */
export const claimsEn = {
  intro: 'The claims are paraphrased, and the measurements come from Raftide runs.',
  heads: { claim: 'Claim', figure: 'Measured', verdict: 'Holds?', simplified: 'Simplified' },
  verdicts: { holds: 'Yes', partly: 'Partly', fails: 'No', unknown: 'The model cannot tell' },
  show: 'Show me',
  claims,
};

export type ClaimStrings = typeof claimsEn;
