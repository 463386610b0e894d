import { WATCHABLE_CONFIG } from '../document/defaults.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { at, drill, DRILL_LOAD, release } from './drill.ts';
import { cutBetween, cutWay } from './line-faults.ts';

/** Follower replication (tikv/rfcs#98): proposed for TiKV, never shipped. */

const BROADCAST = {
  ...WATCHABLE_CONFIG,
  replication: { ...WATCHABLE_CONFIG.replication, mode: 'broadcast' },
} as const;

/** Five voters: two in zones 1 and 2, one in zone 3. */
const TWO_TWO_ONE = {
  stores: [{ az: 'az-1' }, { az: 'az-1' }, { az: 'az-2' }, { az: 'az-2' }, { az: 'az-3' }],
  splitKeys: [],
  replicas: 5,
};

/** A voter in each zone, and a store of columnar replicas beside it. */
const THREE_AND_LEARNERS = {
  stores: [
    ...[{ az: 'az-1' }, { az: 'az-2' }, { az: 'az-3' }],
    ...['az-1', 'az-2', 'az-3'].map((az) => ({ az, learners: true })),
  ],
  splitKeys: [],
};

/** Writes alone, of a size that a bill notices. */
const WRITES = { ...DRILL_LOAD, readPercent: 0, valueBytes: 1_000, thinkUs: 10_000 };

