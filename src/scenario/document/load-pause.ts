import type { TimeRange } from '../../model/range.ts';
import { type SimTime, US_PER_MS } from '../../model/time.ts';
import { settleTimeUs } from './continuation.ts';
import type { ScenarioCommand, ScenarioDoc } from './document.ts';

/**
 * Returns the two commands that pause the load during a long wait, which makes the wait cheap to compute. The load is back early enough
 * to be steady when the wait ends. Null if the wait is too short for that, if the load is off, or if a command changes it meanwhile.
 */
export function loadPauseBetween(
  { commands, config }: Pick<ScenarioDoc, 'commands' | 'config'>,
  from: SimTime,
  to: SimTime,
): readonly [pause: ScenarioCommand, resume: ScenarioCommand] | null {
  const settleUs = settleTimeUs(config);
  const last = commands.filter((command) => command.do === 'setLoad').findLast(({ at }) => at <= to);
  if (to - from < 2 * settleUs || last?.times === 0 || (last?.at ?? 0) > from) return null;
  const resumeAt = Math.floor((to - settleUs / 2) / US_PER_MS) * US_PER_MS;
  return [
    { at: from, do: 'setLoad', times: 0 },
    { at: resumeAt, do: 'setLoad', times: last?.times ?? 1 },
  ];
}

/** A wait that was skipped: a pause of the load that is as long as those of `loadPauseBetween`. */
export interface SkippedWait extends TimeRange {
  readonly commands: readonly [pause: ScenarioCommand, resume: ScenarioCommand];
}

export function skippedWaitsOf({
  commands,
  config,
}: Pick<ScenarioDoc, 'commands' | 'config'>): SkippedWait[] {
  const loads = commands.filter((command) => command.do === 'setLoad');
  return loads.flatMap((pause, i) => {
    const resume = loads[i + 1];
    const isSkip =
      pause.times === 0 &&
      resume?.times === (loads[i - 1]?.times ?? 1) &&
      resume.at - pause.at >= 1.5 * settleTimeUs(config) - US_PER_MS;
    return isSkip ? { from: pause.at, to: resume.at, commands: [pause, resume] as const } : [];
  });
}
