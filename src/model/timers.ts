import { counted } from './words/amounts.ts';

/** The two columns of `settings/`: the timers of the real systems, and the faster ones of the stories. */
export type Timers = 'real' | 'watchable';

/** What flags, reports and the package call them. */
export const TIMERS_NAMES = ['production', 'fast'] as const;
export type TimersName = (typeof TIMERS_NAMES)[number];

export const TIMERS_BY_NAME: Readonly<Record<TimersName, Timers>> = { production: 'real', fast: 'watchable' };

/** Most watchable timers are so many times as fast as the real ones, and a script is stretched by as much. */
export const TIMERS_FACTOR = 10;

/** The timers that the durations of a report were measured on. */
export interface TimersReport {
  readonly name: TimersName;
  /** How many timer settings have a value of the scenario's own. */
  readonly changes: number;
}

/** `fast and 3 changes`. */
export function timersText({ name, changes }: TimersReport): string {
  return changes === 0 ? name : `${name} and ${counted(changes, 'change')}`;
}
