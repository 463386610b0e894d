import { briefDuration, formatCount } from '../strings/format.ts';
import type { ProtocolStep } from './command-data.ts';

/** Steps closer together than this would show the same time in seconds, so their times are shown in milliseconds. */
const CLOSE_US = 60_000;

/** Formats how long after `from` a step came, such as `+2.8 ms`; '' if its time equals `from` or the previous step's. */
export function formatStepTime(step: ProtocolStep, steps: readonly ProtocolStep[], from: number): string {
  const us = (step.at ?? from) - from;
  if (us === 0 || steps[steps.indexOf(step) - 1]?.at === step.at) return '';
  const isClose = steps.some(
    (other) => other.at !== step.at && Math.abs((other.at ?? Infinity) - from - us) < CLOSE_US,
  );
  return `+${isClose && us >= 100_000 ? `${formatCount(us / 1_000)} ms` : briefDuration(us)}`;
}
