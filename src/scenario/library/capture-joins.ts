import { US_PER_S } from '../../model/time.ts';
import { defineStory, STORY_CONFIG } from './story.ts';
import { bankAndJournal, tablesClusterWithSink } from './table-parts.ts';

export const captureJoinsStory = defineStory({
  id: 'capture-joins',
  title: 'Captures join, and captures die',
  shows:
    'High availability from the first node on. One capture elects itself and replicates six tables. Two more join and get their share. ' +
    'Then a capture dies, and then the owner: each time the others take over from the checkpoint.',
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
      caption: 'A second capture registers in etcd. It has no table until the owner next balances them.',
    },
    {
      id: 'moves',
      on: { kind: 'span.state-changed', nth: 19 },
      caption:
        'Three tables move. Each is prepared on the new capture before the old one stops, so the checkpoint hardly waits.',
    },
    {
      id: 'third',
      on: { kind: 'capture.registered', nth: 3 },
      caption: 'A third capture joins, and will get a table from each of the others.',
    },
    {
      id: 'dead',
      on: { kind: 'process.crashed', nth: 1 },
      caption: 'Capture B dies. Its tables hold the checkpoint until its lease expires.',
    },
    {
      id: 'gone',
      on: { kind: 'capture.gone', nth: 1 },
      caption:
        'The lease has expired. The owner gives the two tables to the others, which start at the checkpoint.',
    },
    {
      id: 'owner',
      on: { kind: 'process.crashed', nth: 2 },
      caption: 'The owner dies. Nobody saves a checkpoint or moves a table now.',
    },
    {
      id: 'elected',
      on: { kind: 'owner.elected', nth: 2 },
      caption: 'Capture C is elected. It keeps the tables that it has, and takes the others.',
    },
  ],
});
