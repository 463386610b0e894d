import type { RegionId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { hasQuorum, isVoter, rangeContains } from '../../model/region.ts';
import type { TimerRow } from '../../model/waits.ts';
import { LONG_WAIT_US } from '../../model/waits.ts';
import { lockOf } from './mvcc.ts';
import { isBootstrapElection } from './raftstore/ballots.ts';
import { isTicking } from './raftstore/hibernate.ts';
import type { Peer } from './raftstore/peer.ts';
import { leaseLeftUs } from './raftstore/reads.ts';
import { INIT_TERM } from './raftstore/state.ts';
import type { Store } from './raftstore/state.ts';
import type { Lock } from './txn-records.ts';

/** The maximum number of timers shown per kind and store. When a store of a large cluster fails, thousands of timers run. */
const SHOWN_MAX = 32;

/** Returns the timers worth showing for a store: election and lease timers that have missed a renewal, and its ban on voting. */
export function storeTimers(s: Store, nowUs: number): TimerRow[] {
  const { electionTicks, tickUs, leaderLeaseUs } = s.options.config.raft;
  const timeoutUs = electionTicks * tickUs;
  const rows: TimerRow[] = [];
  const shownCounts = { election: 0, lease: 0, 'vote-ban': 0 };
  const addTimer = (
    timerKind: keyof typeof shownCounts,
    peer: Peer,
    leftUs: number,
    fullUs: number,
  ): void => {
    if (shownCounts[timerKind]++ < SHOWN_MAX)
      rows.push({
        what: timerKind,
        owner: s.options.process,
        of: '',
        region: peer.region.id,
        leftUs,
        fullUs,
      });
  };
  for (const peer of s.peers.values()) {
    if (peer.asleep) continue;
    if (peer.isLeader) {
      const leftUs = leaseLeftUs(peer, nowUs);
      if (leftUs > 0 && isLeaseAtRisk(s, peer, nowUs)) addTimer('lease', peer, leftUs, leaderLeaseUs);
      continue;
    }
    if (isTicking(peer) && missesLeader(s, peer, nowUs) && isVotingPeer(peer))
      addTimer('election', peer, electionLeftUs(s, peer, nowUs), 2 * timeoutUs);
    if (nowUs < s.noVotesUntilUs && isVotingPeer(peer))
      addTimer('vote-ban', peer, s.noVotesUntilUs - nowUs, timeoutUs);
  }
  return rows;
}

function isVotingPeer(peer: Peer): boolean {
  const member = peer.peerById(peer.id);
  return member !== null && isVoter(member);
}

/** True if a follower has no leader or has missed a heartbeat. Stores do not tick in step, so a heartbeat may come one tick late. */
function missesLeader(s: Store, { raft, missedTicks }: Peer, nowUs: number): boolean {
  if (raft.electionElapsed + missedTicks > s.options.config.raft.heartbeatTicks + 1) return true;
  const awaitsFirstLeader = raft.role === 'follower' && raft.term <= INIT_TERM;
  return raft.lead === 0 && !awaitsFirstLeader && !isBootstrapElection(raft.term, nowUs);
}

export function electionLeftUs(s: Store, { raft, missedTicks }: Peer, nowUs: number): number {
  const laterTicks = raft.randomizedElectionTimeout - raft.electionElapsed - missedTicks - 1;
  return Math.max(0, laterTicks) * s.options.config.raft.tickUs + Math.max(0, s.nextTickUs - nowUs);
}

/**
 * True if the leader may fail to renew its lease: a renewal is overdue, or no quorum has responded to recent heartbeats. The heartbeats
 * give the earlier warning, since an idle leader renews its lease late.
 */
function isLeaseAtRisk(s: Store, peer: Peer, nowUs: number): boolean {
  if (peer.renewal !== null && nowUs - peer.renewal.startedUs >= LONG_WAIT_US) return true;
  const { heartbeatTicks, tickUs, leaderLeaseUs } = s.options.config.raft;
  const dueUs = nowUs - (heartbeatTicks + 1) * tickUs;
  if (peer.leaseUntilUs - leaderLeaseUs >= dueUs) return false;
  return !hasQuorum(
    peer.region,
    ({ id }) => id === peer.id || (peer.peerHeartbeatsUs?.get(id) ?? 0) >= dueUs,
  );
}

/** Returns the transaction lock on a key if this store leads the key's Region, else null. */
export function lockIfLeader(
  s: Store,
  key: string,
): { readonly region: RegionId; readonly lock: Lock } | null {
  const encodedKey = encodeRawKey(key);
  const appliedLock = lockOf(s.engine, encodedKey);
  for (const { isLeader, region, memoryLocks } of s.peers.values()) {
    const lock = isLeader ? (memoryLocks?.get(encodedKey) ?? appliedLock) : null;
    if (lock !== null && rangeContains(region, encodedKey)) return { region: region.id, lock };
  }
  return null;
}
