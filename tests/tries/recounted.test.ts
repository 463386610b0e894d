// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import { timeThresholdsOf } from '../../src/engine/outcome/thresholds.ts';
import { compareTries } from '../../src/engine/tries/comparison.ts';
import { orThrow } from '../../src/model/arguments.ts';
import type { Action } from '../../src/model/command.ts';
import { asStoreId } from '../../src/model/ids.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { referenceOf } from '../../src/scenario/document/incident.ts';
import { scenarioOfTry } from '../../src/scenario/document/tries.ts';
import { about, LAG_SLACK_US, recorded } from '../figures/ranges.ts';
import { countWrites, recountWorstLagUs, recountWorstViewAgeUs, writesOf } from '../figures/recount.ts';
import { withLightLoad } from '../light.ts';
import { partOf, TEST_ALL } from '../matrix.ts';
import { RUN_KINDS } from '../run-kinds.ts';

/** Checks the reported figures of random remedies against a replay of each from time 0, and against a recount of that run's trace. */

const MS = 1_000;
const SAMPLE_US = 100 * MS;

function drawnActions({ cluster }: ScenarioDoc, rng: Rng): Action[] {
  const store = asStoreId(1 + rng.below(cluster.stores.length));
  const captures = cluster.captures.length === 0 ? [] : (['kill', 'drainCapture'] as const);
  return [
    { do: 'kill', process: `store-${store}` },
    { do: 'evictLeader', store },
    { do: 'transferLeader', region: 1, store },
    { do: 'kill', process: 'pd-1' },
    ...captures.map((kind) => ({ do: kind, process: 'capture-a' })),
  ];
}

function playedReference(scenario: ScenarioDoc, until: number): readonly TraceRecord[] {
  const { engine, records } = recorded({ ...referenceOf(scenario), untilUs: until });
  engine.advance(until);
  return records;
}

const CASES = partOf(RUN_KINDS).flatMap((kind) =>
  (TEST_ALL ? [1, 2] : [1]).map((seed) => ({ ...kind, seed })),
);

test.each(CASES)(
  'the figures of random tries are those of their own runs: $name, seed $seed',
  ({ name, busy, seed, ...kind }) => {
    const rng = Rng.fromSeed(seed * 1_000 + name.length);
    const scenario = withLightLoad(kind.scenario, 20);
    const { electionUs, waitsUs } = timeThresholdsOf(scenario);
    const at = busy.from + rng.below((busy.to - busy.from) / 2);
    const until = at + 7 * electionUs;
    const actions = drawnActions(scenario, rng);
    const drawn = (afterUs: number) => ({
      at: at + afterUs,
      ...must(actions[rng.below(actions.length)], 'an action'),
    });
    const request = { scenario, at, until, tries: [[drawn(0)], [drawn(0), drawn(rng.below(electionUs))]] };
    const report = orThrow(compareTries(request));
    expect(report.tries.map(({ index }) => index).toSorted((a, b) => a - b)).toEqual([0, 1, 2]);
    let reference: readonly TraceRecord[] | undefined;
    for (const result of report.tries) {
      const commands = request.tries[result.index - 1] ?? [];
      const where = JSON.stringify({ at, commands });
      const { engine, records } = recorded(scenarioOfTry(request, commands));
      const outageMs = () => engine.frame().outcome.service.withoutServiceMs;
      engine.advance(at);
      const outageBeforeMs = outageMs();
      engine.advance(until);
      const end = engine.at;
      const writes = writesOf(records);
      const disasterAt = scenario.commands.find((command) => command.do === 'disaster')?.at ?? Infinity;
      const lagsUs = [
        ...scenario.cluster.changefeeds.map(({ id }) => recountWorstLagUs(records, id, at, end)),
        ...(scenario.cluster.streaming ?? []).map(() => recountWorstViewAgeUs(records, at, end) ?? 0),
      ];
      expect(result, where).toMatchObject({
        fingerprint: engine.frame().fingerprint,
        withoutServiceMs: expect.closeTo(outageMs() - outageBeforeMs, 0) as unknown,
        worstLagMs: lagsUs.length === 0 ? null : about(Math.max(...lagsUs), LAG_SLACK_US),
        ...(end < disasterAt && { failedWrites: countWrites(writes, at, end, waitsUs).failed }),
      });
      if (result.recoveredAfterMs === null) continue;
      // After the reported recovery, no write may wait as long as an election takes, and the lag must stay normal.
      const from = at + result.recoveredAfterMs * MS;
      const slowest = Math.max(
        0,
        ...writes.flatMap((write) => (write.at > from ? (write.until ?? end) - write.at : [])),
      );
      if (!name.includes('deadlock') && !name.includes('statement'))
        expect(slowest, where).toBeLessThan(electionUs);
      const id = scenario.cluster.changefeeds[0]?.id;
      if (id === undefined || end >= disasterAt) continue;
      // The worst lag must be within 500 ms of the baseline's, plus two sample intervals, since sampling can miss either run's peak.
      reference ??= playedReference(scenario, until);
      const usualUs = recountWorstLagUs(reference, id, Math.max(0, from - 3 * electionUs), end);
      expect(recountWorstLagUs(records, id, from, end), where).toBeLessThan(
        usualUs + 500 * MS + 2 * SAMPLE_US,
      );
    }
  },
  300_000,
);
