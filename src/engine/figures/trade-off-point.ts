import type { Outcome } from '../../model/outcome.ts';
import { hasSyncpointsOrRedo } from '../../model/recovery.ts';
import { crashedRunResults, type PointResults } from '../../model/trade-off.ts';
import type { TradeOffRemark } from '../../model/words/trade-off.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { AnalysisHistory } from '../analysis/analysis-history.ts';
import { outcomeOf } from '../outcome/outcome.ts';
import { tradeOffPointOf } from '../outcome/trade-off-point.ts';
import type { Run } from '../run/run.ts';
import { startRun } from '../run/start.ts';
import { summarizeTimeRange } from './summary.ts';
import { RunMeter } from './meter.ts';

/** Plays the whole run for one point of a trade-off chart. A crash loses only that point. */
export function simulateTradeOffPoint(scenario: ScenarioDoc): PointResults {
  try {
    const startResult = startRun(scenario, false);
    return startResult.ok ? play(startResult.value) : crashedRunResults(startResult.error);
  } catch (error) {
    return crashedRunResults(error);
  }
}

/** Plays a run and measures it as the page does, but keeps no keyframes and no trace. */
function play(run: Run): PointResults {
  const analysis = new AnalysisHistory(run.scenario, true);
  const meter = new RunMeter(run);
  run.observe(meter);
  run.checker = analysis;
  run.advance(run.scenario.untilUs, Infinity);

  const { outcome } = outcomeOf(run, analysis.checkResults(run));
  const { figures, streams } = summarizeTimeRange(
    { run, meter, analysis: analysis.analysis },
    0,
    run.world.now,
  );
  const tooShort = whyTooShort(run, meter, analysis, outcome);
  return (streams.length > 0 ? streams : [{ figures }]).map((each) => ({
    ...tradeOffPointOf(outcome, run.schedule.refusals, each.figures, tooShort),
    fingerprint: run.world.fingerprint.hex(),
  }));
}

/**
 * Returns a note if the run is too short to show how often the recovery point, or the checkpoint of a changefeed or view, advances;
 * otherwise null.
 */
function whyTooShort(
  { scenario, world: { now } }: Run,
  meter: RunMeter,
  { analysis }: AnalysisHistory,
  { delivery }: Outcome,
): TradeOffRemark | null {
  const hadDisaster = scenario.commands.some((each) => each.do === 'disaster' && each.at <= now);
  const reasonKind = hadDisaster ? 'earlyDisaster' : 'shortRun';
  if (scenario.cluster.changefeeds.some(hasSyncpointsOrRedo) && analysis.losses.isInFirstPeriod(now))
    return { is: reasonKind, about: '' };
  const isRunning = (id: string) =>
    hadDisaster || delivery.some((each) => each.id === id && each.state === 'following');
  const [subjectId] =
    [...meter.changefeeds, ...meter.views].find(([id, log]) => isRunning(id) && log.isInFirstPeriod(now)) ??
    [];
  return subjectId === undefined ? null : { is: reasonKind, about: subjectId };
}
