/** What a story is about. The page has one picture for each subject. */
export type SubjectId =
  | 'cluster'
  | 'tide'
  | 'clocks'
  | 'relay'
  | 'sink'
  | 'gate'
  | 'spans'
  | 'alerts'
  | 'accounts'
  | 'log'
  | 'key'
  | 'copies'
  | 'views';

/** Every story of the library, under its subject. A test fails for one that is missing. */
const STORIES: Readonly<Record<SubjectId, string>> = {
  cluster: `first-light a-store-dies store-lost store-replaced slow-disk-evicted majority-lost balance hot-region az-move
    merge-generations merge-rollback-minority merge-restart merge-crash-in-snapshot merge-meets-transfer deaf-leader lonely-candidate
    vote-before-disk rawkv-case-3-1-split rawkv-case-3-2-merge ycsb-a nemesis-tikv large huge`,
  tide: `resolved-ts h3-flush-too-early h4b-stamped-then-deposed h8-lock-after-ts one-lock-holds-all stuck-quorum stuck-lock silent-store
    rts-lock-free stale-leader split-behind-leader merge-resolved-ts merge-subscribed-twice merged-away scan-meets-split rts-before-init busy-feed
    late-feed two-feeds slow-capture address-reused locks-before-feed txn-lock-holds-resolved-ts dr-store-outage`,
  clocks: `hlc-transfer hlc-split hlc-merge hlc-unapplied h1-transfer-without-flush h2-flush-too-late h4a-stamped-before-elected
    h5-merge-without-flush h6-merge-on-one-store h7-snapshot-without-max-ts h10-failed-flush h11-pd-falls-back h12-clear-after-insert
    pd-failover-and-back pd-leader-paused pd-late-save write-without-pd rawkv-case-3-3-transfer`,
  relay: `fr-three-az-learners fr-2-2-1 fr-agent-crash fr-agent-partition fr-async-fetch fr-zone-change fr-vs-leader fr-late-read fr-trouble`,
  sink: `mq-consumer mq-order-lost storage-sink sql-sink many-changefeeds slow-sink-backpressure`,
  gate: `ddl-every-kind ddl-index-stops-checkpoint ddl-job-lock ddl-lost-alter ddl-paused-midway ddl-truncated-twice ddl-column-first
    ddl-no-way-back`,
  spans: `owner-switch zombie-writer lost-lease former-owner late-status full-hands span-hot-key dr-syncpoint-race capture-joins`,
  alerts: `alerts-fire`,
  accounts: `dr-nothing dr-syncpoint dr-undo dr-redo dr-flashback dr-gc-too-short dr-switchover
    txn-bank half-committed late-lock async-commit both-directions`,
  log: `ack-before-disk old-term-entry joint-halves incomplete-log fr-own-ack`,
  key: `read-across-split read-before-own-term deposed-reader forgotten-lease lease-in-merge late-heartbeat h9-cas-order one-batch-twice`,
  copies: `rawkv-case-1 rawkv-case-2-between rawkv-case-2-after br-restore-then-follow collected-too-early old-observation`,
  views: `ckpt-whole-way ckpt-slow-view ckpt-global-vs-partial ckpt-view-fails ckpt-two-databases ckpt-backfill ckpt-upload-fails
    ckpt-query-epoch ckpt-retention ckpt-barrier-rpc nemesis-streaming`,
};

export const SUBJECTS: ReadonlyMap<string, SubjectId> = new Map(
  (Object.keys(STORIES) as SubjectId[]).flatMap((subject) =>
    STORIES[subject].split(/\s+/).map((id) => [id, subject] as const),
  ),
);
