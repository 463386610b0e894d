import { CDC_CLUSTER } from './cdc-cluster.ts';
import { atSeconds } from './scripted-story.ts';
import { defineStory, STORY_CONFIG, OPTIMISTIC_BANK } from './story.ts';

const BANK = {
  ...OPTIMISTIC_BANK,
  kind: 'bank',
  threads: 1,
  accounts: 5,
  thinkUs: atSeconds(0.15),
  endAtUs: atSeconds(8),
  lockTtlMs: 500,
} as const;

export const bidirectionalStory = defineStory({
  id: 'both-directions',
  title: 'Bidirectional replication (tiflow#10925)',
  shows:
    'Each cluster serves five accounts and replicates them to the other. The sink tags its writes, and stores do not send tagged rows ' +
    'to the reverse changefeed. Without R-BDR-SOURCE, a restarted capture omits the tag, so old balances loop back and overwrite new ' +
    'ones.',
  seed: 3,
  cluster: {
    ...CDC_CLUSTER,
    changefeeds: [{ id: 'cf-1', atUs: 0, startKey: '', endKey: '', spans: 1, bdrMode: true }],
  },
  config: STORY_CONFIG,
  workload: [
    { ...BANK, id: 'here' },
    { ...BANK, id: 'there', cluster: 'recovery', firstAccount: 5 },
  ],
  commands: [
    { at: atSeconds(2.5), do: 'kill', process: 'capture-a' },
    { at: atSeconds(3), do: 'restart', process: 'capture-a' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Each cluster accepts writes to five accounts, and has a capture that replicates them to the other.',
    },
    {
      id: 'marked',
      on: { kind: 'sink.wrote', nth: 1 },
      caption:
        'Every replicated row is tagged with a source ID. Stores filter these rows out of their streams, so changes do not loop back.',
    },
    {
      id: 'dies',
      on: { at: atSeconds(2.5) },
      caption: 'The upstream cluster’s capture crashes. Replication in the other direction continues.',
    },
    {
      id: 'back',
      on: { kind: 'owner.elected', nth: 3 },
      caption: 'The capture restarts and catches up. It must keep tagging its writes.',
    },
    {
      id: 'equal',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'The workload has finished, and all ten accounts match in both clusters.',
    },
  ],
  untilUs: atSeconds(13),
  stopWhenDrained: true,
  rate: 0.4,
});
