/** What of the real systems is modelled, what is simplified, and what is left out. The page lists it under `?`. */
export const fidelity = {
  fidelityNotes: {
    modelled: {
      releases: [
        'Releases',
        'TiKV and PD 8.5, the classic TiCDC 8.5, and TiKV-CDC for raw keys. Newer ways are not here: the new architecture of TiCDC with its write leases, GC barriers, PD as separate services, partitioned raft-kv.',
      ],
      raft: [
        'Raft, one group per Region',
        'Elections with pre-vote and check-quorum, replication with progress and flow control, snapshots, leader transfer; answers only after the disk has it.',
      ],
      regions: [
        'Regions',
        'Epochs checked when proposed and when applied, splits, merges with prepare, commit and rollback, heartbeats and operators of PD, clients with stale routes.',
      ],
      replicaChanges: [
        'Replica changes',
        'Adding, removing and moving a replica: learner first, joint consensus, leave, and a transfer before a leader goes. Idle Regions hibernate where a story asks for it.',
      ],
      followerReplication: [
        'Follower replication',
        'A proposal that TiKV never shipped, off unless a story or a person asks for it: one copy of the log per zone, passed on there. Snapshots come from the leader, the agent or the nearest peer. Learners on stores of their own stand for TiFlash; PD makes none up when such a store is lost.',
      ],
      replicaReads: [
        'Follower reads and stale reads',
        'Readers in any zone choose a replica as with tidb_replica_read. Follower reads by read index, with the leader’s check of memory locks; stale and bounded reads by each replica’s safe ts, with DataIsNotReady and the client’s fallback. Other clients, and all reads of raw keys, ask the leader.',
      ],
      timestamps: [
        'Timestamps',
        'TSO with its durable window, the causal provider with batches, renewal and flush, the lock before the timestamp, the sync gate of a new leader.',
      ],
      rawKv: [
        'RawKV, API V2',
        'Memcomparable keys with the timestamp suffix, the deleted flag, put, get and delete through the log, compare-and-swap under latches, batches by Region, scans in both directions, TTL by the clocks of the stores. No range deletes, no atomic batches; costs of stamping and locking are modelled.',
      ],
      changeCapture: [
        'Change capture',
        'Observation, incremental scan, INITIALIZED, resolved ts with the leadership check by quorum, errors on split, merge and leader change. A scan reads the whole Region: the real one skips old files of tables, so lags after a transfer come out too long for those.',
      ],
      failures: [
        'Failures',
        'Crash and restart from what was durable, pause, cut and slow and lossy links, slow and stalled disks, clocks that are off or drift.',
      ],
      hlc: [
        'Timestamps of the first design',
        'Where a story asks for it, each store has a hybrid clock, and Region-Max-TS orders writes when leadership moves. A published resolved ts is not part of that maximum. Raftide closes this hole with a rule of its own, R-HLC-RESOLVED: stores pass the resolved ts on with their Raft messages, and keep it across a crash at no cost.',
      ],
    },
    simplified: {
      captureCluster: [
        'Capture cluster',
        'A mixture: rows, sink and timings of TiKV-CDC, scheduling and transactions of the classic TiCDC. Not the new architecture of TiCDC. Leases, owner election, spans with two-phase scheduling, puller, sorter with its gate, sink workers with key affinity, checkpoints, taking over from a dead capture.',
      ],
      targets: [
        'Queues, object storage, SQL databases',
        'Messages, files and statements are those of the real sinks: Canal-JSON, Open Protocol, CSV, with watermarks, index and schema; INSERT, UPDATE, DELETE and REPLACE in transactions. The queue is one broker without replicas, the object store and the database one server each. A schema change is one transaction, without TiDB’s intermediate states and its metadata lock. No Avro, no large-message handling.',
      ],
      pdAndEtcd: [
        'PD and etcd',
        'Each member of PD has a member of etcd inside, replicated by the same Raft core as Regions. They elect a leader, and PD saves everything there under the guard of its lease. Clients talk to one member of etcd at a time, and it keeps its whole log. In older stories, and where a document says so, etcd is one server of its own, so that each can fail alone.',
      ],
      rocksdb: [
        'RocksDB',
        'An ordered map with snapshots, and a write-ahead log with fsync. No compaction, no levels, no write stalls.',
      ],
      network: [
        'Network',
        'Ordered connections with latency, jitter and bandwidth. No gRPC or HTTP/2 flow control, no TLS; loss shows as a broken connection. By hand one message can be dropped, delayed or repeated: a raft message may be missing alone or come twice, any other breaks its connection.',
      ],
      diskWrites: [
        'Disk writes',
        'One batch of Raft log per store and fsync; apply writes without waiting for a disk of its own, unless a fault has io=all.',
      ],
      eventFeed: [
        'Event feed',
        'The event feeds of the stores have a memory quota, and so have the sorters of a changefeed with a sink URI. Those of one that writes to the downstream cluster never hold anything up.',
      ],
      cpuTime: [
        'CPU time',
        'Only polling, applying and the capture endpoint take time. Everything else is instant.',
      ],
      timeScales: [
        'Time scales',
        'A story may run slow clocks (elections, leases) faster so that it can be watched; it says so.',
      ],
      sink: [
        'Sink',
        'Writes to the downstream cluster through the same RawKV protocol; batches are limited by entries and bytes.',
      ],
      sizes: ['Sizes', 'Values are counted in bytes for disk and network, their contents are short.'],
      transactions: [
        'Transactions',
        'Percolator with optimistic and pessimistic locks, async commit and one-phase commit. A client writes in batches by Region, reads one key a call, and its thread goes on only when its secondaries are committed. ' +
          'Left out: SQL, indexes, read committed, the saved timestamp of an autocommit statement, the fallback by max commit ts, fair locking and pipelined DML. A key of the form t1_r42 stands for a record of a table.',
      ],
      garbageCollection: [
        'Garbage collection',
        'The worker that moves the safe point runs within PD’s leader. It keeps the life time of versions, the safe points of services and their TTL, and waits for old locks, which the real one resolves. A store drops all that it may as soon as it hears of a new safe point, not when a compaction comes by. A client holds the safe point below its running transactions. If it cannot reach PD, they fail with error 9006; the store notices that, where the real client does. Ten minutes, unless a story asks for less.',
      ],
      transactionsDownstream: [
        'Transactions downstream',
        'Written by one worker per table, in transactions of the downstream cluster that hold upstream ones whole. A capture that sees a Region’s resolved ts stand still resolves its dead locks upstream; it goes by its own clock for that, not by PD’s.',
      ],
      balancing: [
        'Balancing',
        'PD’s schedulers (balance-leader, balance-region, hot-region, evict-slow-store) and checkers (placement rules, merge, joint state) have the real tolerances and limits, and are off unless a story or a person switches them on. There are no witnesses, and Regions with learners are not merged.',
      ],
      yourOwnCluster: [
        'Your own cluster',
        'Replicas, leaders, sizes, disks, region weights, store limits, placement rules and the shares of the load are those of the dump. The data itself, the rate of requests, changefeeds and leader weights are not. A full disk gets no replicas, but refuses no write. Lagging replicas catch up at once. Above a thousand Regions, neighbours are joined, and counts are those of the joined ones.',
      ],
      storeChanges: [
        'Stores that come and go',
        'A store leaves as with pd-ctl store delete and joins with a new id, as with tiup scale-out. A Tombstone runs on until a new store gets its address. That store refuses a capture that asks for the old id; real TiCDC fails earlier, when it asks PD about that id. Unsafe recovery works in rounds of reports, as in PD, but needs fewer: a forced leader demotes the lost voters without being told.',
      ],
      streaming: [
        'Streaming',
        'After RisingWave, which has checkpoints per database; the other scopes and most query policies are its past or proposals. A view is one actor that stays on its compute node. Logs carry only committed changes, tables wait for watermarks, and storage has no compactor and no cache.',
      ],
      disasterRecovery: [
        'Disaster recovery',
        'Syncpoints, the redo log and flashback follow TiCDC and TiKV. Undo follows a proposal that never shipped. In most stories two spans stand for two tables. Stories write a syncpoint every 2 s; TiCDC allows no less than 30 s. A flashback goes only to one of the eight newest syncpoints. Recovery times are those of ten accounts.',
      ],
      backupAndRestore: [
        'Backup and restore',
        'Raw keys only, with the safe interval, the service safe point, the rate limit and the checksum of TiKV-BR. The tool reads and writes the keys itself. With the real one, stores write and ingest SST files.',
      ],
      captureLease: [
        'The end of a capture’s lease',
        'With raw keys the owner hands the spans on at once, as in TiKV-CDC. With tables alone it first waits for half the lease, and at least 5 s, as in TiCDC. The setting ticdc.captureRemoveTtlUs overrides both.',
      ],
      followerReads: [
        'Reads across zones',
        'A read is one call for each key, and takes no CPU time. A store counts as slow only after a timeout. A stale read stays stale while the leader is unreachable; in 8.5 no retry does. After a snapshot, a split or a merge, a replica waits for a newer safe ts, and a leader scans its locks in no time. A follower keeps its waiting reads through an election. No closest-adaptive, no reads by load, and no schema lease, which would stop a TiDB that is cut off.',
      ],
      bdr: [
        'Replication in both directions',
        'Source ids and their filter follow TiCDC’s BDR mode, for two clusters and without DDL. The downstream cluster has one capture. Sinks mark their writes only in this mode. A row that comes back replaces the row there; a real sink may fail on the duplicate key instead.',
      ],
    },
    ignored: {
      securityAndQuotas: ['Security and quotas', 'No authentication, no encryption, no resource control.'],
      logBackup: ['Log backup', 'No backup of tables, and no point-in-time restore from a log backup.'],
    },
  },
} as const;
