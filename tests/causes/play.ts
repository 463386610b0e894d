import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { engineOf } from '../../src/engine/testing.ts';
import { currentWaitsOf } from '../../src/model/cause.ts';
import type { Frame } from '../../src/model/frame.ts';
import { US_PER_MS } from '../../src/model/time.ts';
import type { TimerPreset } from '../../src/model/timers.ts';
import { scenarioOf } from './cases.ts';
import type { Injection, SetupId } from './cases.ts';

/** In ms. A harm lasts long enough for every timer that gets around it to run out. The steps are no multiples of any tick. */
export const SCHEDULES = {
  watchable: { checkTotalsAt: 4_030, repairAt: 13_030, step: 130, calm: 1_500, endAt: 90_000 },
  real: { checkTotalsAt: 12_030, repairAt: 57_030, step: 730, calm: 5_000, endAt: 240_000 },
} as const satisfies Record<TimerPreset, unknown>;

/** The frames of a run in which these harms are done and repaired, until nothing has waited for a while. `asked` comes a second after the harm. */
export function framesOf(
  setup: SetupId,
  timers: TimerPreset,
  injections: readonly Injection[],
  asked: readonly string[] = [],
  endAt: number = SCHEDULES[timers].endAt,
): Frame[] {
  const { checkTotalsAt, repairAt, step, calm } = SCHEDULES[timers];
  const script = [
    ...injections.map(({ action }) => `${checkTotalsAt}ms ${action}`),
    ...asked.map((action) => `${checkTotalsAt + 1_000}ms ${action}`),
    ...injections.map(({ repair }) => `${repairAt}ms ${repair}`),
  ];
  const engine = engineOf(changedScenario(scenarioOf(setup, timers), script), false);
  const frames: Frame[] = [];
  let waitedAt: number = repairAt;
  for (
    let at = step + (injections.length > 0 ? checkTotalsAt : 0);
    at < Math.min(endAt, waitedAt + calm);
    at += step
  ) {
    engine.advance(at * US_PER_MS);
    const frame = engine.frame();
    frames.push(frame);
    if (currentWaitsOf(frame.outcome).length > 0) waitedAt = Math.max(waitedAt, at);
  }
  if (engine.refusals.length > 0) throw new Error(`refused: ${JSON.stringify(engine.refusals)}`);
  return frames;
}
