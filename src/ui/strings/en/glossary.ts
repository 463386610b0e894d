import type { TermId } from '../terms.ts';

/** The English definition of each glossary term. */
export const meanings: Readonly<Record<TermId, string>> = {
  raft: 'A consensus protocol. The replicas of a group elect a leader, which replicates its log to the others, so that all apply the same writes in the same order. The group is available as long as a majority of its replicas are.',
  tikv: 'A distributed key-value store. It divides its keys into Regions and replicates each Region with Raft.',
  tidb: 'A distributed SQL database. It stores its rows in TiKV and acts as the client for TiKV transactions.',
  ticdc:
    'The tool that replicates TiDB’s changes to another database, a message queue or storage. It reads them from TiKV.',
  mvcc: 'Multi-version concurrency control. A write adds a version with a timestamp instead of replacing the value, so that a read can see the data as of any recent timestamp.',
  leader:
    'The one peer of a Raft group that accepts proposals in a term. It appends them to its log and replicates them. An entry is committed once a majority has it on disk. Each term has at most one leader.',
  follower:
    'A peer that replicates the leader’s log and votes in elections. It starts an election if it hears nothing from the leader for an election timeout.',
  candidate:
    'A peer that has incremented its term and is asking the others for votes. It becomes leader if a majority votes for it, or follower if it finds a leader of the same or a newer term.',
  learner:
    'A peer that receives the log but does not count toward a majority. A new replica starts as a learner, so that it does not slow down commits while it catches up.',
  voter: 'A peer that counts toward the majority, both for commits and in elections.',
  role: 'A peer’s current Raft state: leader, follower, candidate, pre-candidate or learner.',
  term: 'Raft’s logical clock: a number that increases with each election. A message from an older term is ignored or rejected with the newer term, which tells an old leader that it has been replaced.',
  election:
    'How a Raft group chooses a leader. A peer increments its term, votes for itself and asks the others for their votes. With a majority, it becomes leader.',
  'election-timeout':
    'How long a follower waits without hearing from a leader before it starts an election. It is drawn at random from [10, 20) ticks, so that two peers rarely start at the same time.',
  vote: 'A peer votes at most once per term, and only for a candidate whose log is at least as up to date as its own. It writes the vote to disk before it responds.',
  'pre-vote':
    'A trial round before an election. A peer increments its term only if a majority would vote for it, so a peer that rejoins after a network partition does not disrupt a healthy leader.',
  quorum:
    'More than half of the voters. Any two quorums share a member, so the next leader always has every entry that a quorum has committed.',
  committed:
    'A log entry is committed when it can no longer be lost: a majority has it on disk, and it is from the leader’s own term or precedes such an entry. For a transaction: all its writes take effect, and it can no longer be rolled back. For a view’s epoch: its state is durable, and queries can read it.',
  applied:
    'The log entry has been executed on this peer’s data. Each store applies committed entries at its own pace, so replicas can be at different positions.',
  persisted:
    'Written to this peer’s disk. Anything that is not yet persisted is lost in a crash and must not be acknowledged.',
  progress:
    'What a leader tracks for each follower: the last entry known to be replicated (match), the next entry to send, and whether the follower is being probed, receiving a stream of entries, or receiving a snapshot.',
  match:
    'The index of the last entry that the leader knows a follower has on disk. The commit index is the median of the voters’ match indexes.',
  snapshot:
    'A full copy of a Region, sent to a peer when the leader no longer has the log entries that the peer needs. It replaces the peer’s data. For a read, scan or backfill: the data as of one point in time, unaffected by later writes.',
  heartbeat:
    'A periodic message in which a leader tells its followers that it is alive, along with the commit index. Regions also report to PD by heartbeat, as do stores and captures to their coordinators.',
  'joint-consensus':
    'Raft’s way to change a group’s members safely. During the change, every decision needs a majority of both the old and the new voters.',
  'transfer-leader':
    'The leader brings a chosen follower up to date, then tells it to start an election immediately. Writes are rejected during the transfer.',
  lease:
    'A period during which the holder can assume that it has not been replaced. A leader with a lease serves reads without contacting its followers. Captures and the PD leader hold their leases in etcd. A lease is only as reliable as the clocks.',
  'read-index':
    'A way to read without a lease. The leader records its commit index, confirms with a round of heartbeats that it is still the leader, and responds once it has applied the log up to that index.',
  hibernate:
    'An idle Region stops its ticks and heartbeats until something wakes it, so that large numbers of idle Regions add no overhead.',
  store:
    'A TiKV server. It holds replicas of many Regions, at most one of each, with their Raft logs and data.',
  region:
    'A contiguous range of keys, replicated by its own Raft group. Regions split and merge as data size and load change.',
  peer: 'One replica of a Region, on one store. Each peer has its own ID, so a replica that is removed and added again is a new peer.',
  epoch:
    'A Region’s two version numbers: confVer increases when its peers change, and version when its key range changes. A request with a stale epoch is rejected, and the client learns the new range. For a materialized view: the interval between two barriers.',
  split:
    'A Raft log entry divides a Region in two at a given key. Both new Regions stay on the same stores, and their epoch version increases.',
  merge:
    'A source Region is merged into an adjacent target Region. The source stops accepting writes (prepare). On each store, the target waits for the source’s peer to catch up, then absorbs its range (commit). A merge can also be canceled (rollback).',
  'prepare-merge':
    'The admin log entries of a merge. PrepareMerge stops writes to the source Region, CommitMerge makes the target absorb it, and RollbackMerge returns the source to service.',
  az: 'An availability zone (AZ) or a data center: a group of stores that can fail together. PD spreads the replicas of each Region across zones. Cross-AZ traffic is slower and costs money.',
  pd: 'Placement Driver. It tracks all stores and Regions, schedules replicas and leaders, and allocates timestamps.',
  operator:
    'A scheduling task that PD runs on one Region, in steps such as add a learner, promote it, transfer the leader, remove a peer, split or merge. Also the person who runs a cluster.',
  fsync:
    'The call that makes written data survive a crash. Entries that arrive during one fsync are batched into the next.',
  'max-ts':
    'With hybrid clocks, the largest timestamp written to a Region: a new leader moves its clock past it. For async commit, the largest read timestamp that a store has served.',
  'clock-skew':
    'How far a process’s wall clock is off, and how fast it drifts. Leases and TTLs depend on clocks; timestamps from PD do not.',
  ts: 'A 64-bit number: milliseconds in the upper 46 bits, and a counter in the lower 18. Shown here as milliseconds · counter.',
  tso: 'Timestamp oracle. The PD leader allocates timestamps that increase across the whole cluster, at most 262,144 per millisecond.',
  'tso-window':
    'The upper bound on the timestamps that PD may allocate. PD saves it in etcd before using it, and a new leader starts above it, so that timestamps never move backward.',
  'causal-ts':
    'The timestamp of a RawKV write. A later write to a key always has a larger timestamp, even if the leader changed in between. Otherwise a downstream cluster would keep the older value.',
  'causal-provider':
    'The component of a store that assigns timestamps to RawKV writes, from batches that it prefetches from PD.',
  flush:
    'A new leader discards its cached timestamps and fetches new ones before it accepts writes, because a cached one may be older than a write that the previous leader acknowledged. For a sink or a log: writing out buffered data. In streaming SQL, FLUSH forces a checkpoint.',
  hlc: 'Hybrid logical clock: physical milliseconds plus a counter. In the original design, each store had its own, advanced by the timestamps in Raft entries.',
  'region-max-ts':
    'The largest timestamp among the applied writes of a Region, kept on each store in the original design. A new leader advances its clock past it.',
  'safe-point':
    'Garbage collection may remove versions that were overwritten or deleted before this timestamp. A changefeed keeps it below its checkpoint, so that it can reread changes that it has not yet delivered.',
  rawkv:
    'TiKV’s non-transactional key-value API. With API V2, each version has a timestamp, which makes change data capture possible.',
  'memory-lock':
    'A lock in the leader’s memory, held from before a write gets its timestamp until the write is applied. The resolved ts cannot pass it, so no write appears below a published resolved ts.',
  latch:
    'An in-memory lock that serializes commands on the same keys within one store before they are proposed.',
  percolator:
    'The protocol for transactions across Regions. It locks every key (prewrite), commits the primary key, which decides the outcome, and then commits the other keys.',
  primary:
    'The key whose lock decides whether a transaction commits. A request that runs into one of the transaction’s other locks checks the transaction’s status on the primary. In a table, the primary key identifies a row.',
  'start-ts':
    'A transaction reads as of its start ts; its writes are visible from its commit ts on. Both come from PD.',
  'async-commit':
    'A transaction is acknowledged as soon as all its locks are written. Its commit ts is computed from the timestamps stored in those locks.',
  'one-pc':
    'A transaction whose keys fit in one batch for one Region commits in a single request. It does not write locks and takes only one round of Raft.',
  'pessimistic-lock':
    'A lock that a statement takes before the commit. It blocks other writers, but not reads or the resolved ts, and is usually kept only in the leader’s memory.',
  'for-update-ts':
    'The timestamp at which a pessimistic transaction locks and reads a key. If the key has a newer version, the statement is retried with a new timestamp.',
  ttl: 'Time to live: how long a value lasts. Expiry is determined by the clock of the store that serves the request.',
  cdc: 'Change data capture: a stream of every change applied to a key range, with resolved timestamps that say how far the stream is complete.',
  endpoint:
    'The worker in a store that serves CDC subscriptions. It processes all events in order, from a single queue.',
  'observe-id':
    'An ID for one continuous period during which a store observes a Region’s changes. Events that carry an older ID are dropped.',
  'incremental-scan':
    'The first step of a subscription: reading everything in the Region that is newer than the subscription’s start. New changes are sent during the scan, but no resolved ts is sent until it finishes.',
  initialized:
    'The event that marks the end of the incremental scan. Only after it can a resolved ts be sent.',
  'resolved-ts':
    'A watermark: every change up to this timestamp has been sent, and no earlier change can follow. A leader publishes it only after a quorum has confirmed its leadership.',
  'check-leader':
    'A request that asks the other stores to confirm the leader of each Region. No resolved ts is published without a quorum of confirmations.',
  'safe-ts':
    'The resolved ts of one replica. The replica has applied every commit up to this timestamp, so it can serve reads up to it without contacting the leader.',
  'stale-read':
    'A read at a timestamp in the past. Any replica whose safe ts has reached that timestamp serves it locally. Other replicas return DataIsNotReady, and the client retries on the leader.',
  'follower-read':
    'A read of the latest data from a follower. The follower asks the leader for its commit index and responds once it has applied the log up to that index.',
  capture:
    'A TiCDC process. It subscribes to changes, sorts them and writes them downstream. It registers in etcd with a lease. If the lease expires, it rejoins with a new ID.',
  owner:
    'The capture that is elected to manage the changefeeds. It assigns spans to captures and advances checkpoints.',
  changefeed:
    'A replication task. It defines which keys to replicate, from which timestamp, and to which downstream system.',
  span: 'A key range of a changefeed, replicated by one capture at a time.',
  'replication-set':
    'The owner’s record of a span: its state (Absent, Prepare, Commit, Replicating or Removing), and which capture is its primary. Two-phase scheduling ensures that two captures never write the span concurrently.',
  mounter:
    'The component of a capture that decodes a row’s bytes into columns, using the table’s schema as of just before the row’s commit ts.',
  'schema-change':
    'A statement (DDL) that changes a table’s definition, such as ADD COLUMN or TRUNCATE. The upstream commits it as a row in the DDL job table. The downstream must receive it in the same order relative to the table’s rows.',
  puller:
    'The component of a capture that subscribes to the Regions of a span and resubscribes when they split, merge or move.',
  frontier:
    'The minimum resolved ts over all keys of a span. It cannot advance while any part of the span has no subscription.',
  watermark:
    'A timestamp up to which a stream is complete. A sorter’s watermark is the lowest resolved ts of its Regions.',
  sorter:
    'The component of a capture that sorts changes by timestamp and outputs those at or below the resolved ts.',
  sink: 'The component of a capture that writes changes downstream in batches, keeping the changes to each key in order.',
  checkpoint:
    'Every change up to this timestamp has been written downstream. It never moves backward and never passes the resolved ts. For materialized views: their committed state at a barrier.',
  'checkpoint-lag':
    'How far a checkpoint or a resolved ts is behind: PD’s current time minus the timestamp’s physical time.',
  rpo: 'Recovery point objective: how much recent data would be lost if the upstream cluster failed now. With a changefeed alone, it is the checkpoint lag. If recovery rolls back to a syncpoint, it is the age of the latest syncpoint. If recovery applies a redo log, it is the age of the redo log’s resolved ts.',
  rto: 'Recovery time objective. Here: the time from a disaster until a client commits a transaction in the downstream cluster.',
  syncpoint:
    'A pair of timestamps, one upstream and one downstream, at which the two clusters contain the same data. A changefeed writes these pairs downstream, where they form the TSO map.',
  'redo-log':
    'A changefeed’s changes, written to an object store before they go downstream. After a disaster, applying it rolls the downstream cluster forward to a consistent state.',
  undo: 'A recovery method that rolls the downstream cluster back to its last syncpoint, by writing the inverse of its changes since then. It was proposed for TiCDC and never built.',
  agent:
    'In follower replication, the replica that receives the leader’s entries for its zone and relays them to the other replicas there.',
  etcd: 'A small replicated key-value store for metadata, with leases, elections and revisions. Captures and PD coordinate through it.',
  revision:
    'A number that increases with every change in etcd. The revision of an election is used to fence off earlier leaders.',
  invariant:
    'A property that must hold at all times. A check reads every event in the run and reports the first one that violates its invariant.',
  liveness:
    'The property that the system eventually makes progress. If nothing advances for a long time, the check reports what is blocking it.',
  history:
    'Each operation appears to take effect at one instant between its request and its response. The check uses only what clients observed, not the servers’ internal state.',
  fingerprint:
    'A hash of every event in a run. The same run has the same fingerprint in Node and in every browser.',
  keyframe:
    'A copy of the whole simulated state. To go back in time, Raftide restores the latest keyframe before that time and replays from there, comparing every record.',
  flashback:
    'A recovery method that rolls the downstream cluster back to a syncpoint in place. Each Region stops serving requests while it rewrites its old values as new MVCC versions. GC must not have passed that syncpoint.',
  switchover:
    'A planned move of the application to the downstream cluster. Writes stop until the changefeed has delivered them all, so nothing is lost.',
  deadlock:
    'Transactions that wait for each other’s locks in a cycle, so that none can proceed. A detector finds the cycle and fails the request that closes it.',
  tide: 'The part of the cluster diagram that shows each Region’s resolved ts as a water level. A lower level means an older resolved ts. A write is drawn hollow until the resolved ts passes it.',
  p99: 'The 99th percentile: the value that 99 of 100 measurements do not exceed. It shows the slow requests that a median hides.',
  'materialized-view':
    'The stored result of a query, which a streaming database updates incrementally with each change.',
  barrier:
    'In a changefeed: a timestamp that rows may not pass yet, such as that of a pending schema change. In materialized views: a marker that flows with the rows and ends an epoch. Once it has passed through all views of a graph, their state can be committed.',
  'partial-checkpoint':
    'A commit of some materialized views without the others. Each view has its own committed epoch, so a slow view blocks fewer other views.',
};
