import { atSeconds, scriptedStory, SCRIPTED_STORY_LOAD, healFault } from './scripted-story.ts';
import { cutBetween, cutOneWay } from './link-faults.ts';
import type { Story } from './story.ts';
import { STORY_CONFIG } from './story.ts';

/** The stories of follower replication (tikv/rfcs#98), which was proposed for TiKV and never shipped. */

const BROADCAST = {
  ...STORY_CONFIG,
  replication: { ...STORY_CONFIG.replication, mode: 'broadcast' },
} as const;

/** A cluster of five voters: two each in zones 1 and 2, and one in zone 3. */
const TWO_TWO_ONE = {
  stores: [{ az: 'az-1' }, { az: 'az-1' }, { az: 'az-2' }, { az: 'az-2' }, { az: 'az-3' }],
  splitKeys: [],
  replicas: 5,
};

/** A cluster with a voter in each zone, and next to it a store of columnar learners. */
const THREE_AND_LEARNERS = {
  stores: [
    ...[{ az: 'az-1' }, { az: 'az-2' }, { az: 'az-3' }],
    ...['az-1', 'az-2', 'az-3'].map((zone) => ({ az: zone, learners: true })),
  ],
  splitKeys: [],
};

/** A write-only workload, with values large enough to matter for the traffic bill. */
const WRITE_WORKLOAD = { ...SCRIPTED_STORY_LOAD, readPercent: 0, valueBytes: 1_000, thinkUs: 10_000 };

