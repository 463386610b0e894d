/** English notes on which parts of the real systems are modelled, simplified or left out. The help dialog (`?`) links to them. */
export const fidelityNotes = {
  modelled: {
    releases: [
      'Releases',
      'TiKV and PD 8.5, the classic architecture of TiCDC 8.5, and TiKV-CDC for raw keys. Newer features are not modeled: the new architecture of TiCDC with its write leases, GC barriers, PD microservices, and partitioned raft-kv.',
    ],
    raft: [
      'Raft, one group per Region',
      'Elections with pre-vote and check-quorum, replication with progress tracking and flow control, snapshots, and leader transfer. A peer responds only after it has written to disk.',
    ],
    regions: [
      'Regions',
      'Epoch checks at propose and at apply time, splits, merges with prepare, commit and rollback, PD heartbeats and operators, and clients with stale Region caches.',
    ],
    replicaChanges: [
      'Replica changes',
      'Adding, removing and moving a replica: add a learner, enter joint consensus, then leave it. A leader transfers leadership before it is removed. Idle Regions hibernate in scenarios that enable this.',
    ],
    followerReplication: [
      'Follower replication',
      'A proposal that TiKV never shipped, disabled unless you or a scenario enable it. The leader sends one copy of the log to each zone, where an agent relays it. Snapshots come from the leader, the agent or the nearest peer. Learners on dedicated stores represent TiFlash; PD does not replace them when such a store is lost.',
    ],
    replicaReads: [
      'Follower reads and stale reads',
      'Readers in any zone choose a replica as with tidb_replica_read. Follower reads use a read index, and the leader checks memory locks. Stale reads, exact or bounded, use each replica’s safe ts, with DataIsNotReady and the client’s fallback. Other clients, and all reads of raw keys, go to the leader.',
    ],
    timestamps: [
      'Timestamps',
      'The TSO with its durable window, and the causal timestamp provider with batching, renewal and flush. A write takes its memory lock before its timestamp, and a new leader rejects writes until its timestamps are synced.',
    ],
    rawKv: [
      'RawKV, API V2',
      'Memcomparable keys with a timestamp suffix, the delete flag, put, get and delete through the log, compare-and-swap under latches, batches per Region, forward and reverse scans, and TTL by each store’s clock. The cost of assigning timestamps and of locking is modeled. No range deletes or atomic batches.',
    ],
    changeCapture: [
      'Change capture',
      'Observing changes, the incremental scan, INITIALIZED, the resolved ts with its quorum check of the leader, and errors on split, merge and leader change. A scan reads the whole Region, while real TiKV skips old files of table data, so for tables the lag after a leader transfer is overestimated.',
    ],
    failures: [
      'Failures',
      'Crashes with a restart from durable state, process pauses, network partitions, slow or lossy links, slow or stalled disks, and clock offset and drift.',
    ],
    hlc: [
      'Timestamps in the original design',
      'In scenarios that enable it, each store has a hybrid logical clock, and Region-Max-TS keeps writes in order across leader changes. That maximum does not include a published resolved ts. Raftide closes this gap with a rule of its own, R-HLC-RESOLVED: stores include the resolved ts in their Raft messages, and keep it across a crash at no simulated cost.',
    ],
  },
  simplified: {
    captureCluster: [
      'Capture cluster',
      'A hybrid: rows, sink and timings follow TiKV-CDC, while scheduling and transactions follow the classic TiCDC, not its new architecture. It has leases, owner election, two-phase scheduling of spans, a puller, a sorter that waits for the resolved ts, sink workers with key affinity, checkpoints, and failover when a capture crashes.',
    ],
    realCluster: [
      'Compared with a real cluster',
      'A real TiCDC 8.5 behaved much like the captures here, but lagged up to 7 s more after a PD member failed. A real TiKV-CDC fared worse. It ran a whole changefeed on one capture, and lagged about 1 s more. When the PD leader failed, its captures lost their sessions, and some exited. After a restart of all its members, the real PD still knew few Region leaders 28 s later.',
    ],
    targets: [
      'Queues, object storage, SQL databases',
      'Messages, files and statements match those of the real sinks: Canal-JSON, Open Protocol and CSV, with watermarks, index files and schema files; INSERT, UPDATE, DELETE and REPLACE in transactions. The queue is one broker without replicas, and the object store and the database are one server each. A schema change is one transaction, without TiDB’s intermediate states or metadata lock. No Avro or large-message handling.',
    ],
    pdAndEtcd: [
      'PD and etcd',
      'Each PD member embeds an etcd member, replicated by the same Raft core as Regions. The members elect a leader, and PD saves all its state in etcd, guarded by its lease. A client talks to one etcd member at a time, and etcd never compacts its log. In older scenarios, and in scenario files that request it, etcd is a single separate server, so that PD and etcd can fail independently.',
    ],
    rocksdb: [
      'RocksDB',
      'An ordered map with snapshots, and a write-ahead log with fsync. No compaction, no levels, no write stalls.',
    ],
    network: [
      'Network',
      'Ordered connections with latency, jitter and bandwidth. No gRPC or HTTP/2 flow control, and no TLS. Packet loss appears as a broken connection. You can drop, delay or duplicate a single message: a Raft message can be lost on its own or arrive twice, while losing any other message breaks its connection.',
    ],
    diskWrites: [
      'Disk writes',
      'Each store writes one batch of Raft log entries per fsync. Applying entries does not wait for the disk, unless a fault has io=all.',
    ],
    eventFeed: [
      'Event feed',
      'Each store’s event feed has a memory quota, as do the sorters of a changefeed with a sink URI. The sorters of a changefeed that writes to the downstream cluster never apply backpressure.',
    ],
    cpuTime: [
      'CPU time',
      'Only polling, applying and the capture endpoint take time. Everything else is instant.',
    ],
    timeScales: [
      'Time scales',
      'A scenario may shorten long timeouts, such as election timeouts and leases, to make it easier to watch. The page shows when it does.',
    ],
    sink: [
      'Sink',
      'Writes to the downstream cluster through the same RawKV protocol as clients. Batches are limited by entry count and by size.',
    ],
    sizes: [
      'Sizes',
      'A value counts at its full size in bytes for disk and network, but its actual content is short.',
    ],
    transactions: [
      'Transactions',
      'Percolator with optimistic and pessimistic locks, async commit and one-phase commit. A client batches its writes by Region, reads one key per call, and starts its next transaction only after its secondaries are committed. Left out: SQL, indexes, read committed, the timestamp that an autocommit statement avoids fetching, the max commit ts fallback, fair locking and pipelined DML. A key such as t1_r42 represents a row of a table.',
    ],
    garbageCollection: [
      'Garbage collection',
      'The worker that advances the GC safe point runs in the PD leader. It respects the GC life time and the service safe points with their TTLs. It waits for old locks, whereas the real worker resolves them. A store removes old versions as soon as it learns of a new safe point, not during compaction. A client keeps the safe point below its running transactions. If it cannot reach PD, they fail with error 9006, which the store detects here and the client in the real system. The life time is ten minutes, unless a scenario shortens it.',
    ],
    transactionsDownstream: [
      'Transactions downstream',
      'One worker per table writes them, and a downstream transaction always contains whole upstream transactions. When a Region’s resolved ts is stuck, the capture resolves its abandoned locks upstream. It uses its own clock for this, not PD’s.',
    ],
    balancing: [
      'Balancing',
      'PD’s schedulers (balance-leader, balance-region, hot-region, evict-slow-store) and checkers (placement rules, merge, joint state) use the real tolerances and limits, and most are disabled unless you or a scenario enable them. A new scenario evicts slow stores. There are no witnesses, and Regions with learners are not merged.',
    ],
    yourOwnCluster: [
      'Your own cluster',
      'Replicas, leaders, sizes, disks, region weights, store limits, placement rules and the distribution of load come from the dump. The data itself, the request rate, changefeeds and leader weights do not. A full disk gets no new replicas, but still accepts writes. Lagging replicas catch up immediately. Above a thousand Regions, adjacent ones are combined, and counts refer to the combined Regions.',
    ],
    storeChanges: [
      'Adding and removing stores',
      'A store is removed as with pd-ctl store delete, and added with a new ID as with tiup scale-out. A Tombstone store keeps running until a new store takes its address. The new store rejects a capture that requests the old ID; real TiCDC fails earlier, when it looks up that ID in PD. Unsafe recovery works in rounds of reports, as in PD, but needs fewer rounds: a forced leader demotes the lost voters on its own.',
    ],
    streaming: [
      'Streaming',
      'Modeled on RisingWave, which checkpoints per database. The other checkpoint scopes and most query policies are its earlier designs or proposals. A view is one actor that stays on its compute node. Logs carry only committed changes, tables wait for watermarks, and storage has no compactor or cache.',
    ],
    disasterRecovery: [
      'Disaster recovery',
      'Syncpoints, the redo log and flashback follow TiCDC and TiKV. Undo follows a proposal that never shipped. In most scenarios, two spans represent two tables. Scenarios write a syncpoint every 2 s, whereas TiCDC’s minimum is 30 s. A flashback can go back only to one of the eight latest syncpoints. Recovery times are for a data set of ten accounts.',
    ],
    backupAndRestore: [
      'Backup and restore',
      'Raw keys only, with the safe interval, the service safe point, the rate limit and the checksum of TiKV-BR. Here the tool reads and writes the keys itself, whereas with real TiKV-BR the stores write and ingest SST files.',
    ],
    captureLease: [
      'When a capture’s lease expires',
      'With raw keys, the owner reassigns the spans immediately, as in TiKV-CDC. With only tables, it first waits for half the lease, and at least 5 s, as in TiCDC. The setting ticdc.captureRemoveTtlUs overrides both.',
    ],
    followerReads: [
      'Cross-AZ reads',
      'A read makes one call per key, and takes no CPU time. A store counts as slow only after a timeout. While the leader is unreachable, a stale read is retried as a stale read; in 8.5 retries never are. After a snapshot, a split or a merge, a replica waits for a newer safe ts. A leader scans its locks instantly. A follower keeps its pending reads through an election. Left out: closest-adaptive, load-based replica reads, and the schema lease, which would stop a partitioned TiDB.',
    ],
    bdr: [
      'Bidirectional replication',
      'Source IDs and their filter follow TiCDC’s BDR mode, for two clusters and without DDL. The downstream cluster has one capture. Sinks mark their writes only in this mode. A row that is replicated back to its source overwrites the row there; a real sink may fail with a duplicate key error instead.',
    ],
  },
  ignored: {
    securityAndQuotas: ['Security and quotas', 'No authentication, no encryption, no resource control.'],
    logBackup: ['Log backup', 'No backup of tables, and no point-in-time restore from a log backup.'],
  },
} as const;
