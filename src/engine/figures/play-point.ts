import { crashedPoint, type PointAnswer } from '../../model/trade-off.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { AnalysisHistory } from '../analysis/analysis-history.ts';
import { outcomeOf } from '../outcome/outcome.ts';
import { judgePoint } from '../outcome/point.ts';
import type { Run } from '../run/run.ts';
import { startRun } from '../run/start.ts';
import { summaryOf } from './summary.ts';
import { attach, Meter } from './meter.ts';

/** Plays one whole run of a trade-off. A crash costs only its own point. */
export function playPoint(scenario: ScenarioDoc): PointAnswer {
  try {
    const started = startRun(scenario, false);
    return started.ok ? play(started.value) : crashedPoint(started.error);
  } catch (error) {
    return crashedPoint(error);
  }
}

/** It is measured as in the page, but keeps no keyframes and no trace. */
function play(run: Run): PointAnswer {
  const witness = new AnalysisHistory(run.scenario, true);
  const meter = attach(new Meter(run), run);
  run.witness = witness;
  run.advance(run.scenario.untilUs, Infinity);

  const { outcome } = outcomeOf(run, witness.standing(run));
  const { figures, streams } = summaryOf({ run, meter, analysis: witness.analysis }, 0, run.world.now);
  return (streams.length > 0 ? streams : [{ figures }]).map((each) => ({
    ...judgePoint(outcome, run.conductor.refusals, each.figures),
    fingerprint: run.world.fingerprint.hex(),
  }));
}
