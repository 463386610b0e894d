// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { candidatesOf } from '../../src/engine/tries/candidates.ts';
import { toEnd } from '../../src/engine/tries/comparison.ts';
import { BranchPoint } from '../../src/engine/tries/branch-point.ts';
import { triesComparison } from '../../src/headless/tries.ts';
import { orThrow } from '../../src/model/arguments.ts';
import { runbookWordsEn } from '../../src/model/words/runbook.ts';
import { runbookOf } from '../../src/scenario/actions/runbook.ts';
import { parseScenario } from '../../src/scenario/document/parse.ts';
import { drawsOf, partOf, TEST_ALL } from '../matrix.ts';
import { RUN_KINDS } from '../run-kinds.ts';

/** Tests the search for remedies on incidents whose remedy does not follow directly from the root cause. */

const S = 1_000_000;
const RAW = { kind: 'mixed', id: 'load', threads: 3, keys: 48, thinkUs: '300ms', endAtUs: '1h' };
const BANK = {
  kind: 'bank',
  id: 'bank',
  threads: 2,
  accounts: 20,
  thinkUs: '400ms',
  sumPercent: 0,
  endAtUs: '1h',
};
const KEYS = { splitKeys: ['i', 'q'] };
const TO_MYSQL = {
  captures: [{ az: 'az-1' }],
  changefeeds: [{ id: 'cf-1', sink: 'mysql://root@mysql-1:3306/' }],
};

function incident(cluster: object, load: object, script: readonly string[], seed = 1) {
  const document = { v: 2, id: 'incident', seed, timers: 'fast', untilUs: '60s', cluster, workload: [load] };
  return changedScenario(orThrow(parseScenario(document)), script);
}

async function helpFor(scenario: ReturnType<typeof incident>, atS: number, all = false) {
  const plan = { scenario, at: atS * S, tries: [], all, until: null, base: null };
  const { report } = orThrow(await triesComparison(plan));
  return {
    ...report,
    winner: must(report.tries[0], 'a first try'),
    names: report.tries.map(({ name }) => name),
  };
}

test('evictions that were left behind are lifted first, and the answer says why a plain eviction fails', async () => {
  const script = [
    '1s evictLeader store=1',
    '1s evictLeader store=2',
    '3s fault id=f fault=slow-disk process=store-3 addUs=80ms io=all',
  ];
  const { winner, tries } = await helpFor(incident(KEYS, RAW, script), 4);
  expect(winner.name).toMatch(
    /^evictLeader store=1 state=off; evictLeader store=2 state=off; .*evictLeader store=3$/,
  );
  expect(tries.find(({ name }) => name === 'evictLeader store=3')?.notCarriedOut).toMatch(/no other replica/);
});

test('an idle transaction is rolled back, and named once however many keys it holds', async () => {
  const script = ['1s txnBegin txn=idle', '1s txnUpdate txn=idle account=0 rows=10'];
  const { winner, cause } = await helpFor(incident({}, BANK, script), 4);
  expect([winner.name, cause.match(/“idle”/g)?.length]).toEqual(['txnRollback txn=idle', 1]);
});

test('an unsafe recovery is the last resort and no winner, and nothing else is advised', async () => {
  const cluster = { ...KEYS, stores: ['az-1', 'az-2', 'az-3', 'az-1', 'az-2'].map((az) => ({ az })) };
  const { names, best, verdict } = await helpFor(
    incident(cluster, RAW, ['2s loseDisk store=2', '2s loseDisk store=3']),
    5,
  );
  expect([names, best]).toEqual([['removeFailedStores stores=2,3', 'Do nothing'], 0]);
  expect(verdict).toMatch(
    /The last resort is “removeFailedStores stores=2,3”: store 2 is permanently removed/,
  );
});

test.runIf(TEST_ALL)('a dead database is started, and its changefeed taken out of its backoff', async () => {
  const { names } = await helpFor(incident(TO_MYSQL, BANK, ['3s kill process=mysql-1']), 24);
  expect(names.slice(0, 3)).toEqual([
    expect.stringMatching(/^restart process=mysql-1; .*pauseChangefeed.*resumeChangefeed/),
    'restart process=mysql-1',
    'Do nothing',
  ]);
});

