import type { EntityRef } from '../../model/inspection.ts';
import type { SimTime } from '../../model/time.ts';
import { refTo } from '../base/refs.ts';
import type { Controller } from './controller.ts';
import { lessonIfOpen } from './lesson.ts';
import { brokenRuleOf } from './screen.ts';
import type { UiState } from './store.ts';
import { stateWithToolOpen } from './tools.ts';

/** True if a waterfall chart can be opened. It needs the tool panel, which lessons and the screen that explains a broken rule lack. */
export function canOpenWaterfall(state: UiState): boolean {
  return lessonIfOpen(state) === null && brokenRuleOf(state.screen) === null;
}

/** Selects a write or a lag, and opens its waterfall chart in the inspector. */
export function openWaterfall(controller: Controller, ref: EntityRef): void {
  controller.pause();
  controller.store.setState(stateWithToolOpen('inspector'));
  controller.select(ref);
}

export async function explainSlowestWrite(controller: Controller, from: SimTime, to: SimTime): Promise<void> {
  const write = await controller.ask((engine) => engine.slowestWrite(from, to));
  if (write !== null) openWaterfall(controller, refTo.write(write));
}

/** Opens the waterfall chart of the worst lag in a time range: of the changefeed or view `only`, or of any if that is null. */
export async function explainWorstLag(
  controller: Controller,
  from: SimTime,
  to: SimTime,
  only: string | null,
): Promise<void> {
  const lag = await controller.ask((engine) => engine.worstLag(from, Math.floor(to), only));
  if (lag !== null) openWaterfall(controller, refTo.lag(lag));
}
