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
      'Every zone holds a voter and a TiFlash learner. Normally the leader sends each write to four replicas in other zones, and the ' +
      'provider bills every byte. Here it sends one copy to each zone, and the voter there, the agent, relays it. That halves the cross-zone traffic, and delays the ' +
      'learners by a fraction of a millisecond.',
    config: BROADCAST,
    cluster: THREE_AND_LEARNERS,
    workload: [WRITE_WORKLOAD],
    commands: [],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption: 'Stores 1, 2 and 3 hold voters. Stores 4, 5 and 6 hold TiFlash learners.',
      },
      {
        id: 'relayed',
        on: { at: atSeconds(1.5) },
        caption:
          'The leader sends each write once to each other zone. The voter there, the agent, relays it to the learner, and each replica acknowledges directly to the leader.',
      },
      {
        id: 'agent',
        on: { at: atSeconds(3) },
        caption: 'A learner is never an agent. Try what happens when the voter in its zone dies.',
        tryNext: 'kill process=store-2',
      },
    ],
  }),
  scriptedStory({
    id: 'fr-2-2-1',
    title: 'Five voters in three zones',
    shows:
      'Zones 1 and 2 hold two voters each, and zone 3 holds one. With the leader in zone 1, a write crosses zones twice instead of three times. The leader, ' +
      'its neighbour and the first remote replica form the majority, so commits take no longer. With the leader in zone 3, two copies do the work of four.',
    config: BROADCAST,
    cluster: TWO_TWO_ONE,
    workload: [WRITE_WORKLOAD],
    commands: [{ at: atSeconds(4), do: 'transferLeader', region: 1, store: 5 }],
    beats: [
      { id: 'start', on: { at: 0 }, caption: 'Five replicas: 2 + 2 + 1. Store 1 leads.' },
      {
        id: 'relayed',
        on: { at: atSeconds(1.5) },
        caption:
          'In a remote zone with two replicas, one receives each write and relays it. A replica that is alone in its zone gets it from the leader.',
      },
      {
        id: 'moved',
        on: { kind: 'raft.agent-changed', nth: 3 },
        caption: 'The leader is in zone 3 now, so both other zones have an agent.',
      },
    ],
  }),
  scriptedStory({
    id: 'fr-agent-crash',
    title: 'The agent crashes',
    shows:
      'Store 3 relays its zone’s writes to store 4, and crashes. The entries that it had not forwarded are lost, while the leader believes them in flight. ' +
      'Store 4 rejects the next append, so the leader fills the gap within two round trips and serves store 4 directly. No acknowledged write is lost.',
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
        caption: 'Store 3 receives the writes for zone 2, and relays them to store 4.',
      },
      {
        id: 'crashed',
        on: { kind: 'process.crashed', nth: 1, process: 'store-3' },
        caption:
          'Store 3 is gone, with the entries that it had not relayed. The leader sees the broken connection at once, and now serves store 4 directly.',
      },
      {
        id: 'back',
        on: { kind: 'process.started', nth: 2, process: 'store-3' },
        caption: 'Store 3 is back. Once it has caught up, one copy serves the zone again.',
      },
    ],
  }),
  scriptedStory({
    id: 'fr-agent-partition',
    title: 'The agent is cut off',
    shows:
      'The link between the leader and store 3 silently drops everything. The leader keeps sending store 3 the writes for store 4, which is healthy but gets ' +
      'none. Each heartbeat finds store 4 behind and catches it up, until the leader gives up on store 3. That is the proposed design; with ' +
      'config.replication.afterMiss=direct, the leader serves store 4 directly after the first gap.',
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
        caption: 'Store 3 receives the writes for zone 2, and relays them to store 4.',
      },
      {
        id: 'cut',
        on: { at: atSeconds(3) },
        caption:
          'The link between stores 1 and 3 is cut. Store 4 still hears from the leader, but its writes come through store 3, so it lags until each heartbeat.',
      },
      {
        id: 'healed',
        on: { at: atSeconds(5.5) },
        caption: 'The link is back. Once store 3 has caught up, one copy serves the zone again.',
      },
    ],
  }),
  scriptedStory({
    id: 'fr-async-fetch',
    title: 'An agent reads its log from disk',
    shows:
      'Store 5 was down for two seconds and lacks hundreds of entries. The leader asks store 2, in the same zone, to send them. Store 2 has them only on ' +
      'disk, so it must read them first. TiKV drops such reads on a replica that does not lead. With config.replication.logReads=dropped nothing arrives, and ' +
      'at the next heartbeat the leader sends it all across zones.',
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
        caption: 'Store 2 relays its zone’s writes to store 5, which holds a learner.',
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
          'Store 5 is back. It gets the missing entries from its neighbour instead of the leader, so none crosses zones a second time.',
      },
    ],
  }),
  scriptedStory({
    id: 'fr-zone-change',
    title: 'A replica moves, and a store is mislabelled',
    shows:
      'A replica moves from zone 2 to zone 3, and the agents adapt. Then an operator mislabels store 6 as being in the leader’s zone. Once the stores have ' +
      'refreshed their labels from PD, the leader sends store 6 every write directly. Labels decide who relays, but the bill depends on where a machine ' +
      'really is.',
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
        caption: 'Two replicas in zones 1 and 2, one in zone 3. Store 6 is empty.',
      },
      {
        id: 'moved',
        on: { kind: 'pd.operator-finished', nth: 1 },
        caption:
          'PD has moved a replica. A remote zone with two replicas uses an agent, and the leader serves a single one directly.',
      },
      {
        id: 'labelled',
        on: { at: atSeconds(5) },
        caption:
          'PD is told that store 6 is in zone 1, and the stores learn that within a second. A leader in zone 1 then treats store 6 as local, and sends it every ' +
          'write directly, across zones.',
      },
    ],
  }),
  scriptedStory({
    id: 'fr-vs-leader',
    title: 'Follower replication halves the cross-zone bill',
    shows:
      'Three voters and three learners under a steady load, with and without follower replication (config.replication.mode). Writes are answered as fast, ' +
      'with half the bytes between zones. The price is freshness: learners in other zones are one local hop further away.',
    config: BROADCAST,
    cluster: THREE_AND_LEARNERS,
    workload: [{ ...WRITE_WORKLOAD, thinkUs: 20_000, endAtUs: atSeconds(18) }],
    commands: [],
    untilUs: atSeconds(20),
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption: 'Each zone holds a voter and a learner. The provider bills every byte that crosses zones.',
      },
      {
        id: 'links',
        on: { at: atSeconds(2) },
        caption:
          'The leader sends each write to each other zone once, and a follower there relays it. Without agents, it sends it twice.',
      },
      {
        id: 'end',
        on: { at: atSeconds(18) },
        caption: 'Same throughput and latency, about half the cross-zone traffic.',
      },
    ],
  }),
  scriptedStory({
    id: 'fr-own-ack',
    title: 'An agent must not acknowledge for others',
    shows:
      'Store 3 relays writes to store 4, but their link is cut, and the other followers are unreachable too. A replica may acknowledge only for itself ' +
      '(R-RELAY-OWN-ACK). If store 3 also acknowledged for store 4, the leader would count a majority that does not exist, and the next leader would lack an ' +
      'acknowledged write.',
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
        caption: 'From now on, the entries of store 1 reach only store 3.',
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
      'Store 5 was down. The leader, store 1, asks store 2 to send it the missing entries, and reading them from disk takes four seconds. Meanwhile store 1 ' +
      'dies and store 3 is elected, so the request is void (R-RELAY-TERM). If store 2 sent the entries anyway, store 5 would follow a deposed leader and ' +
      'could overwrite entries that the new one relies on.',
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
        caption: 'Store 2 relays its zone’s writes to store 5, which holds a learner.',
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
        caption:
          'Store 1 is dead. Store 2 is still reading entries that it was to send on behalf of store 1.',
      },
      {
        id: 'read',
        on: { at: atSeconds(6.5) },
        caption:
          'After four seconds the read is done. The leader that asked for it has been replaced, so store 2 sends none of it.',
      },
    ],
  }),
  scriptedStory({
    id: 'fr-trouble',
    title: 'Playground: follower replication',
    shows:
      'Five voters and a learner in three zones, with logs so short that a replica that was down needs a snapshot from its neighbour. Sweep it with ' +
      '--nemesis: agents die, are cut off and get wrong labels, and in the end all replicas must hold the same log and data.',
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
          'Stores 3, 4 and 6 are in zone 2. One of them receives each write and relays it. Break something.',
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
          'The load has ended. Once every fault is healed, all replicas of a Region reach the same log and data.',
      },
    ],
  }),
];
