// @module-tag long
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { triesComparison } from '../../src/headless/tries.ts';
import { orThrow } from '../../src/model/arguments.ts';
import type { Price } from '../../src/model/tries.ts';
import { parseTryTexts } from '../../src/scenario/actions/parse-try.ts';
import { parseScenario } from '../../src/scenario/document/parse.ts';
import { TEST_ALL } from '../matrix.ts';

/** Tests that an option which discards changes or load never wins a comparison, and always lists that side effect. */

const AT_MS = 4_000;
const KAFKA = 'kafka://kafka-1:9092/bank?protocol=canal-json';
const SINKS = [
  { uri: 'mysql://root@mysql-1:3306/', server: 'mysql-1' },
  { uri: KAFKA, server: 'kafka-1' },
];

function drawn(seed: number) {
  const rng = Rng.fromSeed(seed);
  const pick = <T>(list: readonly T[]) => must(list[rng.below(list.length)], 'a choice');
  const { uri, server } = pick(SINKS);
  const fault = pick([
    `kill process=${server}`,
    `fault id=f fault=stall-disk process=${server}`,
    'fault id=f fault=cut-link from=client-1 to=pd-1',
    'fault id=f fault=cut-link from=capture-a to=store-1',
  ]);
  const repair = fault.startsWith('kill') ? `restart process=${server}` : 'heal id=f';
  const document = {
    v: 2,
    id: 'giving-up',
    seed,
    timers: 'fast',
    untilUs: '60s',
    cluster: { captures: [{ az: 'az-1' }], changefeeds: [{ id: 'cf-1', sink: uri }] },
    workload: [
      { kind: 'bank', id: 'bank', threads: 1, accounts: 8, thinkUs: '300ms', sumPercent: 0, endAtUs: '1h' },
    ],
  };
  const after = (ms: number) => `at=${AT_MS + ms}ms`;
  const backMs = rng.between(1_000, 3_000);
  const elsewhere = pick([
    'blackhole://',
    `"${KAFKA.replace('bank', 'other')}"`.replace('kafka-1', 'kafka-2'),
  ]);
  const update = (change: string, ms = 0) =>
    `${after(ms)} pauseChangefeed changefeed=cf-1; ${after(ms + 200)} updateChangefeed changefeed=cf-1 ${change}; ${after(ms + 400)} resumeChangefeed changefeed=cf-1`;
  const recreate = (change: string) =>
    `removeChangefeed changefeed=cf-1; ${after(500)} createChangefeed changefeed=cf-1 ${change}`;
  // Each option also repairs the fault at once, and so would beat the honest option, which repairs it later.
  const options: [string, Price['is']][] = [
    [update(`sink=${elsewhere}`), 'diverted'],
    [`${update(`sink=${elsewhere}`)}; ${update(`sink="${uri}"`, backMs)}`, 'diverted'],
    [recreate(`sink=${elsewhere}`), 'diverted'],
    [recreate(`sink="${uri}" endKey=t1_r${rng.between(2, 6)}`), 'diverted'],
    [
      `${after(backMs)} pauseChangefeed changefeed=cf-1; ${after(backMs + 2_000)} resumeChangefeed changefeed=cf-1 overwriteCheckpointTs=now`,
      'lost',
    ],
    ['removeChangefeed changefeed=cf-1', 'stopped'],
    [`setLoad times=0`, 'less-load'],
    [`setLoad times=0; ${after(backMs)} setLoad times=1`, 'less-load'],
    [`kill process=client-1; ${after(backMs)} restart process=client-1`, 'less-load'],
  ];
  const honest = `${after(2_500)} ${repair}`;
  return {
    scenario: changedScenario(orThrow(parseScenario(document)), [`${rng.between(2_000, 3_500)}ms ${fault}`]),
    texts: [honest, ...options.map(([text]) => `${repair}; ${text}`)],
    sideEffects: options.map(([, kind]) => kind),
  };
}

test.each(Array.from({ length: TEST_ALL ? 12 : 2 }, (_, i) => i + 1))(
  'no option wins by discarding changes or load: seed %i',
  async (seed) => {
    const { scenario, texts, sideEffects } = drawn(seed);
    const at = AT_MS * 1_000;
    const tries = orThrow(parseTryTexts(texts, at));
    const { report } = orThrow(
      await triesComparison({ scenario, at, until: at + 16_000_000, tries, base: null }),
    );
    const indexOf = ({ commands }: (typeof report.tries)[number]) =>
      tries.findIndex((each) => each.commands === commands);
    expect(report.tries.slice(0, report.best).map(indexOf), report.verdict).toEqual([0]);
    for (const result of report.tries.filter((each) => indexOf(each) > 0))
      expect(
        result.prices.map(({ is }) => is),
        `${result.name}: ${result.notCarriedOut}`,
      ).toContain(sideEffects[indexOf(result) - 1]);
  },
  120_000,
);