export const FOLLOWER_REPLICATION_STORIES: readonly Story[] = [
  scriptedStory({
    id: 'fr-three-az-learners',
    title: 'Follower replication: one copy per zone',
    shows:
      'Every zone has a voter and a TiFlash learner. Normally the leader sends each write to four replicas in other zones, and the cloud ' +
      'provider charges for every byte. Here it sends one copy to each zone, where the voter acts as an agent and relays it. That halves ' +
      'cross-AZ traffic, and delays the learners by a fraction of a millisecond.',
    config: BROADCAST,
    cluster: THREE_AND_LEARNERS,
    workload: [WRITE_WORKLOAD],
    commands: [],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption: 'The voters are on stores 1, 2 and 3. The TiFlash learners are on stores 4, 5 and 6.',
      },
      {
        id: 'relayed',
        on: { at: atSeconds(1.5) },
        caption:
          'The leader sends one copy of each write to each remote zone. The voter there, the agent, relays it to the learner. Each replica acknowledges directly to the leader.',
      },
      {
        id: 'agent',
        on: { at: atSeconds(3) },
        caption: 'A learner cannot be an agent. Kill the voter in its zone and see what happens.',
        tryNext: 'kill process=store-2',
      },
    ],
  }),
  scriptedStory({
    id: 'fr-2-2-1',
    title: 'Five voters in three zones',
    shows:
      'AZ 1 and AZ 2 have two voters each, and AZ 3 has one. With the leader in AZ 1, a write crosses zones twice instead of three ' +
      'times. The leader, its local follower and the first remote replica form a majority, so commit latency is unchanged. With the ' +
      'leader in AZ 3, it sends two copies instead of four.',
    config: BROADCAST,
    cluster: TWO_TWO_ONE,
    workload: [WRITE_WORKLOAD],
    commands: [{ at: atSeconds(4), do: 'transferLeader', region: 1, store: 5 }],
    beats: [
      { id: 'start', on: { at: 0 }, caption: 'Five replicas are placed 2 + 2 + 1. Store 1 is the leader.' },
      {
        id: 'relayed',
        on: { at: atSeconds(1.5) },
        caption:
          'In a remote zone with two replicas, one receives each write and relays it. A replica that is alone in its zone gets it from the leader.',
      },
      {
        id: 'moved',
        on: { kind: 'raft.agent-changed', nth: 3 },
        caption: 'The leader is now in AZ 3, so both other zones have an agent.',
      },
    ],
  }),
  scriptedStory({
    id: 'fr-agent-crash',
    title: 'The agent crashes',
    shows:
      'Store 3, which relays its zone’s writes to store 4, crashes. The entries that it had not forwarded are lost, while the leader ' +
      'considers them in flight. Store 4 rejects the next append, so the leader fills the gap within two round trips and replicates to ' +
      'store 4 directly. No acknowledged write is lost.',
    config: BROADCAST,
    cluster: TWO_TWO_ONE,
    workload: [{ ...WRITE_WORKLOAD, threads: 12 }],
    commands: [
      { at: atSeconds(3), do: 'kill', process: 'store-3' },
      { at: atSeconds(5), do: 'restart', process: 'store-3' },
    ],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption: 'Store 3 receives the writes for AZ 2, and relays them to store 4.',
      },
      {
        id: 'crashed',
        on: { kind: 'process.crashed', nth: 1, process: 'store-3' },
        caption:
          'Store 3 is down, and the entries that it had not relayed are lost. The leader immediately detects the broken connection, and replicates to store 4 directly.',
      },
      {
        id: 'back',
        on: { kind: 'process.started', nth: 2, process: 'store-3' },
        caption: 'Store 3 is back. Once it catches up, the zone needs only one copy again.',
      },
    ],
  }),
  scriptedStory({
    id: 'fr-agent-partition',
    title: 'The agent is partitioned from the leader',
    shows:
      'The link between the leader and store 3 silently drops all packets. The leader keeps routing store 4’s writes through store 3, so ' +
      'store 4 is healthy but does not receive them. Each heartbeat finds store 4 behind and catches it up, until the leader stops using ' +
      'store 3. That is the proposed design; with config.replication.afterMiss=direct, the leader replicates to store 4 directly after ' +
      'the first gap.',
    config: {
      ...BROADCAST,
      replication: { ...BROADCAST.replication, afterMiss: 'again' },
    },
    cluster: TWO_TWO_ONE,
    workload: [WRITE_WORKLOAD],
    commands: [cutBetween(3, 'silent', 1, 3), healFault(5.5, 'silent')],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption: 'Store 3 receives the writes for AZ 2, and relays them to store 4.',
      },
      {
        id: 'cut',
        on: { at: atSeconds(3) },
        caption:
          'Stores 1 and 3 are partitioned. Store 4 can still reach the leader, but its writes are routed through store 3, so it only catches up at each heartbeat.',
      },
      {
        id: 'healed',
        on: { at: atSeconds(5.5) },
        caption: 'The partition heals. Once store 3 catches up, the zone needs only one copy again.',
      },
    ],
  }),
  scriptedStory({
    id: 'fr-async-fetch',
    title: 'An agent reads its log from disk',
    shows:
      'Store 5 was down for two seconds and is missing hundreds of entries. The leader asks store 2, in the same zone, to send them. ' +
      'Store 2 must first read them from disk, but TiKV drops such reads on a replica that is not the leader. With ' +
      'config.replication.logReads=dropped, the entries never arrive, and at the next heartbeat the leader sends them all across zones.',
    config: {
      ...BROADCAST,
      replication: { ...BROADCAST.replication, mode: 'forward', logReadUs: atSeconds(0.002) },
    },
    cluster: THREE_AND_LEARNERS,
    workload: [WRITE_WORKLOAD],
    commands: [
      { at: atSeconds(2), do: 'kill', process: 'store-5' },
      { at: atSeconds(4), do: 'restart', process: 'store-5' },
    ],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption: 'Store 2 relays its zone’s writes to the learner on store 5.',
      },
      {
        id: 'away',
        on: { kind: 'process.crashed', nth: 1, process: 'store-5' },
        caption: 'Store 5 is down, and the log keeps growing.',
      },
      {
        id: 'back',
        on: { kind: 'process.started', nth: 2, process: 'store-5' },
        caption:
          'Store 5 is back. It gets the missing entries from store 2 instead of the leader, so they do not cross zones again.',
      },
    ],
  }),
  scriptedStory({
    id: 'fr-zone-change',
    title: 'A replica moves, and a store is mislabeled',
    shows:
      'A replica moves from AZ 2 to AZ 3, and the agents adapt. Then an operator mislabels store 6 as being in the leader’s zone. Once ' +
      'the stores refresh their labels from PD, the leader sends every write to store 6 directly. Labels determine who relays, but ' +
      'traffic cost depends on a machine’s actual location.',
    config: BROADCAST,
    cluster: { ...TWO_TWO_ONE, stores: [...TWO_TWO_ONE.stores, { az: 'az-3' }] },
    workload: [{ ...WRITE_WORKLOAD, endAtUs: atSeconds(9) }],
    commands: [
      { at: atSeconds(2), do: 'movePeer', region: 1, from: 4, to: 6 },
      { at: atSeconds(5), do: 'labelStore', store: 6, zone: 'az-1' },
    ],
    untilUs: atSeconds(10),
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption: 'AZ 1 and AZ 2 have two replicas each, and AZ 3 has one. Store 6 is empty.',
      },
      {
        id: 'moved',
        on: { kind: 'pd.operator-finished', nth: 1 },
        caption:
          'PD has moved a replica. A remote zone with two replicas uses an agent; a zone with one gets writes directly from the leader.',
      },
      {
        id: 'labelled',
        on: { at: atSeconds(5) },
        caption:
          'Store 6 is labeled as AZ 1 in PD, and the stores pick that up within a second. A leader in AZ 1 then treats store 6 as local, and ' +
          'sends it every write directly, across zones.',
      },
    ],
  }),
  scriptedStory({
    id: 'fr-vs-leader',
    title: 'Follower replication halves cross-AZ traffic',
    shows:
      'Three voters and three learners run under a steady load, with and without follower replication (config.replication.mode). Write ' +
      'latency is the same, with half the cross-AZ traffic. The cost is freshness: learners in remote zones get each write one local hop ' +
      'later.',
    config: BROADCAST,
    cluster: THREE_AND_LEARNERS,
    workload: [{ ...WRITE_WORKLOAD, thinkUs: 20_000, endAtUs: atSeconds(18) }],
    commands: [],
    untilUs: atSeconds(20),
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption:
          'Each zone has a voter and a learner. The cloud provider charges for every byte that crosses zones.',
      },
      {
        id: 'links',
        on: { at: atSeconds(2) },
        caption:
          'The leader sends one copy of each write to each remote zone, where a follower relays it. Without agents, it sends two.',
      },
      {
        id: 'end',
        on: { at: atSeconds(18) },
        caption: 'Throughput and latency are the same, with about half the cross-AZ traffic.',
      },
    ],
  }),
  scriptedStory({
    id: 'fr-own-ack',
    title: 'An agent must not acknowledge for others',
    shows:
      'Store 3 relays writes to store 4, but the two are partitioned, and the other followers are unreachable too. A replica may only ' +
      'acknowledge for itself (R-RELAY-OWN-ACK). If store 3 also acknowledged for store 4, the leader would count a majority that does ' +
      'not exist, and the next leader would be missing an acknowledged write.',
    config: BROADCAST,
    cluster: TWO_TWO_ONE,
    workload: [],
    commands: [
      { at: atSeconds(0.5), do: 'put', key: 'a', value: 'old' },
      cutBetween(1.5, 'no-4', 3, 4),
      cutOneWay(1.5, 'no-2', 1, 2),
      cutOneWay(1.5, 'no-5', 1, 5),
      // The write comes late, to give the viewer time to read the picture.
      { at: atSeconds(2.2), do: 'put', key: 'a', value: 'new' },
      { at: atSeconds(2.25), do: 'kill', process: 'store-1' },
      { at: atSeconds(2.25), do: 'kill', process: 'store-3' },
      healFault(2.3, 'no-4'),
      healFault(2.3, 'no-2'),
      healFault(2.3, 'no-5'),
      { at: atSeconds(5), do: 'get', key: 'a' },
      { at: atSeconds(6), do: 'restart', process: 'store-1' },
      { at: atSeconds(6), do: 'restart', process: 'store-3' },
    ],
    beats: [
      { id: 'start', on: { at: 0 }, caption: 'There are five replicas. Store 3 relays writes to store 4.' },
      {
        id: 'cut',
        on: { at: atSeconds(1.5) },
        caption: 'From now on, store 1’s entries only reach store 3.',
      },
      {
        id: 'dark',
        on: { at: atSeconds(2.25) },
        caption:
          'Stores 1 and 3 lose power. Only two of five replicas had the new value, so it was never acknowledged.',
      },
      {
        id: 'asked',
        on: { at: atSeconds(5) },
        caption: 'The other three form a majority. Every acknowledged write must still be there.',
      },
    ],
  }),
  scriptedStory({
    id: 'fr-late-read',
    title: 'Relaying for a deposed leader',
    shows:
      'Store 5 was down. The leader, store 1, asks store 2 to send it the missing entries, and reading them from disk takes four ' +
      'seconds. Meanwhile store 1 crashes and store 3 is elected, so the request is no longer valid (R-RELAY-TERM). If store 2 sent the ' +
      'entries anyway, store 5 would follow a deposed leader and could overwrite entries that the new leader relies on.',
    config: {
      ...BROADCAST,
      // Log GC is slowed along with the disk, because the entries being read must still be in the log.
      raft: { ...BROADCAST.raft, logGcTickUs: atSeconds(10) },
      replication: { ...BROADCAST.replication, mode: 'forward', logReadUs: atSeconds(4) },
    },
    cluster: THREE_AND_LEARNERS,
    workload: [WRITE_WORKLOAD],
    rate: 0.3,
    commands: [
      { at: atSeconds(1), do: 'kill', process: 'store-5' },
      { at: atSeconds(2), do: 'restart', process: 'store-5' },
      // Store 2 misses the last writes, so that it does not become the next leader.
      cutOneWay(2.6, 'no-2', 1, 2),
      { at: atSeconds(2.8), do: 'kill', process: 'store-1' },
    ],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption: 'Store 2 relays its zone’s writes to the learner on store 5.',
      },
      { id: 'away', on: { at: atSeconds(1) }, caption: 'Store 5 is down, and misses the next writes.' },
      {
        id: 'back',
        on: { kind: 'process.started', nth: 2, process: 'store-5' },
        caption:
          'Store 5 is back. The leader asks store 2 to send it the missing entries, and store 2 starts reading them from disk.',
      },
      {
        id: 'dead',
        on: { kind: 'process.crashed', nth: 1, process: 'store-1' },
        caption: 'Store 1 is down. Store 2 is still reading the entries to send on its behalf.',
      },
      {
        id: 'read',
        on: { at: atSeconds(6.5) },
        caption:
          'The read finishes after four seconds. The leader that requested it has been replaced, so store 2 does not send the entries.',
      },
    ],
  }),
  scriptedStory({
    id: 'fr-trouble',
    title: 'Playground: follower replication',
    shows:
      'Five voters and a learner run in three zones. Raft logs are truncated aggressively, so a replica that was down needs a snapshot from a peer in its ' +
      'zone. Run raftide sweep with --nemesis to kill, isolate and mislabel the relaying replicas at random. All replicas must still end up with the same log and ' +
      'data.',
    config: {
      ...BROADCAST,
      raft: { ...BROADCAST.raft, logGcCountLimit: 60 },
      // Log reads are as slow as on an overloaded disk.
      replication: {
        ...BROADCAST.replication,
        mode: 'forward',
        snapshotFrom: 'nearest',
        logReadUs: atSeconds(0.2),
      },
    },
    cluster: {
      ...TWO_TWO_ONE,
      stores: [...TWO_TWO_ONE.stores, { az: 'az-2', learners: true }],
      splitKeys: ['m'],
    },
    workload: [{ ...SCRIPTED_STORY_LOAD, thinkUs: 100_000, endAtUs: atSeconds(20) }],
    commands: [],
    untilUs: atSeconds(40),
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption:
          'Stores 3, 4 and 6 are in AZ 2. One of them receives each write and relays it. Try breaking something.',
        tryNext: 'kill process=store-3',
      },
      {
        id: 'short',
        on: { kind: 'raft.log-compacted', nth: 1 },
        caption: 'The logs are kept short. A replica that is down for a few seconds will need a snapshot.',
      },
      {
        id: 'over',
        on: { kind: 'workload.finished', nth: 1 },
        caption:
          'The workload has finished. Once every fault is healed, all replicas of a Region converge on the same log and data.',
      },
    ],
  }),
];
