import { isImported } from '../../scenario/document/imported.ts';
import { designOf } from '../../scenario/library/design-of.ts';
import type { PlannedPoint, VaryPlan } from '../../scenario/trade-off/plan.ts';
import type { PointAnswers } from '../../scenario/trade-off/report.ts';
import { framedLesson } from './lesson.ts';
import type { Page } from './page.ts';
import type { UiState, UiStore } from './store.ts';
import type { TradeOffRunner } from './trade-off-runner.ts';

/** The chart shows a setting in place of time. The open run is then one of its points. */
export interface TradeOff {
  /** Null until its code is fetched. */
  readonly runner: TradeOffRunner | null;
  /** Null until there is something to vary. */
  readonly plan: VaryPlan | null;
  readonly answers: PointAnswers;
  /** The point that the slider stands on. */
  readonly chosen: PlannedPoint | null;
  readonly sentence: string;
}

export type TradeOffParts = Pick<Page, 'store' | 'controller' | 'engine' | 'startJobWorker'>;

/** The run on the stage stays. */
export function leaveTradeOff(store: UiStore): void {
  store.setState({ tradeOff: null });
}

/** A path leads there from its last step, and an imported cluster has no load. */
export function offersTradeOff({ screen, scenario, embed }: UiState): boolean {
  return (
    screen.kind === 'run' &&
    scenario !== null &&
    !isImported(scenario) &&
    (embed === null || embed === 'story' || embed === 'latency')
  );
}

/** A design has the switch to Trade-off in view. Elsewhere it is in the card of the chart's title, if there is one. */
export function showsAxisSwitch(state: UiState, hasCard: boolean): boolean {
  if (!offersTradeOff(state) || framedLesson(state) !== null) return false;
  return !hasCard || state.tradeOff !== null || designOf(state.scenario) !== null;
}

export function isVarying({ tradeOff }: UiState): boolean {
  return tradeOff !== null && (tradeOff.runner === null || tradeOff.answers.includes(null));
}
