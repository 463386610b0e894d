import { brief, count } from '../strings/format.ts';
import type { Step } from './evidence.ts';

/** Steps that are closer than this would get the same time in seconds. */
const CLOSE_US = 60_000;

/** How long after `from` a step came, such as `+2.8 ms`; '' if that adds nothing. */
export function timeOf(step: Step, steps: readonly Step[], from: number): string {
  const us = (step.at ?? from) - from;
  if (us === 0 || steps[steps.indexOf(step) - 1]?.at === step.at) return '';
  const isClose = steps.some(
    (other) => other.at !== step.at && Math.abs((other.at ?? Infinity) - from - us) < CLOSE_US,
  );
  return `+${isClose && us >= 100_000 ? `${count(us / 1_000)} ms` : brief(us)}`;
}
