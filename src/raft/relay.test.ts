/** Tests follower replication: all logs end up equal, and no agent forwards entries for a deposed leader. */
import { describe, expect, it } from 'vitest';
import { Rng } from '../base/rng.ts';
import type { RuleId } from './config.ts';
import type { AgentPolicy, RelayMode, RelaySettings } from './relay.ts';
import { TestCluster } from './testkit.ts';
import type { Message } from './types.ts';

const RELAY: RelaySettings = {
  mode: 'broadcast',
  agent: 'first',
  after: 'append',
  onReject: 'empty-append',
  afterMiss: 'direct',
  snapshotFrom: 'leader',
};

/** The zones of peers 1 to 6. */
const ZONES = [1, 1, 2, 2, 2, 3];

function clusterOf(relay: RelaySettings | null, off: readonly RuleId[] = []): TestCluster {
  const asyncLogFetch = relay !== null;
  const cluster = new TestCluster(6, { relay, asyncLogFetch, checkQuorum: true, rules: { off } });
  const leader = cluster.elect(1);
  for (const node of cluster.nodes) ZONES.forEach((zone, i) => node.assignZone(i + 1, zone));
  leader.tick();
  cluster.settle();
  return cluster;
}

/** A hundred proposals in batches of any length, with ticks in between; the logs of all peers. */
function logsWith(relay: RelaySettings | null): {
  readonly logs: readonly string[][];
  readonly broadcasts: number;
} {
  const cluster = clusterOf(relay);
  const leader = cluster.node(1);
  const rng = Rng.fromSeed(7);
  let broadcasts = 0;
  cluster.lose = (m) => {
    if (m.type === 'MsgBroadcast') broadcasts++;
    return false;
  };
  for (let n = 0; n < 100;) {
    const batch = Array.from({ length: 1 + rng.below(4) }, () => ({ bytes: 4, text: `p${++n}` }));
    leader.proposeBatch(batch);
    if (rng.chance(1, 2)) cluster.settle();
    if (rng.chance(1, 4)) leader.tick();
  }
  leader.tick();
  cluster.settle();
  leader.tick();
  cluster.settle();
  return { logs: cluster.nodes.map(({ id }) => cluster.logOf(id)), broadcasts };
}

describe('without faults', () => {
  const classic = logsWith(null);

  it('all logs are the same without agents', () => {
    expect(classic.logs[0]?.length).toBeGreaterThan(100);
    expect(classic.broadcasts).toBe(0);
    for (const log of classic.logs) expect(log).toEqual(classic.logs[0]);
  });

  const modes: readonly RelayMode[] = ['broadcast', 'ranges', 'forward', 'pull'];
  const policies: readonly AgentPolicy[] = ['first', 'max-match', 'min-match', 'random', 'sticky'];
  it.each(modes.flatMap((mode) => policies.map((agent) => ({ mode, agent }))))(
    'and the same as those with agents: $mode, $agent',
    ({ mode, agent }) => {
      const { logs, broadcasts } = logsWith({ ...RELAY, mode, agent });
      expect(logs).toEqual(classic.logs);
      expect(broadcasts).toBeGreaterThan(20);
    },
  );
});

describe('a follow-up', () => {
  /** Peer 3 is the agent of 4 and 5. What it relays of one entry is held back. */
  function withHeldRelay(after: RelaySettings['after']) {
    const cluster = clusterOf({ ...RELAY, after });
    cluster.node(1).setSkipBcastCommit(true);
    const held: Message[] = [];
    cluster.lose = (m) => m.type === 'MsgApp' && [4, 5].includes(m.to) && held.push(m) > 0;
    cluster.propose(1, 'held');
    cluster.heal();
    const tick = (): void => {
      cluster.tick(1, 1);
      cluster.settle();
    };
    return { cluster, held, tick, whyDirect: () => cluster.node(1).whyDirect(4) };
  }

  it('finds a miss at the next heartbeat where agents relay at once', () => {
    const { tick, whyDirect } = withHeldRelay('append');
    tick();
    expect(whyDirect()).toBe('missed');
  });

  it('leaves an agent a whole tick for its fsync, and no more', () => {
    const { tick, whyDirect } = withHeldRelay('fsync');
    tick();
    expect(whyDirect()).toBeNull();
    tick();
    expect(whyDirect()).toBe('missed');
  });

  it('finds no miss when the relay arrives after the answer to a heartbeat', () => {
    const { cluster, held, tick, whyDirect } = withHeldRelay('fsync');
    tick();
    cluster.queue.push(...held);
    tick();
    expect(whyDirect()).toBeNull();
    expect(cluster.logOf(4)).toEqual(cluster.logOf(1));
  });

  it('does not trust the answer to a heartbeat for a read, which may be older than the entry', () => {
    const { cluster, whyDirect } = withHeldRelay('append');
    cluster.node(1).readIndex('read');
    cluster.settle();
    expect(cluster.reads[0]).toHaveLength(1);
    expect(whyDirect()).toBeNull();
  });
});

describe('relay-term', () => {
  /** Returns the leader that peer 4 follows after its agent finishes a disk read for a leader that was replaced meanwhile. */
  function leadAfterLateRead(off: readonly RuleId[]): number {
    const cluster = clusterOf({ ...RELAY, mode: 'forward' }, off);
    cluster.lose = (m) => m.to === 4;
    cluster.propose(1, 'missed by 4');
    cluster.tick(1, 1);
    cluster.settle();
    // Applied, so it is on the disk of 3 only.
    cluster.node(3).storage.setColdBelow(cluster.node(3).applied + 1);
    cluster.heal();
    cluster.tick(1, 1);
    cluster.settle();
    const reads = cluster.node(3).takeLogFetches();
    expect(reads.map(({ to }) => to)).toEqual([4]);
    // The old leader receives nothing. Agents may still send messages on its behalf.
    cluster.lose = (m) => m.to === 1;
    for (const id of [2, 3, 4, 5, 6]) cluster.node(id).forgetLeader();
    expect(cluster.elect(6).role).toBe('leader');
    for (const read of reads) cluster.node(3).relayFetched(read);
    cluster.settle();
    return cluster.node(4).lead;
  }

  it('holds: what was read for a leader of an older term is not passed on', () => {
    expect(leadAfterLateRead([])).toBe(6);
  });

  it('is off: a peer follows somebody who does not lead its term', () => {
    expect(leadAfterLateRead(['relay-term'])).toBe(1);
  });
});
