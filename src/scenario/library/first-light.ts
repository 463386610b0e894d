import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { FOUR_ZONES, defineStory, STORY_CONFIG } from './story.ts';

/** The story of a whole system at work, calm enough to follow, with something happening every few seconds. */
export const systemTourStory = defineStory({
  id: 'first-light',
  title: 'First light: a tour of the whole system',
  shows:
    'Six Regions are replicated across three zones, and two captures stream every change to a downstream cluster. The script transfers ' +
    'a leader, splits and merges Regions, and kills a capture and a store. The latency chart shows the impact of each step.',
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
        'A Region is a range of keys, with one replica in each zone. The moving markers are the system’s actual messages, in slow motion.',
    },
    {
      id: 'first-leader',
      // Show this caption at a fixed time, not at its event: the first elections end within ten milliseconds, and the viewer needs a few
      // seconds to read the welcome.
      on: { at: 800 * US_PER_MS },
      caption:
        'Each Region is its own Raft group. A replica requests votes, and with a majority it becomes the leader and handles writes.',
      tryNext: 'kill process=store-3',
    },
    {
      id: 'first-ack',
      on: { kind: 'client.acked', nth: 60 },
      caption:
        'Writes are succeeding. The leader timestamps each one, replicates it to the other zones, and acknowledges it once two of three disks have it.',
      tryNext: 'put key=g value=hello',
    },
    {
      id: 'captured',
      on: { kind: 'changefeed.checkpoint', nth: 12 },
      caption:
        'A Region’s resolved ts is a watermark: no older write can still arrive. The downstream has everything up to the checkpoint. A ' +
        'disaster would lose the changes since then.',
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
        'Capture A is killed, which goes undetected until its etcd lease expires. Writes continue, but its spans’ checkpoint stops advancing, so the lag grows.',
    },
    {
      id: 'capture-gone',
      on: { kind: 'owner.elected', nth: 2 },
      caption:
        'The lease has expired. Capture B becomes the owner and resumes A’s spans from the checkpoint. Some changes are sent twice, but none are lost.',
    },
    {
      id: 'capture-back',
      on: { at: 38 * US_PER_S },
      caption:
        'Capture A restarts with a new ID, so the cluster ignores any delayed messages from the old process.',
      tryNext: 'resignOwner',
    },
    {
      id: 'merge',
      on: { at: 48 * US_PER_S },
      caption:
        'Region 3 stops accepting writes and merges into its right neighbor. On each store, the neighbor waits for the local replica to catch up, then absorbs its range.',
    },
    {
      id: 'merged',
      on: { kind: 'region.merge-committed', nth: 1 },
      caption:
        'The merge is done. The surviving leader flushes its TSO cache, for the same reason as after a leader transfer.',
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
        'Store 2 restarts from the data on its disk, and catches up from the leaders. Now it’s your turn: break something.',
      tryNext: 'killAz az=az-3',
    },
  ],
  untilUs: 120 * US_PER_S,
  stopWhenDrained: false,
  rate: 0.2,
});
