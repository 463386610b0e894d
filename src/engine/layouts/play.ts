import { fail, ok } from '../../base/result.ts';
import type { ZoneId } from '../../model/ids.ts';
import { LAYOUT_FAILURE_AT } from '../../model/layouts.ts';
import type { ReadLatencyRunResult, HealthyRunResult } from '../../model/layouts.ts';
import type { Report } from '../../model/report.ts';
import { citiesOf } from '../../scenario/document/cities.ts';
import { possibleFailuresOf } from '../../scenario/layouts/failures.ts';
import { scenarioWithLoad, READS_RUN_ID, readsScenario, healthyRunId } from '../../scenario/layouts/runs.ts';
import type { LayoutJobResult, LayoutJob } from '../../scenario/layouts/runs.ts';
import { createEngine } from '../engine.ts';
import { simulateLayoutFailure } from './failure.ts';
import { AckedWrites } from './acked-writes.ts';

/**
 * Plays one run of a cluster layout: healthy, with read clients, or with one failure. An error result says in one line why the layout
 * cannot be run.
 */
export function simulateLayoutJob(job: LayoutJob): LayoutJobResult {
  const failure = possibleFailuresOf(job.layout).find(({ id }) => id === job.run);
  if (failure !== undefined) return simulateLayoutFailure(job, failure);
  if (job.run === READS_RUN_ID) return playReads(job);
  const zone = job.layout.cluster.azs.find(({ id }) => healthyRunId(id) === job.run);
  return zone === undefined ? fail(`there is no failure ${job.run}`) : playRest(job, zone.id);
}

/**
 * Measures a healthy layout with its clients in `zone`. The run's first half is left out, since it has the elections and opens the
 * accounts.
 */
function playRest(job: LayoutJob, zone: ZoneId): LayoutJobResult {
  const engineResult = createEngine(scenarioWithLoad(job, zone, 2 * LAYOUT_FAILURE_AT), { history: false });
  if (!engineResult.ok) return engineResult;
  const engine = engineResult.value;
  engine.advance(LAYOUT_FAILURE_AT);
  const reportBefore = engine.report();
  const writes = new AckedWrites(engine.doc);
  engine.observe({ onRecord: (record) => writes.note(record) });
  engine.advance(2 * LAYOUT_FAILURE_AT);
  const reportAfter = engine.report();
  const cities = citiesOf(job.layout);
  const cityOf = (id: ZoneId) => cities.find(({ zones }) => zones.includes(id))?.id ?? id;
  const perWrite = (placeOf: (id: ZoneId) => string) => {
    const bytes = ({ traffic }: Report) =>
      traffic.byLink.reduce(
        (sum, link) => (placeOf(link.from) === placeOf(link.to) ? sum : sum + link.bytes),
        0,
      );
    return writes.count === 0 ? null : Math.round((bytes(reportAfter) - bytes(reportBefore)) / writes.count);
  };
  const run: HealthyRunResult = {
    is: 'rest',
    violated: reportAfter.outcome.safety.violated,
    writeMs: writes.medianMs(LAYOUT_FAILURE_AT, Infinity),
    crossZoneBytesPerWrite: perWrite((id) => id),
    crossCityBytesPerWrite: perWrite(cityOf),
  };
  return ok({ run, outcome: reportAfter.outcome });
}

function playReads(job: LayoutJob): LayoutJobResult {
  const scenario = readsScenario(job);
  const engineResult = createEngine(scenario, { history: false });
  if (!engineResult.ok) return engineResult;
  engineResult.value.advance(scenario.untilUs);
  const { reads, outcome } = engineResult.value.report();
  const reader = (id: string) => reads?.find((each) => each.id === id);
  const medianMs = (id: string) => {
    const medianLatencyMs = reader(id)?.latency?.p50Ms;
    return medianLatencyMs === undefined ? null : Math.round(10 * medianLatencyMs) / 10;
  };
  const cities = citiesOf(job.layout).flatMap(({ id }, i) =>
    reader(`leader-${i}`) === undefined
      ? []
      : [[id, { leaderMs: medianMs(`leader-${i}`), staleMs: medianMs(`stale-${i}`) }] as const],
  );
  const run: ReadLatencyRunResult = {
    is: 'reads',
    violated: outcome.safety.violated,
    cities: Object.fromEntries(cities),
  };
  return ok({ run, outcome });
}
