import { countWithNoun } from './words/amounts.ts';

/** The two sets of values in `settings/`: the timers of the real systems, and faster ones that make a run short enough to watch. */
export type TimerPreset = 'real' | 'watchable';

/** The names of the two sets of timers in flags, reports and the package. */
export const TIMERS_NAMES = ['production', 'fast'] as const;
export type TimersName = (typeof TIMERS_NAMES)[number];

export const TIMERS_BY_NAME: Readonly<Record<TimersName, TimerPreset>> = {
  production: 'real',
  fast: 'watchable',
};

/**
 * Most fast timers are this many times as fast as the production ones. Switching between the two sets scales the times of commands by the
 * same factor.
 */
export const FAST_TIMERS_SPEEDUP = 10;

/** Which timers, production or fast, the durations of a report were measured on. */
export interface TimersReport {
  readonly name: TimersName;
  /** The number of timer settings that the scenario overrides. */
  readonly changes: number;
}

/** Describes a run's timers, such as `shortened, with 3 changes`. */
export function timersText({ name, changes }: TimersReport): string {
  const label = name === 'fast' ? 'shortened' : name;
  return changes === 0 ? label : `${label}, with ${countWithNoun(changes, 'change')}`;
}
