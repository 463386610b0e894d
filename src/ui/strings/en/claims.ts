import type { ClaimWords } from '../../../scenario/claims/verdicts.ts';

const signed = (percent: number) => `${percent < 0 ? '−' : '+'}${Math.abs(percent)}%`;

const claims: ClaimWords = {
  maxTs: {
    claim:
      'A Region’s max ts keeps writes in order through appends, snapshots, leader transfers, splits and merges.',
    figure: ({ runs, failing, failingWithout }) =>
      `${failing} of ${runs} runs fail a check, compared with ${failingWithout} when the safety rule is disabled.`,
    simplified:
      'The default is the batched TSO that TiKV shipped, and the prototype’s clock is a setting. Raftide adds the rule R-HLC-RESOLVED.',
  },
  secondValue: {
    claim:
      'The later of two writes to a key reaches the downstream, even if the changefeed starts late or Regions split, merge and move.',
    figure: ({ runs, keys, wrong }) => `${wrong} of ${keys} keys are wrong in the ${runs} test cases.`,
    simplified:
      'The prototype used 400 threads with 1,000 keys each. Stores do not use TiKV’s value encoding, and the lock-free resolved ts is Raftide’s own.',
  },
  backup: {
    claim: 'A backup and a changefeed together produce a complete copy.',
    figure: ({ keys, wrong }) => `${wrong} of ${keys} keys are wrong.`,
    simplified: 'The backup consists of JSON files, not SST files.',
  },
  rawLag: {
    claim: 'The downstream stays within seconds of the upstream (RPO).',
    figure: ({ lagS, productionS }) =>
      `The median lag is ${lagS} s, or ${productionS} s with production timeouts.`,
    simplified: 'The real TiKV-CDC runs a changefeed as a single span. Its alert rules are not evaluated.',
  },
  latency: {
    claim: 'Writes are less than 10% slower.',
    figure: ({ medianMs, medianWithoutMs, threads, percent, manyThreads, manyPercent }) =>
      `The median is ${medianMs} ms with CDC and ${medianWithoutMs} ms without. p99: ${signed(percent)} with ${threads} threads, ${signed(manyPercent)} with ${manyThreads}.`,
    simplified: 'CPU costs are assumed. The real prototype’s p99 rose by 16.5%.',
  },
  throughput: {
    claim: 'Throughput falls by less than 10%.',
    figure: ({ threads, percent, manyThreads, manyPercent }) =>
      `YCSB A: ${signed(percent)} with ${threads} threads, ${signed(manyPercent)} with ${manyThreads}, which saturate the stores.`,
    simplified: 'CPU costs are assumed. A store has one apply worker, where TiKV has a pool.',
  },

  watermark: {
    claim: 'A watermark merges the streams of all Regions into whole transactions.',
    figure: ({ rows, disordered, sum, sumWithout }) =>
      `${disordered} of ${rows} rows are out of order. The total balance is ${sum} with the watermark and ${sumWithout} without.`,
    simplified: 'Transactions come from workloads and scripts, not from SQL.',
  },
  commitOrder: {
    claim: 'The downstream receives transactions in commit order.',
    figure: ({ expected, replaySum, finalSum }) =>
      `Not during the replay after a crash: the total should be ${expected}, but is ${replaySum} during the replay and ${finalSum} afterward.`,
    simplified: 'Each table has its own connections.',
  },
  duplicates: {
    claim: 'Duplicates can be removed.',
    figure: ({ repeated, rows, equal }) =>
      `After a crash, a consumer discards ${repeated} duplicates, and ${equal} of ${rows} rows are correct.`,
    simplified: 'The queue is a single broker that receives Canal-JSON or Open Protocol.',
  },
  sinks: {
    claim: 'Decoded rows reach a message queue, object storage and MySQL.',
    figure: ({ targets, equal }) =>
      `${equal} of ${targets} downstream systems match the upstream at the end.`,
    simplified: 'Each downstream system is a single server. A key such as t1_r42 represents a row.',
  },
  moves: {
    claim: 'The owner moves tables to a node that joins.',
    figure: ({ tables, captures, most, lagS }) =>
      `${captures} captures share ${tables} tables, at most ${most} each. The lag peaks at ${lagS} s.`,
    simplified: 'As in TiCDC, load is measured by table count, so a busy table is not moved.',
  },
  failover: {
    claim: 'A failed node’s tables are reassigned, and etcd elects a new owner.',
    figure: ({ leaseS, workerLagS, ownerLagS, lacking }) =>
      `With a lease of ${leaseS} s, the lag peaks at ${workerLagS} s and ${ownerLagS} s. ${lacking} rows are missing.`,
    simplified: 'A production lease lasts 10 s, and a worker’s tables wait 5 s more.',
  },

  tsoMap: {
    claim: 'A TSO map records the points in time at which the downstream matches the upstream.',
    figure: ({ syncpoints, unequal }) => `The clusters differ at ${unequal} of ${syncpoints} syncpoints.`,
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
    figure: ({ commits, rows }) => `The tool undoes ${commits} commits containing ${rows} rows.`,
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
    figure: ({ rtoS, undoS }) =>
      `A client commits ${undoS} s after the command, and ${rtoS} s after the disaster.`,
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
      `The two views are up to ${slowS} s and ${upstreamS} s stale. The log grows to ${logKb} kB.`,
    simplified: 'The log has only committed changes. The proposal also forwards uncommitted ones.',
  },
  policies: {
    claim: 'A policy gives each query consistent epochs, so the total balance is 1,000.',
    figure: ({ each }) => [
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
    figure: ({ views, restarted, restartedGlobally }) =>
      `${restarted} of ${views} views restart, compared with ${restartedGlobally} with a global checkpoint.`,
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
      `A write takes ${writeMs} ms, compared with ${writeWithoutMs} ms. Replicas lag by ${lagMs} ms, compared with ${lagWithoutMs} ms.`,
    simplified: 'The mode “broadcast” adds a term. The RFC’s own message is the mode “ranges”.',
  },
  deadAgent: {
    claim: 'The leader still tracks every follower, so a failed agent does not block writes.',
    figure: ({ writes, failed, slowestMs }) =>
      `${failed} of ${writes} writes fail. The slowest takes ${slowestMs} ms.`,
    simplified: 'The leader’s fallback is Raftide’s own.',
  },
  zones: {
    claim: 'Each peer knows which zone each store is in, even after a change.',
    figure: ({ beforeKb, movedKb, mislabelledKb }) =>
      `A write sends ${beforeKb} kB between zones, ${movedKb} kB after a replica moves, and ${mislabelledKb} kB with a wrong label.`,
    simplified: 'By default the peers of a store share one zone map.',
  },
  diskRead: {
    claim: 'From the review: an agent can fetch old entries without delaying writes.',
    figure: ({ slowestMs, slowestBeforeMs }) =>
      `While the agent reads from disk, the slowest write takes ${slowestMs} ms, compared with ${slowestBeforeMs} ms.`,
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
