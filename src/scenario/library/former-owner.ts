import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

export const formerOwnerStory = defineStory({
  id: 'former-owner',
  title: 'A late message from a former owner',
  shows:
    'The owner tells capture B to take over a span, and the message is delayed. Meanwhile the owner resigns, and its successor gives the span to B and then ' +
    'to C. When the old message arrives, it carries an outdated owner revision and is dropped (R-EPOCH-FILTER). Otherwise B would become a second writer, ' +
    'starting from an old checkpoint.',
  seed: 17,
  cluster: {
    ...CDC_CLUSTER,
    captures: [{ az: 'az-1' }, { az: 'az-2' }, { az: 'az-3' }],
    changefeeds: [{ id: 'cf-1', atUs: 0, startKey: '', endKey: '', spans: 3 }],
  },
  config: CONFIG_WITHOUT_SAFE_INTERVAL,
  workload: [mixedTraffic({ endAtUs: 10 * US_PER_S, thinkUs: 80_000 })],
  commands: [
    // Capture B campaigns last, so that the next owner is capture C.
    {
      at: 0,
      do: 'fault',
      id: 'late-campaign',
      fault: 'slow-link',
      with: { from: 'capture-b', to: 'etcd-1', ways: 'one', addUs: 50 * US_PER_MS },
    },
    { at: 500 * US_PER_MS, do: 'heal', id: 'late-campaign' },
    { at: 2 * US_PER_S, do: 'moveSpan', changefeed: 'cf-1', key: 'm', to: 'capture-c' },
    { at: 4 * US_PER_S, do: 'moveSpan', changefeed: 'cf-1', key: 'm', to: 'capture-b' },
    {
      at: 4_150_000,
      do: 'fault',
      id: 'slow',
      fault: 'slow-link',
      with: { from: 'capture-a', to: 'capture-b', ways: 'one', addUs: 4 * US_PER_S },
    },
    { at: 5_200_000, do: 'resignOwner' },
    { at: 6_700_000, do: 'moveSpan', changefeed: 'cf-1', key: 'm', to: 'capture-c' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Three captures replicate one span each, and capture A is the owner. B starts with a slow link to etcd, so it is last in line to succeed it.',
    },
    {
      id: 'place',
      on: { at: 2 * US_PER_S },
      caption:
        'The owner assigned the spans at random. The script moves the middle one to capture C, unless it is there already.',
    },
    {
      id: 'move',
      on: { at: 4 * US_PER_S },
      caption: 'The middle span is moved to capture B.',
    },
    {
      id: 'slow',
      on: { kind: 'fault.began', nth: 2 },
      caption: 'Messages from capture A to B now take four seconds, including the one that tells B to start.',
    },
    {
      id: 'resign',
      on: { at: 5_200_000 },
      caption:
        'A resigns. C becomes the owner, asks each capture what it is replicating, and tells B to start.',
    },
    {
      id: 'on',
      on: { at: 6_700_000 },
      caption: 'The span moves on to capture C. Once C is prepared, B stops and drops it.',
    },
    {
      id: 'ghost',
      on: { at: 8_700_000 },
      caption: 'Now the former owner’s message reaches B. Its owner revision is outdated, so B drops it.',
    },
  ],
  untilUs: 15 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.4,
});
