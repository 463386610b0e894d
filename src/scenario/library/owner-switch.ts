import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

/** The story of tiflow#6550: the owner changes while a span is being moved. */
export const ownerSwitchStory = defineStory({
  id: 'owner-switch',
  title: 'An owner change while a span is moving',
  shows:
    'A span moves from capture C to B. C has been told to stop, but its last writes are still in flight on a slow link. Then the owner ' +
    'resigns, and the new owner finds C stopping and B prepared. It must wait until C has finished. If it promoted B immediately, old ' +
    'writes from C would overwrite newer ones.',
  seed: 17,
  cluster: {
    ...CDC_CLUSTER,
    captures: [{ az: 'az-1' }, { az: 'az-2' }, { az: 'az-3' }],
    changefeeds: [{ id: 'cf-1', atUs: 0, startKey: '', endKey: '', spans: 3 }],
  },
  config: {
    ...CONFIG_WITHOUT_SAFE_INTERVAL,
    client: { ...CONFIG_WITHOUT_SAFE_INTERVAL.client, rpcTimeoutUs: 5 * US_PER_S },
  },
  workload: [mixedTraffic({ endAtUs: 8 * US_PER_S })],
  commands: [
    { at: 2 * US_PER_S, do: 'moveSpan', changefeed: 'cf-1', key: 'm', to: 'capture-c' },
    {
      at: 4 * US_PER_S,
      do: 'fault',
      id: 'slow',
      fault: 'slow-link',
      with: { from: 'capture-c', to: 'r-store-101', ways: 'one', addUs: 2 * US_PER_S },
    },
    { at: 4_300 * US_PER_MS, do: 'moveSpan', changefeed: 'cf-1', key: 'm', to: 'capture-b' },
    { at: 5 * US_PER_S, do: 'resignOwner' },
    { at: 7 * US_PER_S, do: 'heal', id: 'slow' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Three captures replicate one span each. Capture A is the owner.',
    },
    {
      id: 'place',
      on: { at: 2 * US_PER_S },
      caption:
        'The owner assigned the spans at random. The script moves the middle one to capture C, unless it is there already.',
    },
    {
      id: 'slow',
      on: { at: 4 * US_PER_S },
      caption: 'Latency from capture C to the downstream cluster rises by two seconds.',
    },
    {
      id: 'move',
      on: { at: 4_300 * US_PER_MS },
      caption:
        'The middle span is moved to capture B. B prepares, while C is told to stop and waits for its last writes.',
    },
    {
      id: 'resign',
      on: { at: 5 * US_PER_S },
      caption: 'The owner resigns. The new owner asks each capture what it is replicating.',
    },
    {
      id: 'landed',
      on: { at: 7_100 * US_PER_MS },
      caption:
        'C’s last writes have completed, and it has reported Stopped. Only then did the owner let B write.',
    },
  ],
  untilUs: 13 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.4,
});
