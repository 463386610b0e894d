// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import { differencesBetweenRuns } from '../../src/engine/outcome/comparison.ts';
import { changedScenario, playToEnd } from '../../src/engine/outcome/testing.ts';
import { timeThresholdsOf } from '../../src/engine/outcome/thresholds.ts';
import { triesComparison } from '../../src/headless/tries.ts';
import { orThrow } from '../../src/model/arguments.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { withLightLoad } from '../light.ts';
import { partOf, TEST_ALL } from '../matrix.ts';
import { RUN_KINDS } from '../run-kinds.ts';

/** Tests that "Nothing is amiss" is reported for every run without an incident, and never for one with a lasting incident. */

const ALL_CLEAR = /^The cluster is healthy and needs no intervention/;
const CASES = (TEST_ALL ? RUN_KINDS : partOf(RUN_KINDS)).flatMap((kind) =>
  (TEST_ALL ? [1, 2, 3] : [1]).map((seed) => ({ ...kind, seed })),
);

const HARMLESS = ['put key=harmless value=1', 'setLoad times=1', 'reroll salt=5'];

/** Returns the commands of random incidents that never heal by themselves. */
function lastingIncidents({ cluster }: ScenarioDoc, rng: Rng): string[][] {
  const [first, ...others] = cluster.azs.map(({ id }) => id);
  const addUs = rng.between(2_000, 30_000);
  return [
    others.map((zone) => `fault id=to-${zone} fault=slow-link from=az:${first} to=az:${zone} addUs=${addUs}`),
    cluster.stores.map((_, i) => `fault id=disk-${i} fault=slow-disk process=store-${i + 1} addUs=${addUs}`),
    ...cluster.changefeeds.slice(0, 1).map(({ id }) => [`pauseChangefeed changefeed=${id}`]),
  ];
}

function drawn({ name, busy, seed, scenario: kind }: (typeof CASES)[number]) {
  const rng = Rng.fromSeed(seed).fork(name);
  const pick = <T>(list: readonly T[]) => must(list[rng.below(list.length)], 'a choice');
  const at = rng.between(busy.from, (busy.from + busy.to) >> 1);
  const until = at + 4 * timeThresholdsOf(kind).electionUs;
  const calm = changedScenario({ ...withLightLoad(kind, 20), commands: [], beats: [], untilUs: until }, [
    `${rng.between(0, at >> 1)}us ${pick(HARMLESS)}`,
  ]);
  const incidentAt = rng.between(at >> 1, at);
  const script = pick(lastingIncidents(calm, rng)).map((text) => `${incidentAt}us ${text}`);
  return { calm, script, at, until };
}

async function verdictOf(scenario: ScenarioDoc, at: number, until: number): Promise<string> {
  return orThrow(await triesComparison({ scenario, at, until, tries: [], base: null })).report.verdict;
}

test.each(CASES)(
  'without an incident nothing is amiss: $name, seed $seed',
  async (each) => {
    const { calm, at, until } = drawn(each);
    expect(await verdictOf(calm, at, until), JSON.stringify([at, calm.commands])).toMatch(ALL_CLEAR);
  },
  300_000,
);

test.each(CASES)(
  'an all-clear beside a lasting incident means that Compare finds nothing: $name, seed $seed',
  async (each) => {
    const { calm, script, at, until } = drawn(each);
    const troubled = changedScenario(calm, script);
    const played = (scenario: ScenarioDoc) => ({ ...playToEnd(scenario).report(), scenario });
    const isAllClear = ALL_CLEAR.test(await verdictOf(troubled, at, until));
    const effects = isAllClear ? orThrow(differencesBetweenRuns(played(calm), played(troubled))) : [];
    expect(
      effects.filter(({ a, b }) => b > a),
      JSON.stringify([at, troubled.commands]),
    ).toEqual([]);
  },
  300_000,
);
