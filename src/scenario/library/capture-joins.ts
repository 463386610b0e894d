import { US_PER_S } from '../../model/time.ts';
import { defineStory, STORY_CONFIG } from './story.ts';
import { bankAndJournal, tablesClusterWithSink } from './table-parts.ts';

export const captureJoinsStory = defineStory({
  id: 'capture-joins',
  title: 'Captures join and fail over',
  shows:
    'This scenario demonstrates TiCDC’s high availability, starting from a single node. One capture becomes the owner and replicates six tables. Two more join ' +
    'and share the load. Then a capture crashes, followed by the owner. Each time, the remaining captures resume from the checkpoint.',
  seed: 4,
  untilUs: 40 * US_PER_S,
  stopWhenDrained: true,
  cluster: {
    ...tablesClusterWithSink('mysql://root@mysql-1:3306/'),
    captures: [{ az: 'az-1' }],
    tables: ['journal', 'loans', 'cards', 'fees', 'audit'].map((name) => ({ name })),
  },
  config: { ...STORY_CONFIG, ticdc: { ...STORY_CONFIG.ticdc, balanceIntervalUs: 3 * US_PER_S } },
  workload: bankAndJournal(19, 160),
  commands: [
    { at: 2 * US_PER_S, do: 'addCapture', az: 'az-2' },
    { at: 5 * US_PER_S, do: 'addCapture', az: 'az-3' },
    { at: 8 * US_PER_S, do: 'kill', process: 'capture-b' },
    { at: 14 * US_PER_S, do: 'kill', process: 'capture-a' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'One capture starts. It is the only candidate in etcd, so it becomes the owner and takes all six tables.',
    },
    {
      id: 'second',
      on: { kind: 'capture.registered', nth: 2 },
      caption:
        'A second capture registers in etcd. It stays idle until the owner next rebalances the tables.',
    },
    {
      id: 'moves',
      on: { kind: 'span.state-changed', nth: 19 },
      caption:
        'Three tables move. Each is prepared on the new capture before the old one stops, so the checkpoint barely pauses.',
    },
    {
      id: 'third',
      on: { kind: 'capture.registered', nth: 3 },
      caption: 'A third capture joins, and will get a table from each of the others.',
    },
    {
      id: 'dead',
      on: { kind: 'process.crashed', nth: 1 },
      caption: 'Capture B crashes. Its tables block the checkpoint until its lease expires.',
    },
    {
      id: 'gone',
      on: { kind: 'capture.gone', nth: 1 },
      caption:
        'The lease has expired. The owner reassigns both tables to the other captures, which resume from the checkpoint.',
    },
    {
      id: 'owner',
      on: { kind: 'process.crashed', nth: 2 },
      caption: 'The owner crashes. Without an owner, the checkpoint is not saved and tables cannot move.',
    },
    {
      id: 'elected',
      on: { kind: 'owner.elected', nth: 2 },
      caption: 'Capture C is elected owner. It keeps its own tables and takes over the rest.',
    },
  ],
});
