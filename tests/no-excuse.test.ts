// @module-tag long

import { afterEach, expect, test, vi } from 'vitest';
import { must } from '../src/base/assert.ts';
import { Rng } from '../src/base/rng.ts';
import { NoopCheck } from '../src/checks/check.ts';
import { cli } from '../src/cli/testing.ts';
import { storyOf } from '../src/engine/testing.ts';
import type { Report } from '../src/model/report.ts';
import { PD_OPTIONS, pdOptionTimeBounds } from '../src/model/settings/pd-options.ts';
import { STORE_OPTIONS, storeOptionSpec, storeOptionText } from '../src/model/settings/store-options.ts';
import type { TriesComparison } from '../src/model/tries.ts';
import { drawsOf, TEST_ALL } from './matrix.ts';

const RAW_SINKS = ['tikv://', 'kafka://kafka-1:9092/t?protocol=open-protocol', 'blackhole://'];
const VIEW_SINKS = ['index-value', 'table'].map(
  (partition) =>
    `kafka://kafka-1:9092/bank?protocol=canal-json&enable-tidb-extension=true&partition=${partition}`,
);
const TABLE_SINKS = ['tikv://', 's3://b/p?protocol=csv&flush-interval=2s', 'mysql://root@mysql-1:3306/'];

interface FailingRun {
  readonly story: string;
  readonly rule: string;
  /** When the story fails without the rule, in milliseconds. */
  readonly failsAtMs: number;
  /** The sink URIs that the story's changefeed can be given. */
  readonly sinks: readonly string[];
  readonly set?: readonly string[];
}

const SLOW_BANK = 'workload=[{"kind":"bank","id":"b","accounts":12,"threads":1,"thinkUs":"200ms"}]';

const FAILING_RUNS: readonly FailingRun[] = [
  { story: 'pd-leader-paused', rule: 'R-TSO-POSTCHECK', failsAtMs: 7_000, sinks: RAW_SINKS },
  { story: 'h1-transfer-without-flush', rule: 'R-FLUSH-LEADER', failsAtMs: 3_500, sinks: RAW_SINKS },
  { story: 'merge-resolved-ts', rule: 'R-RTS-HONOUR-DISCARD', failsAtMs: 4_400, sinks: RAW_SINKS },
  { story: 'ckpt-whole-way', rule: 'R-STREAM-WATERMARK', failsAtMs: 2_100, sinks: VIEW_SINKS },
  { story: 'lost-lease', rule: 'R-SUICIDE', failsAtMs: 6_100, sinks: TABLE_SINKS, set: [SLOW_BANK] },
];

/** The random choices from which a test command is built. `at(n)` is the time n ms after the randomly chosen moment. */
interface Draw {
  readonly at: (laterMs: number) => string;
  readonly pick: <T>(list: readonly T[]) => T;
  readonly sink: string;
  readonly sinks: readonly string[];
}

const lieAndCrash = ({ at, pick }: Draw, process: string, liesMs = pick([10, 200])) => [
  `${at(0)} fault id=l fault=lying-disk process=${process}`,
  `${at(liesMs)} kill process=${process}`,
  `${at(liesMs + 10)} heal id=l`,
  `${at(liesMs + 20)} restart process=${process}`,
];

const COMMAND_DRAWS: Readonly<Record<string, (draw: Draw) => string[]>> = {
  'a lying disk of a store': (draw) => lieAndCrash(draw, `store-${draw.pick([1, 2, 3])}`),
  'a lying disk of PD': (draw) => lieAndCrash(draw, 'pd-1'),
  'a lying disk of etcd': (draw) => lieAndCrash(draw, 'etcd-1'),
  'an unsafe recovery': ({ at, pick }) => {
    const store = pick([1, 2, 3]);
    return [`${at(0)} loseDisk store=${store}`, `${at(2_300)} removeFailedStores stores=${store}`];
  },
  'a skip': ({ at }) => [
    `${at(0)} pauseChangefeed changefeed=cf-1`,
    `${at(200)} resumeChangefeed changefeed=cf-1 overwriteCheckpointTs=now`,
  ],
  'a second changefeed': ({ at, pick, sink }) => [
    `${at(0)} createChangefeed changefeed=tmp sink=${sink}`,
    ...pick([[], [`${at(100)} removeChangefeed changefeed=tmp`]]),
  ],
  'another sink': ({ at, pick, sinks }) => [
    `${at(0)} pauseChangefeed changefeed=cf-1`,
    `${at(100)} updateChangefeed changefeed=cf-1 sink=${pick(sinks)}`,
    `${at(200)} resumeChangefeed changefeed=cf-1`,
  ],
  'a lying disk of a target': (draw) =>
    lieAndCrash(draw, /kafka-1|mysql-1|^s3/.exec(draw.sink)?.[0] ?? 'r-store-101'),
  'a disaster': ({ at }) => [`${at(2_900)} disaster`],
  'a backup': ({ at }) => [`${at(0)} backup storage=s3://backup/a`],
  'a setting of the stores': ({ at, pick }) => {
    const name = pick(STORE_OPTIONS);
    const { min, max, watchable } = storeOptionSpec(name);
    const value = storeOptionText(
      name,
      pick([Math.max(min, Math.ceil(watchable / 10)), watchable + min, max]),
    );
    return [`${at(0)} storeConfig name=${name} value=${value} ${pick(['', 'store=1', 'store=3'])}`];
  },
  'a setting of PD': ({ at, pick }) => {
    const name = pick(PD_OPTIONS);
    const value = pick(pdOptionTimeBounds(name) === null ? ['1', '5'] : ['100ms', '1h']);
    return [`${at(0)} pdConfig name=${name} value=${value}`];
  },
};

