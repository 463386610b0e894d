import { isImportedScenario } from '../../scenario/document/imported.ts';
import type { PlannedChartPoint, VaryPlan } from '../../scenario/trade-off/plan.ts';
import type { TradeOffRunResults } from '../../scenario/trade-off/report.ts';
import type { Page } from './page.ts';
import type { UiState, UiStore } from './store.ts';
import type { TradeOffRunner } from './trade-off-runner.ts';

/** The state of an open trade-off, in which the chart's x axis is a setting instead of time. The open run is one of its points. */
export interface TradeOffState {
  /** The object that computes the plot's points; null until its module is fetched. */
  readonly runner: TradeOffRunner | null;
  /** The runs to compute; null until there is a setting to vary. */
  readonly plan: VaryPlan | null;
  readonly answers: TradeOffRunResults;
  /** The point that the slider selects. */
  readonly chosen: PlannedChartPoint | null;
  readonly sentence: string;
}

export type TradeOffServices = Pick<Page, 'store' | 'controller' | 'startJobQueue'>;

/** Closes the trade-off plot. The run that is shown stays open. */
export function leaveTradeOff(store: UiStore): void {
  store.setState({ tradeOff: null });
}

/**
 * True if the trade-off plot is offered. Not in a series of lessons, which leads there from its last step, nor for an
 * imported cluster, which has no workload.
 */
export function isTradeOffPlotAvailable({ screen, scenario, embed }: UiState): boolean {
  return (
    screen.kind === 'run' &&
    scenario !== null &&
    !isImportedScenario(scenario) &&
    (embed === null || embed === 'story' || embed === 'latency')
  );
}

export function isComputingTradeOff({ tradeOff }: UiState): boolean {
  return tradeOff !== null && (tradeOff.runner === null || tradeOff.answers.includes(null));
}
