import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { SYNCPOINTS_AND_REDO, DOWNSTREAM_CLUSTER } from './disasters.ts';
import { FOUR_ZONES, defineStory, STORY_CONFIG } from './story.ts';
import { bankAndJournal } from './table-parts.ts';

const DISASTER_AT = 6_700 * US_PER_MS;

export const irreversibleDdlStory = defineStory({
  id: 'ddl-no-way-back',
  title: 'Undo cannot reverse a TRUNCATE',
  shows:
    'A table is truncated after the last syncpoint, and then the upstream is lost. Undo refuses to run, because TRUNCATE produces no ' +
    'row changes to reverse. The redo log records the DDL along with the rows, so recovery can still roll forward.',
  seed: 12,
  untilUs: 14 * US_PER_S,
  cluster: {
    captures: [{ az: 'az-2' }, { az: 'az-3' }],
    recovery: DOWNSTREAM_CLUSTER,
    azs: FOUR_ZONES,
    splitKeys: ['t3_r0', 't998_r0'],
    tables: [{ name: 'journal' }],
    changefeeds: [{ id: 'cf-1', atUs: 0, startKey: 't1_r0', endKey: '', spans: 1, ...SYNCPOINTS_AND_REDO }],
  },
  config: STORY_CONFIG,
  workload: bankAndJournal(7),
  commands: [
    { at: 2_100 * US_PER_MS, do: 'ddl', op: 'truncateTable', table: 'journal' },
    { at: DISASTER_AT, do: 'disaster' },
    { at: 8 * US_PER_S, do: 'recover', way: 'undo' },
    { at: 10 * US_PER_S, do: 'recover', way: 'redo' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'The accounts and a journal are replicated to a downstream cluster, with syncpoints and a redo log.',
    },
    {
      id: 'pulled',
      on: { kind: 'ddl.pulled', nth: 1 },
      caption:
        'The journal is truncated. The owner logs the DDL, and the redo log cannot advance until a capture pulls the new, empty table.',
    },
    {
      id: 'lost',
      on: { at: DISASTER_AT },
      caption:
        'The upstream cluster is lost. The downstream has executed the TRUNCATE, which is later than its last syncpoint.',
    },
    {
      id: 'refused',
      on: { kind: 'recovery.refused', nth: 1 },
      caption: 'Undo refuses to run. TRUNCATE does not emit row deletions, so there is nothing to reverse.',
    },
    {
      id: 'redo',
      on: { kind: 'recovery.began', nth: 1 },
      caption: 'A second tool rolls forward from the redo log instead.',
    },
    {
      id: 'done',
      on: { kind: 'recovery.ended', nth: 1 },
      caption:
        'Redo has replayed the TRUNCATE and the later rows. Both tables match the upstream as of the redo log’s resolved ts.',
    },
  ],
});
