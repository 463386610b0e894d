// @module-tag long
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { storyOf } from '../../src/engine/testing.ts';
import { triesComparison, type TriesPlan } from '../../src/headless/tries.ts';
import { orThrow } from '../../src/model/arguments.ts';
import { parseTryTexts } from '../../src/scenario/actions/parse-try.ts';
import { NO_CLICKS } from '../../src/scenario/document/authorship.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { parseScenario } from '../../src/scenario/document/parse.ts';

/** Tests that a comparison of mitigations names the present cause of an incident, and a way out of it. */

const S = 1_000_000;
const RAW = { kind: 'mixed', id: 'load', threads: 3, keys: 48, thinkUs: '300ms', endAtUs: '1h' };
const BANK = {
  kind: 'bank',
  id: 'bank',
  threads: 1,
  accounts: 20,
  thinkUs: '350ms',
  sumPercent: 0,
  endAtUs: '1h',
};
const SPLIT = { splitKeys: ['g', 'm', 't'] };
const storesIn = (...zones: number[]) => zones.map((zone) => ({ az: `az-${zone}` }));
const replicatingTo = (sink: string, captures = storesIn(1)) => ({
  captures,
  changefeeds: [{ id: 'cf-1', sink }],
});
const MYSQL = 'mysql://root@mysql-1:3306/';
const KAFKA = 'kafka://kafka-1:9092/bank?protocol=canal-json&enable-tidb-extension=true';
/** An option without effect. Giving one skips the search, where a test only reads the cause or the verdict on doing nothing. */
const NO_SEARCH = ['reroll salt=1'];

function incident(fields: object, load: object, script: readonly string[]): ScenarioDoc {
  const document = {
    v: 2,
    id: 'incident',
    seed: 1,
    timers: 'fast',
    untilUs: '90s',
    workload: [load],
    ...fields,
  };
  return changedScenario(orThrow(parseScenario(document)), script);
}

async function compared(
  scenario: ScenarioDoc,
  atS: number,
  texts: readonly string[] = [],
  more: Partial<TriesPlan> = {},
) {
  const at = atS * S;
  const plan = { scenario, at, until: null, tries: orThrow(parseTryTexts(texts, at)), base: null, ...more };
  const { report } = orThrow(await triesComparison(plan));
  return {
    ...report,
    winners: report.tries.slice(0, report.best).map(({ name }) => name),
    names: report.tries.map(({ name }) => name),
    nothing: must(
      report.tries.find(({ commands }) => commands.length === 0),
      'doing nothing',
    ),
  };
}

test('a store that panics at its start is named, and replaced', async () => {
  const fields = {
    cluster: { ...SPLIT, stores: storesIn(1, 2, 3, 3) },
    config: { pd: { maxStoreDownUs: '30min', schedulers: ['rule-checker', 'joint-state-checker'] } },
  };
  const script = [
    '1s fault id=f fault=lying-disk process=store-3',
    '3s kill process=store-3',
    '3100ms heal id=f',
    '3500ms restart process=store-3',
  ];
  const { cause, winners } = await compared(incident(fields, RAW, script), 5);
  expect(cause).toMatch(/store-3 crashed with a panic/);
  expect(winners[0]).toBe('deleteStore store=3');
});

test('stores that share a fault are handled together, and PD is not expected to evict them', async () => {
  const regions = [1, 2, 3, 4].map((leader) => ({ voters: [1, leader > 2 ? 4 : 2, 3], leader }));
  const cluster = { ...SPLIT, stores: storesIn(1, 2, 3, 2), regions };
  const script = [2, 4].map(
    (store) => `5s fault id=f${store} fault=stall-disk process=store-${store} io=all`,
  );
  const { cause, winners } = await compared(
    incident({ cluster }, { ...RAW, threads: 6, keys: 96, readPercent: 25, valueBytes: 64 }, script),
    8,
  );
  expect(winners.toSorted()).toEqual([
    'evictLeader store=2; evictLeader store=4',
    'placeLeaders az=az-2 where=out',
  ]);
  expect(cause).toMatch(/disk on store-2 .* disk on store-4/);
  expect(cause).not.toMatch(/PD/);
});