function argumentsOf(
  { story, failsAtMs, sinks, set = [] }: FailingRun,
  kind: string,
  seed: number,
): string[] {
  const rng = Rng.fromSeed(seed).fork(`${story}/${kind}`);
  const pick = <T>(list: readonly T[]) => must(list[rng.below(list.length)], 'a choice');
  const fromMs = rng.between(100, failsAtMs - 1_000);
  const sink = pick(sinks);
  const at = (laterMs: number) => `at=${fromMs + laterMs}ms`;
  const commands = must(COMMAND_DRAWS[kind], 'a kind of command')({ at, pick, sink, sinks });
  const changefeed =
    storyOf(story).cluster.changefeeds.length > 0
      ? [`cluster.changefeeds.0.sink=${sink}`]
      : [
          ...['cluster.recovery={"az":"az-3"}', 'cluster.captures=[{"az":"az-1"}]'],
          `cluster.changefeeds=[{"id":"cf-1","sink":"${sink}"}]`,
        ];
  return [
    ...['run', story, '--json', '--until', `${failsAtMs + 2_000}ms`],
    ...[...set, ...changefeed].flatMap((setting) => ['--set', setting]),
    ...commands.flatMap((command) => ['--do', command]),
  ];
}

/** Gives a run's `--do` commands to `raftide tries` as one remedy, and expects the same violations as in that run. */
async function expectSameFailureAsTry([, ...argv]: readonly string[], violated: readonly string[]) {
  const isCommand = (i: number) => argv[i] === '--do' || argv[i - 1] === '--do';
  const commands = argv.filter((word, i) => isCommand(i) && word !== '--do');
  const args = [
    'tries',
    ...argv.filter((_, i) => !isCommand(i)),
    '--at',
    '50ms',
    '--try',
    commands.join('; '),
  ];
  const { code, out, err } = await cli(args, { real: true });
  expect(code, err).toBe(1);
  const { ok, tries } = JSON.parse(out) as TriesComparison;
  const own = tries.find((each) => each.commands.length > 0);
  expect.soft({ ok, violated: own?.violated }, args.join(' ')).toEqual({ ok: false, violated });
}

afterEach(() => vi.restoreAllMocks());

test.each(FAILING_RUNS)('no command hides the failure of $story', { timeout: 120_000 }, async (run) => {
  // Count the findings where the checks make them, before anything can drop one.
  const everyCheck = Object.getPrototypeOf(NoopCheck.prototype) as { violation(): unknown };
  const findings = vi.spyOn(everyCheck, 'violation');
  const seeds = Array.from({ length: drawsOf(3) }, (_, i) => i + 1);
  const kinds = Object.keys(COMMAND_DRAWS);
  let foundCount = 0;
  for (const argv of seeds.flatMap((seed) => kinds.map((kind) => argumentsOf(run, kind, seed)))) {
    findings.mockClear();
    const { code, out, err } = await cli([...argv, '--off', run.rule], { real: true });
    // A command may be impossible at its time, as an unsafe recovery is while PD still hears the store.
    if (err.includes('impossible at')) continue;
    expect(code, err).not.toBe(2);
    const { ok, outcome } = JSON.parse(out) as Report;
    const isFound = findings.mock.calls.length > 0 || outcome.delivery.some(({ wrong }) => wrong > 0);
    if (!isFound) continue;
    foundCount++;
    expect.soft({ code, ok }, argv.join(' ')).toEqual({ code: 1, ok: false });
    // Checking a failure with `raftide tries` too costs three more runs, so by default only every sixth is checked.
    if (TEST_ALL || foundCount % 6 === 1)
      await expectSameFailureAsTry([...argv, '--off', run.rule], outcome.safety.violated);
  }
  // A command may change the run so that the bug does not strike, so only some runs count.
  expect(foundCount).toBeGreaterThanOrEqual((seeds.length * kinds.length) / 4);
});
