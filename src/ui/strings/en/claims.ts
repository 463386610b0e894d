import type { ClaimWords } from '../../../scenario/claims/verdicts.ts';

const signed = (percent: number) => `${percent < 0 ? '−' : '+'}${Math.abs(percent)} %`;

const claims: ClaimWords = {
  maxTs: {
    claim:
      'A Region’s max ts keeps writes in order through appends, snapshots, leader transfers, splits and merges.',
    figure: ({ runs, failing, failingWithout }) =>
      `${failing} of ${runs} runs violate a check, and ${failingWithout} without their rule.`,
    simplified:
      'The default is the batched TSO that TiKV shipped, and the prototype’s clock is a setting. Raftide adds the rule R-HLC-RESOLVED.',
  },
  secondValue: {
    claim:
      'Of two writes to a key, the second arrives, also if the changefeed starts late or Regions split, merge and move.',
    figure: ({ runs, keys, wrong }) => `${wrong} of ${keys} keys are wrong in the ${runs} test cases.`,
    simplified:
      'The prototype had 400 threads of 1,000 keys. A store lacks TiKV’s value encoding, and the lock-free resolved ts is Raftide’s own.',
  },
  backup: {
    claim: 'A backup and a changefeed together make a whole copy.',
    figure: ({ keys, wrong }) => `${wrong} of ${keys} keys are wrong.`,
    simplified: 'The backup has JSON files, not SST files.',
  },
  rawLag: {
    claim: 'The copy stays seconds behind (RPO).',
    figure: ({ lagS, productionS }) =>
      `The median lag is ${lagS} s, and ${productionS} s on production timers.`,
    simplified: 'TiKV-CDC makes only one span of a changefeed. Its alert rules are not evaluated.',
  },
  latency: {
    claim: 'Writes are less than 10 % slower.',
    figure: ({ medianMs, medianWithoutMs, threads, percent, manyThreads, manyPercent }) =>
      `The median is ${medianMs} ms, and ${medianWithoutMs} ms without CDC. p99: ${signed(percent)} with ${threads} threads, ${signed(manyPercent)} with ${manyThreads}.`,
    simplified: 'The CPU times are assumed. The real prototype’s p99 rose by 16.5 %.',
  },
  throughput: {
    claim: 'Throughput falls by less than 10 %.',
    figure: ({ threads, percent, manyThreads, manyPercent }) =>
      `YCSB A: ${signed(percent)} with ${threads} threads, ${signed(manyPercent)} with ${manyThreads}, which saturate the stores.`,
    simplified: 'The CPU times are assumed. A store has one apply worker, where TiKV has a pool.',
  },

  watermark: {
    claim: 'A watermark merges the streams of all Regions into whole transactions.',
    figure: ({ rows, disordered, sum, sumWithout }) =>
      `${disordered} of ${rows} rows are out of order. The bank’s sum is ${sum}, and ${sumWithout} without the watermark.`,
    simplified: 'Transactions come from workloads and scripts, not from SQL.',
  },
  commitOrder: {
    claim: 'The target gets transactions in commit order.',
    figure: ({ expected, replaySum, finalSum }) =>
      `Not while a crash is replayed: the sum of ${expected} is then ${replaySum}, and afterwards ${finalSum}.`,
    simplified: 'Each table has its own connections.',
  },
  duplicates: {
    claim: 'Duplicates can be removed.',
    figure: ({ repeated, rows, equal }) =>
      `A consumer drops ${repeated} after a crash, and has ${equal} of ${rows} rows right.`,
    simplified: 'The queue is one broker, and gets Canal-JSON or Open Protocol.',
  },
  sinks: {
    claim: 'Decoded rows reach a message queue, object storage and MySQL.',
    figure: ({ targets, equal }) => `${equal} of ${targets} targets end equal to upstream.`,
    simplified: 'Each target is one server. A key such as t1_r42 stands for a record.',
  },
  moves: {
    claim: 'The owner moves tables to a node that joins.',
    figure: ({ tables, captures, most, lagS }) =>
      `${captures} captures share ${tables} tables, at most ${most} each. The lag peaks at ${lagS} s.`,
    simplified: 'Load is the number of tables, as in TiCDC, so a busy one is not moved.',
  },
  failover: {
    claim: 'A dead node’s tables are reassigned, and etcd elects a new owner.',
    figure: ({ leaseS, workerLagS, ownerLagS, lacking }) =>
      `With a lease of ${leaseS} s, the lag peaks at ${workerLagS} s and ${ownerLagS} s. ${lacking} rows are missing.`,
    simplified: 'A production lease lasts 10 s, and a worker’s tables wait 5 s more.',
  },

  tsoMap: {
    claim: 'A TSO map records moments at which downstream equals upstream.',
    figure: ({ syncpoints, unequal }) => `The clusters differ at ${unequal} of ${syncpoints} syncpoints.`,
    simplified: 'The map is TiCDC’s table of syncpoints.',
  },
  rollBack: {
    claim: 'After a disaster, a command rolls back to the newest such moment.',
    figure: ({ sumBefore, sum, lostTxns }) =>
      `The bank’s sum goes from ${sumBefore} back to ${sum}, and ${lostTxns} transfers are lost.`,
    simplified: 'It refuses to cross a schema change.',
  },
  undoSql: {
    claim: 'Its own puller turns downstream’s changes into undo SQL.',
    figure: ({ commits, rows }) => `It undoes ${commits} commits with ${rows} rows.`,
    simplified:
      'It has no mounter, and writes rows instead of running the SQL. Two spans stand for two tables.',
  },
  rpo: {
    claim: 'Undo can take the place of a redo log (RPO).',
    figure: ({ undoS, redoS }) => `It risks more: a median of ${undoS} s of data, against ${redoS} s.`,
    simplified: 'Syncpoints come every 2 s. TiCDC allows no less than 30 s.',
  },
  rto: {
    claim: 'Service returns soon (RTO).',
    figure: ({ rtoS, undoS }) =>
      `A client commits ${undoS} s after the command, and ${rtoS} s after the disaster.`,
    simplified:
      'The design sets no goal to judge by. A real undo takes longer with more data, and this one has ten accounts.',
  },

  slowView: {
    claim: 'With a committed epoch for each table, a slow view does not hold back the others.',
    figure: ({ partialS, globalS }) =>
      `Their data is at most ${partialS} s old, and ${globalS} s with a global checkpoint.`,
    simplified: 'All databases share one barrier timer. Storage is JSON, with no compactor or cache.',
  },
  barrierStream: {
    claim: 'A lasting stream collects barriers sooner than calls do.',
    figure: ({ streamS, unaryS }) =>
      `Over slow links, data is at most ${streamS} s old, against ${unaryS} s.`,
    simplified: 'A view is one actor.',
  },
  viewLog: {
    claim: 'A view can fall behind its upstream view, and read that view’s log.',
    figure: ({ upstreamS, slowS, logKb }) =>
      `They are up to ${slowS} s and ${upstreamS} s old. The log grows to ${logKb} kB.`,
    simplified: 'The log has only committed changes. The proposal also forwards uncommitted ones.',
  },
  policies: {
    claim: 'A policy gives each query consistent epochs, so a sum of the bank is 1000.',
    figure: ({ each }) => [
      ['policy', 'age of a fast view', 'its join with a slow one'],
      ...each.map(({ policy, ageS, joinS, sum }) => [policy, `${ageS} s`, `${sum} after ${joinS} s`]),
    ],
    simplified: 'The policies are settings of Raftide, not of RisingWave.',
  },
  unconnected: {
    claim: 'A failure restarts no view that is not connected to it.',
    figure: ({ views, restarted }) => `${restarted} of ${views} views restart.`,
    simplified: 'A view leaves a lost node whole.',
  },
  connected: {
    claim: 'Upstream views go on while a downstream one recovers.',
    figure: ({ views, restarted, restartedGlobally }) =>
      `${restarted} of ${views} views restart, and ${restartedGlobally} with a global checkpoint.`,
    simplified: 'Views downstream of a failed one wait. The proposal restarts them.',
  },

  traffic: {
    claim: 'One MsgBroadcast to an agent in each other zone cuts the traffic between zones.',
    figure: ({ savedPercent }) => `With two replicas in each zone, a write sends ${savedPercent} % less.`,
    simplified: 'A TiFlash learner is an ordinary learner on a store of its own.',
  },
  ownLog: {
    claim: 'The agent builds its neighbours’ MsgAppends from its own log, and writes are no slower.',
    figure: ({ writeMs, writeWithoutMs, lagMs, lagWithoutMs }) =>
      `A write takes ${writeMs} ms, against ${writeWithoutMs} ms. Replicas lag by ${lagMs} ms, against ${lagWithoutMs} ms.`,
    simplified: 'The mode “broadcast” adds a term. The RFC’s own message is the mode “ranges”.',
  },
  deadAgent: {
    claim: 'The leader still tracks every follower, so a dead agent stops no write.',
    figure: ({ writes, failed, slowestMs }) =>
      `${failed} of ${writes} writes fail. The slowest takes ${slowestMs} ms.`,
    simplified: 'The leader’s fallback is Raftide’s own.',
  },
  zones: {
    claim: 'Each peer knows the stores’ zones, also after a change.',
    figure: ({ beforeKb, movedKb, mislabelledKb }) =>
      `A write sends ${beforeKb} kB between zones, ${movedKb} kB after a replica moves, and ${mislabelledKb} kB under a wrong label.`,
    simplified: 'By default the peers of a store share one table of zones.',
  },
  diskRead: {
    claim: 'From the review: an agent can fetch old entries without delaying writes.',
    figure: ({ slowestMs, slowestBeforeMs }) =>
      `While it reads from disk, the slowest write takes ${slowestMs} ms, against ${slowestBeforeMs} ms.`,
    simplified: 'This needs the mode “forward”. A read takes a fixed time.',
  },
};

/** English strings for the table that ends each design's lessons. It is loaded on demand, and the manual's tables have the same words. */
export const claimsEn = {
  intro: 'The claims are in our words, and the figures come from Raftide’s runs.',
  heads: { claim: 'Claim', figure: 'Measured', verdict: 'Holds?', simplified: 'Simplified' },
  verdicts: { holds: 'Yes', partly: 'Partly', fails: 'No', unknown: 'The model cannot tell' },
  show: 'Show me',
  claims,
};

export type ClaimStrings = typeof claimsEn;
