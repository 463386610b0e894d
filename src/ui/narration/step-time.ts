import { briefDuration, formatCount } from '../strings/format.ts';
import type { ProtocolStep } from './command-data.ts';

/** Steps closer together than this would show the same time in seconds, so their times are shown in milliseconds. */
const CLOSE_STEP_GAP_US = 60_000;

/** Formats how long after `from` a step came, such as `+2.8 ms`; '' if its time equals `from` or the previous step's. */
export function formatStepTime(step: ProtocolStep, steps: readonly ProtocolStep[], from: number): string {
  const elapsedUs = (step.at ?? from) - from;
  if (elapsedUs === 0 || steps[steps.indexOf(step) - 1]?.at === step.at) return '';
  const hasCloseNeighbour = steps.some(
    (other) =>
      other.at !== step.at && Math.abs((other.at ?? Infinity) - from - elapsedUs) < CLOSE_STEP_GAP_US,
  );
  return `+${hasCloseNeighbour && elapsedUs >= 100_000 ? `${formatCount(elapsedUs / 1_000)} ms` : briefDuration(elapsedUs)}`;
}
