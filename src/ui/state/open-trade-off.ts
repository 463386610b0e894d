import type { Viewpoint } from '../../scenario/link/viewpoint.ts';
import type { TradeOffState, TradeOffServices } from './trade-off.ts';

/** Opens the trade-off plot for the current scenario. Resolves when the run of its first point is shown. */
export async function openTradeOffPlot(
  services: TradeOffServices,
  { vary = '', point, at = null }: Partial<Viewpoint> = {},
): Promise<void> {
  const { store, controller } = services;
  const pendingState: TradeOffState = { runner: null, plan: null, answers: [], chosen: null, sentence: '' };
  const paused = controller.intend(() => undefined, { playing: false });
  store.setState({ tradeOff: pendingState });
  const [{ TradeOffRunner }] = await Promise.all([import('./trade-off-runner.ts'), paused]);
  const { tradeOff, history } = store.getState();
  if (tradeOff === pendingState && history !== null)
    await new TradeOffRunner(services, history.present).begin(vary, point, at);
}