test('a scale-in that cannot finish gets both ways out', async () => {
  const cluster = {
    ...SPLIT,
    stores: storesIn(1, 2, 3, 1),
    placement: { locationLabels: ['zone'], isolationLevel: 'zone' },
  };
  const { names, nothing, verdict } = await compared(
    incident({ cluster }, RAW, ['1s deleteStore store=3']),
    3,
  );
  expect(names).toEqual(['cancelDeleteStore store=3', 'addStore az=az-3', nothing.name]);
  expect([nothing.wholeAfterMs, verdict]).toEqual([
    null,
    expect.stringContaining('store 3 will stay Offline'),
  ]);
});

test('an index build is the incident, and the verdict says when it will end', async () => {
  const cluster = { ...replicatingTo(MYSQL), tables: [{ name: 'journal', rows: 4_000_000 }] };
  const load = { kind: 'journal', id: 'journal', thinkUs: '300ms', endAtUs: '1h' };
  const scenario = incident({ cluster }, load, ['2s ddl op=addIndex table=journal column=amount']);
  const report = await compared(scenario, 7, NO_SEARCH, { authorship: NO_CLICKS });
  expect(report.incident.commands).toEqual(scenario.commands);
  // Four million rows take 40 s at 10 µs each, and the statement reaches the database about a second after it is issued.
  expect(Number(/without intervention after about ([\d.]+) s/.exec(report.verdict)?.[1])).toBeCloseTo(
    41,
    -0.5,
  );
});

test('a changefeed whose changes GC has removed gets the next step', async () => {
  const config = {
    store: { gcPollUs: '500ms' },
    pd: { gcLifeTimeUs: '2s', gcRunIntervalUs: '500ms' },
    ticdc: { gcTtlUs: '4s', gcUpdateUs: '500ms' },
  };
  const script = ['2s pauseChangefeed changefeed=cf-1', '12s resumeChangefeed changefeed=cf-1'];
  const { verdict } = await compared(
    incident({ cluster: replicatingTo(MYSQL), config }, BANK, script),
    14,
    NO_SEARCH,
  );
  expect(verdict).toMatch(/cf-1 cannot be resumed without losing data.*create a new changefeed/);
});

test('dropping a slow view is the last resort, and saves the other view', async () => {
  const views = [
    { name: 'accounts', sql: 'SELECT * FROM feed' },
    { name: 'total', sql: 'SELECT sum(balance) AS money FROM accounts', node: 2 },
  ];
  const cluster = { ...replicatingTo(KAFKA), streaming: [{ id: 'mv', changefeed: 'cf-1', views }] };
  const { tries, best } = await compared(
    incident({ cluster }, BANK, ['4s slowView view=total rowUs=500ms']),
    12,
  );
  expect(best).toBe(0);
  expect(tries[0]).toMatchObject({
    barred: 'last-resort',
    prices: [{ is: 'dropped', name: 'total' }],
    recoveredAfterMs: expect.any(Number),
  });
});

test('a server that has just been started is no longer the cause', async () => {
  const scenario = incident({ cluster: replicatingTo(KAFKA) }, BANK, [
    '2s kill process=kafka-1',
    '8s restart process=kafka-1',
  ]);
  const causes = [await compared(scenario, 7.9, NO_SEARCH), await compared(scenario, 8.1, NO_SEARCH)];
  expect(causes.map(({ cause }) => cause.includes('kafka-1 is down'))).toEqual([true, false]);
});

