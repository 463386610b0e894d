import type { SystemConfig } from '../config.ts';

/** An online setting of PD or TiKV. Numbers are in the unit of the simulated setting: µs, bytes or a count. */
export interface OptionSpec {
  /** The bounds of the simulated setting. */
  readonly min: number;
  readonly max: number;
  /** The simulated setting's value on production timers, and on fast ones. */
  readonly real: number;
  readonly watchable: number;
  /** Parses a value; null if it is malformed, or outside the bounds of the simulated setting. */
  readonly read: (text: string) => number | null;
  readonly text: (value: number) => string;
  readonly valueIn: (config: SystemConfig) => number;
}
