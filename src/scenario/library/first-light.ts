import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { FOUR_ZONES, defineStory, STORY_CONFIG } from './story.ts';

/** The story of a whole system at work, calm enough to follow, with something happening every few seconds. */
export const systemTourStory = defineStory({
  id: 'first-light',
  title: 'First light: a tour of the whole system',
  shows:
    'Three zones replicate six Regions while two captures copy every change to a downstream cluster. The script transfers a leader, splits and merges Regions, ' +
    'and kills a capture and a store. The latency chart shows what each step costs.',
  seed: 7,
  cluster: {
    azs: FOUR_ZONES,
    splitKeys: ['e', 'i', 'm', 'q', 'u'],
    pd: { az: 'az-1', otherAzs: ['az-2', 'az-3'] },
    etcd: null,
    captures: [{ az: 'az-1' }, { az: 'az-2' }],
    recovery: { stores: 1, replicas: 1, az: 'dr' },
    changefeeds: [{ id: 'cf-1', atUs: 0, startKey: '', endKey: '', spans: 4 }],
  },
  config: STORY_CONFIG,
  workload: [
    {
      kind: 'mixed',
      id: 'shop',
      threads: 4,
      keys: 96,
      startAtUs: 0,
      endAtUs: 110 * US_PER_S,
      thinkUs: 120 * US_PER_MS,
      readPercent: 25,
      deletePercent: 5,
      valueBytes: 128,
    },
  ],
  commands: [
    { at: 8 * US_PER_S, do: 'transferLeader', region: 2, store: 3 },
    { at: 16 * US_PER_S, do: 'splitRegion', region: 5 },
    { at: 26 * US_PER_S, do: 'kill', process: 'capture-a' },
    { at: 38 * US_PER_S, do: 'restart', process: 'capture-a' },
    { at: 48 * US_PER_S, do: 'mergeRegion', region: 3 },
    { at: 56 * US_PER_S, do: 'kill', process: 'store-2' },
    { at: 62 * US_PER_S, do: 'restart', process: 'store-2' },
  ],
  beats: [
    {
      id: 'welcome',
      on: { at: 0 },
      caption:
        'A Region is a range of keys, with one replica in each zone. The moving marks are the real messages of a running system, slowed down.',
    },
    {
      id: 'first-leader',
      // Show this caption at a fixed time, not at its event: the first elections end within ten milliseconds, and the viewer needs a few
      // seconds to read the welcome.
      on: { at: 800 * US_PER_MS },
      caption:
        'Every Region is a Raft group of its own. A replica asks for votes, and with a majority it becomes the leader and takes the writes.',
      tryNext: 'kill process=store-3',
    },
    {
      id: 'first-ack',
      on: { kind: 'client.acked', nth: 60 },
      caption:
        'Clients get their answers. The leader stamps each write, replicates it to the other zones, and acknowledges it once two of three disks have it.',
      tryNext: 'put key=g value=hello',
    },
    {
      id: 'captured',
      on: { kind: 'changefeed.checkpoint', nth: 12 },
      caption:
        'The tide shows each Region’s resolved ts: no older write can still arrive. The downstream cluster has everything up to the checkpoint. The gap from there ' +
        'to now is what a disaster would lose.',
    },
    {
      id: 'transfer',
      on: { at: 8 * US_PER_S },
      caption:
        'Region 2 transfers its leadership to store 3. The new leader first discards its cached timestamps, because they may be older than an acknowledged write.',
      tryNext: 'transferLeader region=2 store=1',
    },
    {
      id: 'split',
      on: { at: 16 * US_PER_S },
      caption:
        'Region 5 splits in the middle of its data. The store rejects requests with the old epoch, the client learns the new boundaries, and the captures subscribe to both halves.',
      tryNext: 'splitRegion region=2',
    },
    {
      id: 'capture-down',
      on: { at: 26 * US_PER_S },
      caption:
        'Capture A is killed. Nobody notices until its lease in etcd expires. Writes go on while the checkpoint of its spans stands still, so the lag climbs.',
    },
    {
      id: 'capture-gone',
      on: { kind: 'owner.elected', nth: 2 },
      caption:
        'The lease has expired. Capture B becomes the owner and resumes the orphaned spans from the checkpoint: some changes are sent twice, none is lost.',
    },
    {
      id: 'capture-back',
      on: { at: 38 * US_PER_S },
      caption:
        'Capture A restarts with a new identity, so the cluster ignores any late message from its former self.',
      tryNext: 'resignOwner',
    },
    {
      id: 'merge',
      on: { at: 48 * US_PER_S },
      caption:
        'Region 3 is merged into its right neighbour. It stops taking writes. On each store, the neighbour waits until the local replica has caught up, then takes over the range.',
    },
    {
      id: 'merged',
      on: { kind: 'region.merge-committed', nth: 1 },
      caption:
        'The merge is done. The surviving leader fetches fresh timestamps, for the same reason as after a transfer.',
      tryNext: 'splitRegion region=4',
    },
    {
      id: 'store-down',
      on: { at: 56 * US_PER_S },
      caption:
        'Store 2 crashes, and its Regions lose their leaders. The other two zones still form a majority and elect new ones within two seconds. Watch the write latency.',
    },
    {
      id: 'store-back',
      on: { at: 62 * US_PER_S },
      caption:
        'Store 2 restarts with what was on its disk, and catches up from the leaders. Now it is your turn: break something.',
      tryNext: 'killAz az=az-3',
    },
  ],
  untilUs: 120 * US_PER_S,
  stopWhenDrained: false,
  rate: 0.2,
});
