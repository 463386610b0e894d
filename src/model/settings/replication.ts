import { US_PER_S } from '../time.ts';
import { booleanSetting, enumSetting, intervalSetting, durationSetting, integerSetting } from './setting.ts';

/**
 * How a Region's log travels between zones (docs/protocols/follower-replication.md). TiKV has only the mode `leader`. The
 * others were proposed and never shipped (tikv/rfcs#98, tikv/raft-rs#485), so only `groupCommit` is a setting of the real
 * system.
 */
export const REPLICATION_SETTINGS = {
  /**
   * Who sends entries to the replicas of another zone. `leader`: the leader, to each replica. `broadcast`: the leader sends them once to
   * each zone, where one replica, the agent, passes them on. `ranges`: the same without terms in the message, so that an agent that cannot
   * take the entries itself passes nothing on. `forward`: as `broadcast`, and a replica that was away is caught up by a neighbor. `pull`:
   * the other replicas of a zone are told who has the entries, and ask there.
   */
  mode: enumSetting(['leader', 'broadcast', 'ranges', 'forward', 'pull'], 'leader'),
  /**
   * Which replica of a zone passes entries on, among the voters that were recently active: the oldest (`first`), the most or the least
   * advanced (`max-match`, `min-match`), any (`random`), or the same as before (`sticky`).
   */
  agent: enumSetting(['first', 'max-match', 'min-match', 'random', 'sticky'], 'first'),
  /**
   * When the agent passes entries on. `append`: immediately, as in the proposal. `fsync`: once its own disk has them, which is the order
   * that raft-rs keeps.
   */
  relayAfter: enumSetting(['append', 'fsync'], 'append'),
  /**
   * What a zone's other replicas get when its relay agent cannot take the entries. `empty-append`: an append without entries, to find out
   * what they are missing. `abort`: nothing.
   */
  onReject: enumSetting(['empty-append', 'abort'], 'empty-append'),
  /**
   * How a replica gets the next entries after it missed some that its zone's relay agent should have passed on. `again`: through the agent,
   * as in the proposals. `direct`: from the leader, until its next quorum check.
   */
  afterMiss: enumSetting(['direct', 'again'], 'direct'),
  /**
   * Who sends a snapshot to a replica in another zone: the leader, that zone's agent, or the nearest replica that could, which
   * may be a learner (asked for in raft-rs#135; CockroachDB does it, says etcd-io/raft#110).
   */
  snapshotFrom: enumSetting(['leader', 'agent', 'nearest'], 'leader'),
  /**
   * Whether a write needs a copy in two zones, besides a majority, to be committed. It works in every mode, `leader` too. It is the group
   * commit of raft-rs, which TiKV uses with the replication mode `dr-auto-sync` (tikv: components/raftstore/src/store/peer.rs). PD's switch
   * to `async` after the loss of a zone is not modeled.
   */
  groupCommit: booleanSetting(false),
  /**
   * What happens to entries that a replica must read from disk to pass them on, since it has applied them and no longer has them in memory.
   * They are `used`, or `dropped`, as TiKV does with entries read for a non-leader peer (tikv: components/raftstore/src/store/fsm/peer.rs,
   * `on_raft_log_fetched`).
   */
  logReads: enumSetting(['used', 'dropped'], 'used'),
  /** How long it takes to read such entries from disk. Modeled: a random read of an NVMe volume of a cloud machine. */
  logReadUs: durationSetting(300),
  /**
   * Where a store keeps what it knows of zones. `store`: once for all peers. `peer`: in each peer; they must then be told one
   * by one, and a peer that a split makes knows nothing until then. Both were proposed (tikv#13270).
   */
  zonesIn: enumSetting(['store', 'peer'], 'store'),
  /**
   * How often a store asks PD for the zone labels of all stores, if the mode needs them. As TiKV's address resolver does:
   * `STORE_ADDRESS_REFRESH_SECONDS` (tikv: src/server/resolve.rs).
   */
  zoneRefreshUs: intervalSetting(60 * US_PER_S, 1 * US_PER_S),
  /**
   * What a cloud provider bills for a gigabyte between zones, in US cents. The default is 1 on the way out and 1 on the way in.
   */
  centsPerGb: integerSetting(0, 1_000, 2),
};
