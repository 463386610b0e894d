import { ok, type Result } from '../../base/result.ts';
import { compareTries } from '../../engine/tries/comparison.ts';
import { orThrow } from '../../model/arguments.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { parseScenario } from '../../scenario/document/parse.ts';
import { defaultTriesEnd, scenarioOfTry, type TriesRequest } from '../../scenario/document/tries.ts';
import { aStoreDiesStory } from '../../scenario/library/a-store-dies.ts';
import { cpuMs } from '../cpu-time.ts';
import type { CliDependencies } from '../dependencies.ts';
import type { Io } from '../io.ts';
import { median } from './stats.ts';

const AT = 60 * US_PER_S;
const REMEDIES: readonly ScenarioCommand[] = [
  { at: AT, do: 'drainCapture', process: 'capture-b' },
  { at: AT, do: 'evictLeader', store: 3 },
  { at: AT, do: 'kill', process: 'capture-b' },
  { at: AT, do: 'addCapture', az: 'az-1' },
];
/**
 * The benchmark's request: in the default story, capture B loses its link to store 3. Four remedies and doing nothing run for 10 s each.
 */
const REQUEST: TriesRequest = {
  scenario: {
    ...aStoreDiesStory,
    commands: [
      { at: 0, do: 'continueRun' },
      {
        at: AT - 2 * US_PER_S,
        do: 'fault',
        id: 'cut',
        fault: 'cut-link',
        with: { from: 'capture-b', to: 'store-3' },
      },
    ],
  },
  at: AT,
  until: AT + 10 * US_PER_S,
  tries: REMEDIES.map((command) => [command]),
};

const ZONES = ['az-1', 'az-2', 'az-3'];
const LETTERS = 'abcdefghijklmnopqrstuvwxy';
/** Nine stores, 200 Regions and a changefeed, one of whose captures loses its link to a store. */
const LARGE_INCIDENT = {
  v: 2,
  id: 'large-incident',
  timers: 'fast',
  untilUs: '40s',
  cluster: {
    stores: [...ZONES, ...ZONES, ...ZONES].map((az) => ({ az })),
    splitKeys: Array.from({ length: 199 }, (_, i) => `${LETTERS.charAt(i >> 3)}${i & 7}`),
    captures: ZONES.map((az) => ({ az })),
    changefeeds: [{ id: 'cf-1', spans: 3, sink: 'blackhole://' }],
  },
  workload: [{ kind: 'mixed', id: 'load', threads: 24, keys: 2_000, thinkUs: '300ms', endAtUs: '1h' }],
  commands: [
    { at: '5s', do: 'fault', id: 'cut', fault: 'cut-link', with: { from: 'capture-b', to: 'store-3' } },
  ],
};

/**
 * `bench tries`: the CPU time of five alternative runs that share their beginning, against five replays from time 0, and that of one search
 * for remedies on a large cluster.
 */
export async function benchTries(
  json: boolean,
  io: Io,
  deps: CliDependencies,
  runs: number,
): Promise<Result<number>> {
  const timed = (work: () => unknown) => {
    const startMs = cpuMs();
    work();
    return cpuMs() - startMs;
  };
  const replay = (commands: readonly ScenarioCommand[]) =>
    orThrow(deps.createEngine(scenarioOfTry(REQUEST, commands), { history: false })).advance(REQUEST.until);
  // The first round compiles the code and is not counted.
  const [, ...rounds] = Array.from({ length: runs + 1 }, () => ({
    forked: timed(() => orThrow(compareTries(REQUEST))),
    replayed: timed(() => [[], ...REQUEST.tries].map(replay)),
  }));
  const [forkedMs, replayedMs] = [
    median(rounds.map(({ forked }) => forked)),
    median(rounds.map(({ replayed }) => replayed)),
  ];
  const ratio = median(rounds.map(({ forked, replayed }) => forked / replayed));
  const [scenario, at] = [orThrow(parseScenario(LARGE_INCIDENT)), 9 * US_PER_S];
  const until = defaultTriesEnd(scenario, at, []);
  const searchMs = timed(() => orThrow(compareTries({ scenario, at, until, tries: [], search: 'likely' })));
  await io.out(
    json
      ? `${JSON.stringify({ forkedMs, replayedMs, ratio, searchMs })}\n`
      : `five mitigations of 10 s from 60 s: ${forkedMs.toFixed(0)} ms of CPU time; five replays: ${replayedMs.toFixed(0)} ms; ratio ${ratio.toFixed(2)}\n` +
          `a search for mitigations with nine stores and 200 Regions: ${searchMs.toFixed(0)} ms of CPU time\n`,
  );
  return ok(0);
}