test.runIf(TEST_ALL)(
  'between two flaps, the leaders are moved off the store that will hang again',
  async () => {
    const flaps = [2, 5, 8, 11, 14].flatMap((s) => [
      `${s}s pause process=store-2`,
      `${s + 0.8}s resume process=store-2`,
    ]);
    const { winner, cause } = await helpFor(incident(KEYS, RAW, flaps), 7);
    expect([winner.name, cause]).toEqual([
      'evictLeader store=2',
      expect.stringContaining('store-2 is paused'),
    ]);
  },
);

test.runIf(TEST_ALL)('on request, every candidate is tried', async () => {
  const scenario = incident(KEYS, RAW, ['2s fault id=f fault=slow-disk process=store-1 addUs=80ms io=all']);
  const [likely, all] = [await helpFor(scenario, 3), await helpFor(scenario, 3, true)];
  expect([likely.winner.name, all.winner.name]).toEqual(['evictLeader store=1', 'evictLeader store=1']);
  expect([likely.search?.untried, all.search?.untried]).toEqual([
    expect.toSatisfy((count: number) => count > 40),
    0,
  ]);
});

function candidatesAt(scenario: ReturnType<typeof incident>, at: number) {
  const branchPoint = orThrow(BranchPoint.of({ scenario, at }));
  toEnd(branchPoint.reach());
  return candidatesOf(branchPoint.start.run).map(({ steps }) =>
    steps.flatMap((step) => (typeof step === 'number' ? [] : { at, ...step })),
  );
}

test('no candidate starts or adds a server in a zone without power, or wakes a frozen one', () => {
  const script = ['1s killAz az=az-3', '1s pause process=store-2'];
  const cluster = { ...TO_MYSQL, captures: [{ az: 'az-1' }, { az: 'az-3' }] };
  const actions = candidatesAt(incident(cluster, BANK, script), 1.5 * S).flat();
  expect(actions).toContainEqual(expect.objectContaining({ do: 'addStore', az: 'az-1' }));
  expect(JSON.stringify(actions)).not.toMatch(/az-3|store-3|capture-b|"resume"|restartAz|heal/);
});

test.each(partOf(RUN_KINDS, 6))(
  'each action of each candidate has a runbook: $name',
  ({ scenario, busy }) => {
    const unknown = candidatesAt(scenario, busy.from)
      .flat()
      .filter((command) => runbookOf([command], scenario, runbookWordsEn) === null);
    expect(unknown).toEqual([]);
  },
);

/** Returns the commands of a random fault that begins at 2 s and is healed 0.1 to 1.2 s later. */
function passingFault(rng: Rng): string[] {
  const store = `store-${1 + rng.below(3)}`;
  const endAt = `${2_000 + rng.between(100, 1_200)}ms`;
  const fault = (kind: string) => [`2s fault id=f fault=${kind}`, `${endAt} heal id=f`];
  const faults = [
    [`2s pause process=${store}`, `${endAt} resume process=${store}`],
    [`2s kill process=${store}`, `2050ms restart process=${store}`],
    [`2s pause process=capture-a`, `${endAt} resume process=capture-a`],
    fault(`partition-az az=az-${1 + rng.below(3)}`),
    fault(`stall-disk process=${store}`),
    fault(`cut-link from=capture-a to=${store}`),
    fault(`lossy-link from=client-1 to=${store} lossPpm=300000`),
  ];
  return must(faults[rng.below(faults.length)], 'a fault');
}

test.each(Array.from({ length: TEST_ALL ? 24 : drawsOf(6) }, (_, i) => i + 1))(
  'no restart or stop wins against a fault that passes by itself: seed %i',
  async (seed) => {
    const script = passingFault(Rng.fromSeed(seed));
    const cluster = {
      ...KEYS,
      captures: [{ az: 'az-1' }, { az: 'az-2' }],
      changefeeds: [{ id: 'cf-1', sink: 'blackhole://' }],
    };
    const { tries, best } = await helpFor(incident(cluster, RAW, script, seed), 2.1);
    expect(best, script.join()).toBeGreaterThan(0);
    expect(
      tries
        .slice(0, best)
        .map(({ name }) => name)
        .join(),
      script.join(),
    ).not.toMatch(/kill|terminate|restart/);
  },
  120_000,
);