test('a database at the limit of its CPU is named, and not the capture', async () => {
  const fields = { cluster: replicatingTo(MYSQL), config: { database: { cores: 1, rowUs: '16ms' } } };
  const load = { ...BANK, threads: 2, accounts: 100, thinkUs: '200ms' };
  const { cause, verdict } = await compared(incident(fields, load, ['3s setLoad times=4']), 12, NO_SEARCH);
  expect(cause + verdict).toContain('the CPU on mysql-1 is saturated');
  expect(cause + verdict).not.toContain('capture-a');
});

test.each([
  [
    'slow links',
    {},
    [2, 3].map((zone) => `fault id=f${zone} fault=slow-link from=az:az-1 to=az:az-${zone} addUs=20ms`),
    /link .* has 20 ms of extra latency/,
  ],
  [
    'a hot Region',
    { store: { applyEntryUs: '10ms' } },
    ['hotRegion region=3 perSecond=300 forUs=10min'],
    /Region 3 is a hotspot/,
  ],
])(
  'writes that are many times slower have not recovered, and have a cause: %s',
  async (_, config, faults, expected) => {
    const scenario = incident(
      { cluster: SPLIT, config },
      RAW,
      faults.map((fault) => `2s ${fault}`),
    );
    const { nothing, cause } = await compared(scenario, 4, NO_SEARCH, { until: 9 * S });
    expect([nothing.recoveredAfterMs, cause]).toEqual([null, expect.stringMatching(expected)]);
  },
);

test('a connection that is about to time out is no recovery', async () => {
  const cluster = replicatingTo(MYSQL, storesIn(1, 3));
  const restart = (id: string) => [`terminate process=${id}`, `at=4.5s restart process=${id}`].join('; ');
  const cut = (id: string) => `2s fault id=f fault=cut-link from=${id} to=mysql-1`;
  const stalled = await compared(incident({ cluster }, BANK, [cut('capture-a')]), 4, [
    restart('capture-a'),
    'terminate process=capture-a',
  ]);
  expect(stalled.winners).toEqual(['terminate process=capture-a']);

  const script = [cut('capture-b'), '3s terminate process=capture-b', '3500ms restart process=capture-b'];
  const { nothing, cause } = await compared(incident({ cluster }, BANK, script), 6, NO_SEARCH);
  expect([nothing.recoveredAfterMs, cause]).toEqual([
    null,
    expect.stringMatching(/cf-1 will fail .* capture-b/),
  ]);
});

test('servers that a mitigation has started are not listed as down when the simulation ends too soon', async () => {
  const scenario = incident({}, BANK, ['2s kill process=store-1', '2s kill process=store-2']);
  const { verdict } = await compared(scenario, 3, ['restart process=store-1; restart process=store-2'], {
    until: 7 * S,
  });
  expect(verdict).toMatch(/too soon to confirm/);
  expect(verdict).not.toMatch(/are down/);
});

test('the verdict says why a faster stop ranks below an eviction', async () => {
  const scenario = incident({ cluster: SPLIT }, RAW, [
    '2s fault id=f fault=slow-disk process=store-1 addUs=80ms io=all',
  ]);
  const texts = ['at=5.5s evictLeader store=1', 'terminate process=store-1'];
  const { tries, verdict } = await compared(scenario, 4, texts);
  const [eviction, restart] = tries.map(({ recoveredAfterMs }) => recoveredAfterMs);
  expect([tries[0]?.name, restart]).toEqual([
    expect.stringContaining('evictLeader'),
    expect.toSatisfy((ms: number) => ms < (eviction ?? 0)),
  ]);
  expect(verdict).toMatch(/recovers sooner.*because it stops a server/);
});

test('a scripted unsafe recovery is not part of doing nothing, and is offered as the last resort', async () => {
  const { nothing, omitted, tries } = await compared(storyOf('majority-lost'), 4, [], {
    authorship: NO_CLICKS,
  });
  expect([nothing.recoveredAfterMs, omitted.map((command) => command.do)]).toEqual([
    null,
    ['removeFailedStores'],
  ]);
  expect(tries[0]).toMatchObject({ barred: 'last-resort', commands: [{ do: 'removeFailedStores' }] });
});
