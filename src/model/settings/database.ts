import { US_PER_S } from '../time.ts';
import { integerSetting } from './setting.ts';
import type { Setting } from './setting.ts';

/** The settings of the SQL databases that changefeeds write to. */
export const DATABASE_SETTINGS = {
  /**
   * How long a core of a downstream database takes to execute one row. Above 0 the database can be a changefeed's bottleneck. Modeled: it
   * depends on the table's indexes and on the machine, so measure your own.
   */
  rowUs: { kind: { type: 'time', min: 0, max: US_PER_S }, real: 0, watchable: 0 } as Setting<number>,
  /** How many transactions a downstream database executes concurrently, if rows take time. Modeled: the CPU cores of its machine. */
  cores: integerSetting(1, 1_024, 8),
};
