import type { Gap, Outcome, RunResult } from '../../model/outcome.ts';
import { isStuck } from '../../model/outcome.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { Caveat } from '../../model/verdict.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { weightOf } from '../../scenario/document/imported.ts';
import type { Standing } from '../analysis/findings.ts';
import type { Run } from '../run/run.ts';
import { deliveryOf, lostOf, lostWrites } from './delivery.ts';
import { caveatsOf } from './not-judged.ts';

/** How a run has gone up to its moment, with the caveats in full. The frame and the report both get it from here. */
export function outcomeOf(run: Run, standing: Standing): { outcome: Outcome; caveats: readonly Caveat[] } {
  const delivery = deliveryOf(run, standing);
  const caveats = caveatsOf(run, standing, delivery);
  const violated = standing.checks.filter(({ violations }) => violations > 0);
  const service = run.watch.service.report(run.world);
  const gaps = service.gaps.map((gap) => weighted(gap, run.scenario));
  const parts = {
    atMs: run.world.now / US_PER_MS,
    safety: {
      judged: standing.checks.filter(({ evaluations }) => evaluations > 0).length,
      violated: violated.map(({ id }) => id),
      noticed: violated.filter(({ noticeable }) => noticeable).map(({ id }) => id),
    },
    service: { ...service, gaps, lost: lostWrites(caveats) },
    delivery,
    lost: lostOf(caveats),
    damage: caveats.filter(({ kind }) => kind === 'damage').map(({ says }) => says),
    notJudged: caveats
      .filter(({ kind }) => kind === 'not-judged')
      .map(({ why = 'check', says }) => ({ why, says })),
    atRest: run.atRest,
  };
  return { outcome: { result: resultOf(parts), ...parts }, caveats };
}

function weighted(gap: Gap, scenario: ScenarioDoc): Gap {
  const standsFor = gap.regions.map((region) => weightOf(scenario, region));
  return standsFor.some((weight) => weight !== 1) ? { ...gap, standsFor } : gap;
}

function resultOf({ safety, service, delivery, damage, notJudged }: Omit<Outcome, 'result'>): RunResult {
  if (safety.violated.length > 0) return 'broken';
  const lacksService = service.stalled || service.failed + service.failedReads + service.blockedThreads > 0;
  const lacksDelivery = delivery.some((each) => isStuck(each) || each.wrong > 0);
  if (lacksService || lacksDelivery || damage.length > 0) return 'degraded';
  return notJudged.length > 0 ? 'unjudged' : 'ok';
}