export const FOLLOWER_REPLICATION_STORIES: readonly ScenarioDoc[] = [
  drill({
    id: 'fr-three-az-learners',
    title: 'One copy per zone',
    shows:
      'Every zone holds a voter and a columnar replica, which is a learner. The leader would send each write to four replicas in other zones, and the provider bills every byte. ' +
      'Here it sends one copy to each zone, and the voter there passes it on: half the traffic between zones, and the learners get it a fraction of a millisecond later.',
    config: BROADCAST,
    cluster: THREE_AND_LEARNERS,
    workload: [WRITES],
    commands: [],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption: 'Stores 1, 2 and 3 vote. Stores 4, 5 and 6 hold learners, as columnar replicas are.',
      },
      {
        id: 'relayed',
        on: { at: at(1.5) },
        caption:
          'The leader sends each write once to each other zone. The voter there passes it on to the learner beside it, and each replica answers the leader itself.',
      },
      {
        id: 'agent',
        on: { at: at(3) },
        caption: 'A learner never passes anything on. Try what happens when the voter of its zone dies.',
        tryNext: 'kill process=store-2',
      },
    ],
  }),
  drill({
    id: 'fr-2-2-1',
    title: 'Five voters in three zones',
    shows:
      'Zones 1 and 2 hold two voters each, zone 3 holds one. With the leader in zone 1 a write crosses zones twice instead of three times. The majority is the leader, its neighbour and the first ' +
      'replica of another zone that answers, so commits take no longer. With the leader in zone 3 two copies do the work of four.',
    config: BROADCAST,
    cluster: TWO_TWO_ONE,
    workload: [WRITES],
    commands: [{ at: at(4), do: 'transferLeader', region: 1, store: 5 }],
    beats: [
      { id: 'start', on: { at: 0 }, caption: 'Five replicas: 2 + 2 + 1. Store 1 leads.' },
      {
        id: 'relayed',
        on: { at: at(1.5) },
        caption:
          'Of two replicas in another zone one gets each write, and passes it on. One that is alone in its zone is served by the leader, as ever.',
      },
      {
        id: 'moved',
        on: { kind: 'raft.transfer-started', nth: 1 },
        caption:
          'Leadership moves. Seen from zone 3, where a leader is alone, both other zones have somebody to pass writes on.',
      },
    ],
  }),
  drill({
    id: 'fr-agent-crash',
    title: 'The relay replica crashes',
    shows:
      'Store 3 passes the writes of its zone on to store 4, and crashes. What it had in hand for store 4 is lost, and the leader believes that it is on its way. ' +
      'The next write does not fit there. So the leader learns of the gap, fills it within two round trips, and serves store 4 itself. No write that was answered is lost.',
    config: BROADCAST,
    cluster: TWO_TWO_ONE,
    workload: [{ ...WRITES, threads: 12 }],
    commands: [
      { at: at(3), do: 'kill', process: 'store-3' },
      { at: at(5), do: 'restart', process: 'store-3' },
    ],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption: 'Store 3 gets the writes for zone 2 and passes them on to store 4.',
      },
      {
        id: 'crashed',
        on: { kind: 'process.crashed', nth: 1, process: 'store-3' },
        caption:
          'Store 3 is gone, with what it had for store 4. The broken connection tells the leader at once, who serves store 4 itself from now on.',
      },
      {
        id: 'back',
        on: { kind: 'process.started', nth: 2, process: 'store-3' },
        caption: 'Store 3 is back. Once it has caught up, one copy serves the zone again.',
      },
    ],
  }),
  drill({
    id: 'fr-agent-partition',
    title: 'The relay replica is cut off',
    shows:
      'The line between the leader and store 3 goes silent. Nobody reports that, so the leader goes on giving store 3 the writes for store 4, which is well and gets none of them. ' +
      'At each heartbeat store 4 is found behind and is caught up, until the leader takes store 3 for lost. So it was proposed; with config.replication.afterMiss=direct ' +
      'the leader serves store 4 itself after the first gap.',
    config: {
      ...BROADCAST,
      replication: { ...BROADCAST.replication, afterMiss: 'again' },
    },
    cluster: TWO_TWO_ONE,
    workload: [WRITES],
    commands: [cutBetween(3, 'silent', 1, 3), release(5.5, 'silent')],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption: 'Store 3 gets the writes for zone 2 and passes them on to store 4.',
      },
      {
        id: 'cut',
        on: { at: at(3) },
        caption:
          'Nothing passes between stores 1 and 3. Store 4 still hears store 1, but its writes were to come from store 3: it falls behind until the next heartbeat.',
      },
      {
        id: 'healed',
        on: { at: at(5.5) },
        caption: 'The line is back, and with it the copy for the whole zone.',
      },
    ],
  }),
  drill({
    id: 'fr-async-fetch',
    title: 'A neighbour reads its log from disk',
    shows:
      'Store 5 was away for two seconds and lacks hundreds of writes. The leader asks store 2, in the same zone, to send them. But store 2 has applied them and keeps them on disk only, so it has to read them first. ' +
      'TiKV drops what is read for a replica that does not lead. With config.replication.logReads=dropped nothing comes, and at the next heartbeat the leader sends all of it across zones after all.',
    config: {
      ...BROADCAST,
      replication: { ...BROADCAST.replication, mode: 'forward', logReadUs: at(0.002) },
    },
    cluster: THREE_AND_LEARNERS,
    workload: [WRITES],
    commands: [
      { at: at(2), do: 'kill', process: 'store-5' },
      { at: at(4), do: 'restart', process: 'store-5' },
    ],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption: 'Store 2 passes the writes of its zone on to store 5, which holds a learner.',
      },
      {
        id: 'away',
        on: { kind: 'process.crashed', nth: 1, process: 'store-5' },
        caption: 'Store 5 is away, and the log goes on.',
      },
      {
        id: 'back',
        on: { kind: 'process.started', nth: 2, process: 'store-5' },
        caption:
          'Store 5 is back. As long as it has a neighbour, what it lacks comes from there and not from the leader: nothing of it crosses zones a second time.',
      },
    ],
  }),
  drill({
    id: 'fr-zone-change',
    title: 'A replica changes its zone, then only its label',
    shows:
      'A replica moves from zone 2 to zone 3, and the copies for both zones find their new ways. Then somebody labels store 6 as if it were in the zone of the leader. ' +
      'Stores ask PD for labels only now and then. From then on the leader sends store 6 every write itself: a label decides who passes writes on, but the bill goes by where a machine stands.',
    config: BROADCAST,
    cluster: { ...TWO_TWO_ONE, stores: [...TWO_TWO_ONE.stores, { az: 'az-3' }] },
    workload: [{ ...WRITES, endAtUs: at(9) }],
    commands: [
      { at: at(2), do: 'movePeer', region: 1, from: 4, to: 6 },
      { at: at(5), do: 'labelStore', store: 6, zone: 'az-1' },
    ],
    untilUs: at(10),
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
          'PD has moved a replica. Where another zone now holds two, one of them passes writes on; where it holds one, the leader serves that.',
      },
      {
        id: 'labelled',
        on: { at: at(5) },
        caption:
          'PD is told that store 6 is in zone 1. Within a second stores ask PD for labels. A leader in zone 1 then takes store 6 for a neighbour, and sends it every write itself, across zones.',
      },
    ],
  }),
  drill({
    id: 'fr-vs-leader',
    title: 'What one copy per zone costs and saves',
    shows:
      'The layout with columnar replicas again, at a steady load, to be compared with config.replication.mode=leader: the same writes, answered as fast, for half the bytes between zones. ' +
      'What it costs is freshness: the learners of other zones are one local hop further away.',
    config: BROADCAST,
    cluster: THREE_AND_LEARNERS,
    workload: [{ ...WRITES, thinkUs: 20_000, endAtUs: at(18) }],
    commands: [],
    untilUs: at(20),
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption:
          'To compare it: open “Rules” in all instruments, turn “Writes to other zones” to “leader”, and choose “Compare instead”.',
      },
      {
        id: 'links',
        on: { at: at(2) },
        caption:
          'Each line from the leader’s zone carries every write once. In the variant it carries it twice.',
      },
      {
        id: 'end',
        on: { at: at(18) },
        caption: 'Same throughput and latency, about half the cross-zone traffic.',
      },
    ],
  }),
  drill({
    id: 'fr-own-ack',
    title: 'Nobody answers for another',
    shows:
      'Store 3 passes writes on to store 4, but the line between them is cut, and the other followers hear nothing either. A replica may acknowledge only for itself (R-RELAY-OWN-ACK). ' +
      'If store 3 answered for store 4 as well, the leader would count a majority that does not exist, tell its client so, and the next leader would know nothing of the write.',
    config: BROADCAST,
    cluster: TWO_TWO_ONE,
    workload: [],
    commands: [
      { at: at(0.5), do: 'put', key: 'a', value: 'old' },
      cutBetween(1.5, 'no-4', 3, 4),
      cutWay(1.5, 'no-2', 1, 2),
      cutWay(1.5, 'no-5', 1, 5),
      // Time to read what the picture shows.
      { at: at(2.2), do: 'put', key: 'a', value: 'new' },
      { at: at(2.25), do: 'kill', process: 'store-1' },
      { at: at(2.25), do: 'kill', process: 'store-3' },
      release(2.3, 'no-4'),
      release(2.3, 'no-2'),
      release(2.3, 'no-5'),
      { at: at(5), do: 'get', key: 'a' },
      { at: at(6), do: 'restart', process: 'store-1' },
      { at: at(6), do: 'restart', process: 'store-3' },
    ],
    beats: [
      { id: 'start', on: { at: 0 }, caption: 'Five replicas. Store 3 passes writes on to store 4.' },
      {
        id: 'cut',
        on: { at: at(1.5) },
        caption: 'Of what store 1 writes from here on, only store 3 hears.',
      },
      {
        id: 'dark',
        on: { at: at(2.25) },
        caption:
          'Stores 1 and 3 lose power. Two of five had the new value, so nobody was told that it is safe.',
      },
      {
        id: 'asked',
        on: { at: at(5) },
        caption: 'The other three are a majority. What was answered must still be there.',
      },
    ],
  }),
  drill({
    id: 'fr-late-read',
    title: 'Relaying for a deposed leader',
    shows:
      'Store 5 was away. Store 1 asks its neighbour, store 2, to send what it lacks, and store 2 has to read that from a disk which takes four seconds. Meanwhile store 1 dies, and store 3 is elected. ' +
      'What store 2 was to pass on in the name of store 1 is void by then (R-RELAY-TERM). Sent all the same, it would make store 5 follow a leader that nobody elected, and could replace entries that the new one counts on.',
    config: {
      ...BROADCAST,
      // In step with the slow disk: what is being read must still be in the log.
      raft: { ...BROADCAST.raft, logGcTickUs: at(10) },
      replication: { ...BROADCAST.replication, mode: 'forward', logReadUs: at(4) },
    },
    cluster: THREE_AND_LEARNERS,
    workload: [WRITES],
    rate: 0.3,
    commands: [
      { at: at(1), do: 'kill', process: 'store-5' },
      { at: at(2), do: 'restart', process: 'store-5' },
      // Store 2 misses the last writes, so that it is not the one to take over.
      cutWay(2.6, 'no-2', 1, 2),
      { at: at(2.8), do: 'kill', process: 'store-1' },
    ],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption: 'Store 2 passes the writes of its zone on to store 5, which holds a learner.',
      },
      {
        id: 'back',
        on: { kind: 'process.started', nth: 2, process: 'store-5' },
        caption:
          'Store 5 is back. The leader asks its neighbour to send what it lacks, and that one begins to read.',
      },
      {
        id: 'dead',
        on: { kind: 'process.crashed', nth: 1, process: 'store-1' },
        caption:
          'Store 1 is dead. What store 2 still reads at its request, it was to send in the name of store 1.',
      },
      {
        id: 'read',
        on: { at: at(6.5) },
        caption:
          'Four seconds have passed, and the read is over. If the leader who asked for it was replaced meanwhile, nothing of it is sent.',
      },
    ],
  }),
  drill({
    id: 'fr-trouble',
    title: 'Passed on, under trouble',
    shows:
      'Five voters and a learner in three zones, one copy of each write per zone, and logs so short that whoever was away needs a snapshot, which a neighbour sends. ' +
      'Made for random trouble: swept with --nemesis, stores that pass writes on die, are cut off and get wrong labels, and after it all replicas must hold the same log and the same data.',
    config: {
      ...BROADCAST,
      raft: { ...BROADCAST.raft, logGcCountLimit: 60 },
      // Disks as busy as they are in trouble.
      replication: {
        ...BROADCAST.replication,
        mode: 'forward',
        snapshotFrom: 'nearest',
        logReadUs: at(0.2),
      },
    },
    cluster: {
      ...TWO_TWO_ONE,
      stores: [...TWO_TWO_ONE.stores, { az: 'az-2', learners: true }],
      splitKeys: ['m'],
    },
    workload: [{ ...DRILL_LOAD, thinkUs: 100_000, endAtUs: at(20) }],
    commands: [],
    untilUs: at(40),
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption:
          'Stores 3, 4 and 6 are in zone 2: one of them gets each write and passes it on. Break something.',
        tryNext: 'kill process=store-3',
      },
      {
        id: 'short',
        on: { kind: 'raft.log-compacted', nth: 1 },
        caption: 'The logs are kept short. A replica that stays away for some seconds will need a snapshot.',
      },
      {
        id: 'over',
        on: { kind: 'workload.finished', nth: 1 },
        caption:
          'The load is over. Once everything is healed, all replicas of a Region come to the same log and the same data.',
      },
    ],
  }),
];
