// @module-tag long

import { afterEach, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import {
  randomSyntheticCluster,
  pdCtlRegionOutput,
  pdCtlStoreOutput,
} from '../../src/dump/synthetic-cluster.ts';
import type { SyntheticCluster } from '../../src/dump/synthetic-cluster.ts';
import { scenarioOfImportedCluster } from '../../src/dump/document/index.ts';
import { planClusterChange } from '../../src/dump/plan/index.ts';
import { clusterFromTexts } from '../../src/dump/testing.ts';
import { createEngine } from '../../src/engine/index.ts';
import { outcomeInEnglish } from '../../src/engine/outcome/testing.ts';
import type { Action } from '../../src/model/command.ts';
import { asStoreId } from '../../src/model/ids.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { formatLongDuration } from '../../src/ui/strings/format.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';
import { loadLanguage } from '../../src/ui/strings/index.ts';
import { outageAndProgressCurves } from '../../src/ui/cluster/board/imported-curves.ts';
import { storeBarsAt } from '../../src/ui/cluster/board/imported-stores.ts';

/** The picture and the sentence of an imported cluster, held against the sketch that it was made of. */

const S = 1_000_000;
/** Each Region of the run stands for so many, as in a dump that was reduced. */
const JOINED = 7;
const SKETCH: SyntheticCluster = {
  stores: randomSyntheticCluster(1, 1).stores,
  regions: randomSyntheticCluster(12, 1).regions.map((region, i) =>
    i === 4 ? { ...region, voters: [14, 15, 17], leader: 14 } : region,
  ),
};
const heldBy = (store: number) => SKETCH.regions.filter(({ voters }) => voters.includes(store)).length;

function documentOf(sketch: SyntheticCluster, change?: string): ScenarioDoc {
  const imported = clusterFromTexts(pdCtlStoreOutput(sketch), pdCtlRegionOutput(sketch));
  const plan = change === undefined ? null : planClusterChange(imported, change);
  if (plan?.ok === false) throw new Error(plan.error.join());
  return must(scenarioOfImportedCluster(imported, { plan: plan?.value }).scenario, 'a document');
}

function watch(scenario: ScenarioDoc) {
  const built = createEngine(scenario, { history: true });
  if (!built.ok) throw new Error(built.error);
  const engine = built.value;
  const counts = () => must(engine.frame().census, 'the counts');
  return {
    engine,
    census: counts,
    act: (action: Action) => expect(engine.act(action).ok).toBe(true),
    sentence: () => narrateRun(engine, scenario).plain,
    bars: () => storeBarsAt(scenario, engine.frame(), counts()).zones.flatMap(({ bars }) => bars),
    curves: () =>
      outageAndProgressCurves(
        scenario,
        counts(),
        engine.series(0, S, 200).census ?? [],
        engine.at,
        engine.at,
      ),
  };
}

afterEach(() => loadLanguage('en'));

test('stopped Regions are counted in the operator’s numbers, also in the past and after another future', () => {
  const plain = documentOf(SKETCH);
  const regions = plain.cluster.regions?.map((region) => ({ ...region, standsFor: JOINED }));
  const {
    engine,
    census: counts,
    act,
    sentence,
    bars,
    curves,
  } = watch({
    ...plain,
    cluster: { ...plain.cluster, regions: must(regions, 'Regions') },
  });
  engine.advance(S / 2);
  expect(sentence()).toMatch(/^Your cluster/);
  expect(bars().map(({ realId, replicas }) => [realId, replicas])).toEqual(
    SKETCH.stores.map(({ id }) => [id, JOINED * heldBy(id)]),
  );
  act({ do: 'killAz', az: 'az-2' });
  engine.advance(4 * S);
  expect(counts().stopped).toEqual([{ id: SKETCH.regions[4]?.id, hasMajority: false }]);
  expect(sentence()).toBe('AZ 2 is down: 7 of 84 Regions are unavailable, without a majority.');
  const led = SKETCH.regions.filter(({ leader = 0 }) => leader >= 14 && leader <= 16).length;
  expect(Math.max(...curves().stopped.map(({ value }) => value))).toBe(JOINED * led);

  engine.seek(S);
  expect(curves().stopped.at(-1)).toEqual({ at: S, value: JOINED * led });
  expect(sentence()).toMatch(/^You powered off AZ 2\. .* 7 of them without a majority\.$/);
  act({ do: 'restartAz', az: 'az-2' });
  engine.advance(5 * S);
  expect(curves().stopped.at(-1)).toEqual({ at: 5 * S, value: 0 });
  expect(sentence()).toMatch(`Every Region is available again. Up to ${JOINED * led} were unavailable`);
  engine.seek(S / 4);
  expect(curves().stopped.map(({ value }) => value)).toEqual([0, 0]);
});

test('a leaving store drains into its neighbours, and the last sentence has the figures of the trace', async () => {
  const scenario = documentOf(SKETCH, 'remove 11');
  const { engine, sentence, bars, curves } = watch(scenario);
  // The Region with two voters in one zone moves too.
  const moves = heldBy(11) + 1;
  engine.advance(S);
  expect(sentence()).toMatch(
    new RegExp(`^PD has ${moves} replicas to move\\. Times here match those in your cluster\\.$`),
  );
  expect(bars()[0]).toMatchObject({ realId: 11, is: 'leaving', replicas: heldBy(11) });
  engine.advance(scenario.untilUs);
  expect(bars()[0]).toMatchObject({ is: 'gone', began: heldBy(11), replicas: 0 });
  expect(bars().reduce((sum, { replicas }) => sum + replicas, 0)).toBe(3 * SKETCH.regions.length);
  expect(curves().done.at(-1)?.value).toBe(moves);
  const took = formatLongDuration(must(engine.report().rehearsal, 'a rehearsal').realS * S);
  expect(sentence()).toMatch(
    new RegExp(
      `^Done after ${took} in your cluster: moved ${moves} replicas \\(.*iB\\), .* across zones\\.$`,
    ),
  );
  await loadLanguage('zh');
  expect(sentence()).toMatch(`实际用时 ${took} 后完成：迁移了 ${moves} 个副本`);
});

test('the outcome counts Regions in the operator’s numbers too', () => {
  const plain = documentOf(SKETCH);
  const regions = must(plain.cluster.regions, 'Regions').map((region) => ({ ...region, standsFor: JOINED }));
  const { engine, act } = watch({ ...plain, cluster: { ...plain.cluster, regions } });
  engine.advance(S / 2);
  for (const az of ['az-1', 'az-2', 'az-3']) act({ do: 'killAz', az });
  engine.advance(3 * S);
  expect(outcomeInEnglish(engine.frame().outcome)).toContain(
    `${JOINED * regions.length} Regions have been unavailable`,
  );
});

test('a rehearsal that the end cuts short is not judged', () => {
  const outcomeOf = (scenario: ScenarioDoc) => {
    const { engine } = watch(scenario);
    engine.advance(scenario.untilUs);
    return engine.frame().outcome;
  };
  const scenario = documentOf(SKETCH, 'remove 11');
  expect(outcomeOf({ ...scenario, untilUs: S / 2 })).toMatchObject({
    result: 'unjudged',
    notJudged: [{ why: 'recovery' }],
  });
  expect(outcomeOf(scenario).result).toBe('ok');
});

test('a plan that the visitor cancels is not called done', () => {
  const scenario = documentOf(SKETCH, 'remove 11');
  const { engine, act, sentence } = watch(scenario);
  engine.advance(S / 2);
  act({ do: 'cancelDeleteStore', store: asStoreId(11) });
  engine.advance(scenario.untilUs);
  expect(sentence()).toMatch(/^Store 11 stays in service, contrary to the plan\. PD /);
  expect(sentence()).not.toMatch('Done');
});

test.each([
  ['restart 5s', /^Done after .* in your cluster: restarted 9 stores\./],
  ['replicas 1', /^Done after .* in your cluster: removed 24 replicas\.$/],
])('the rehearsal of "%s" ends with its result', (change, result) => {
  const scenario = documentOf(SKETCH, change);
  const { engine, sentence } = watch(scenario);
  engine.advance(scenario.untilUs);
  expect(sentence()).toMatch(result);
});

test('an Offline store without a plan is emptied, or PD’s reason is given', () => {
  const sentenceWith = (ids: readonly number[]) => {
    const { engine, sentence } = watch(
      documentOf({
        stores: ids.map((id) => ({ id, state: id === 11 ? 'Offline' : 'Up' })),
        regions: [{ id: 700, voters: [11, 12, 13], mib: 1 }],
      }),
    );
    engine.advance(6 * S);
    return sentence();
  };
  expect(sentenceWith([11, 12, 13, 14])).toMatch(/^Store 11 is empty at .* PD moved 1 replica\.$/);
  expect(sentenceWith([11, 12, 13])).toBe(
    'Stalled with 1 replica on store 11. No store can take a replica of Region 700.',
  );
});

test('the operator’s clock has at most two units', () => {
  expect([1.5, 59.7, 6_125, 86_390, 273_600].map((s) => formatLongDuration(s * S))).toEqual([
    '1.5 s',
    '1 min',
    '1 h 42 min',
    '1 d',
    '3 d 4 h',
  ]);
});
