import { must } from '../../base/assert.ts';
import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { isDeepEqual } from '../../base/deep-equal.ts';
import { createEngine, differencesBetweenRuns } from '../../engine/index.ts';
import type { Effect } from '../../model/outcome.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { NO_VARIANT_CHANGES, applyVariantChanges } from '../../scenario/document/variant.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import type { TestActionsByImpact, KnownActionImpact } from './blame-cases.ts';
import { SHORT_WINDOW_TEST_ACTIONS, LONG_WINDOW_TEST_ACTIONS } from './blame-cases.ts';
import { EXIT_FAILED, EXIT_OK } from '../command.ts';
import type { Io } from '../io.ts';
import { ProgressCounter } from '../progress-counter.ts';
import { formatTable } from '../table.ts';

const HORIZON_US = 8 * US_PER_S;
const FALSE_BLAME_MAX = 0.05;
const MISSED_MAX = 0.1;

interface BlameCase {
  readonly story: string;
  readonly do: string;
  readonly costs: KnownActionImpact;
  /**
   * For how many seconds the runs with and without the action are compared. Null means as after a click on the page: until both runs have
   * settled.
   */
  readonly windowS: number | null;
}

const BLAME_CASES: readonly BlameCase[] = [
  ...listOf(SHORT_WINDOW_TEST_ACTIONS, null),
  ...LONG_WINDOW_TEST_ACTIONS.flatMap(([seconds, cases]) => listOf(cases, seconds)),
];

/** `bench blame`: how often the comparison of two runs blames a cost-free action, and how often it misses a costly one. */
export async function benchBlameAccuracy(json: boolean, io: Io): Promise<Result<number>> {
  const counter = new ProgressCounter(io, io.errIsTerminal, BLAME_CASES.length, 'cases');
  const cases: Judged[] = [];
  for (const each of BLAME_CASES) {
    const judgedCase = judge(each);
    if (!judgedCase.ok) return judgedCase;
    cases.push(judgedCase.value);
    counter.show(cases.length, cases.filter(({ isBlamed, isMissed }) => isBlamed || isMissed).length);
  }
  counter.clear();
  const rows = [
    scoreOf(
      'clicks',
      cases.filter(({ windowS }) => windowS === null),
    ),
    scoreOf(
      'long windows',
      cases.filter(({ windowS }) => windowS !== null),
    ),
  ];
  const overallScore = scoreOf('all', cases);
  const meetsThresholds =
    overallScore.falseBlame <= FALSE_BLAME_MAX * overallScore.harmless &&
    overallScore.missed <= MISSED_MAX * overallScore.costly;
  const misjudgedCases = cases.filter(({ isBlamed, isMissed }) => isBlamed || isMissed);
  const lines = [
    formatTable([
      ['cases', 'false blame', 'missed'],
      ...[...rows, overallScore].map((row) => [
        row.name,
        `${row.falseBlame} of ${row.harmless}`,
        `${row.missed} of ${row.costly}`,
      ]),
    ]),
    ...misjudgedCases.map(
      (each) => `${each.isBlamed ? 'blamed' : 'missed'}: ${each.story} --do '${each.do}'`,
    ),
  ];
  await io.out(
    `${json ? JSON.stringify({ ok: meetsThresholds, rows: [...rows, overallScore], cases }) : lines.join('\n')}\n`,
  );
  return ok(meetsThresholds ? EXIT_OK : EXIT_FAILED);
}

interface Judged extends BlameCase {
  readonly effects: readonly Effect[];
  readonly isBlamed: boolean;
  readonly isMissed: boolean;
}

function judge(each: BlameCase): Result<Judged> {
  const foundEffects = effectsOf(each);
  if (!foundEffects.ok) return foundEffects;
  const effects = foundEffects.value;
  const onWrites = effects.filter(({ figure }) => figure === 'withoutService' || figure === 'latency');
  const onDelivery = effects.filter(({ figure }) => figure === 'lag');
  const { wrongly, rightly } = {
    nothing: { wrongly: [...onWrites, ...onDelivery], rightly: null },
    delivery: { wrongly: onWrites, rightly: onDelivery },
    writes: { wrongly: [], rightly: onWrites },
  }[each.costs];
  const isMissed = rightly !== null && !rightly.some(({ a, b }) => b > a);
  return ok({ ...each, effects, isBlamed: wrongly.length > 0, isMissed });
}

function effectsOf({ story, do: command, windowS }: BlameCase): Result<readonly Effect[]> {
  const baseScenario = must(libraryDoc(story), `story ${story}`);
  const changedScenario = applyVariantChanges(baseScenario, { ...NO_VARIANT_CHANGES, do: [command] });
  if (!changedScenario.ok) return changedScenario;
  const { commands } = changedScenario.value;
  const index = commands.findIndex((each, i) => !isDeepEqual(each, baseScenario.commands[i]));
  const { at } = must(commands[index], 'the command of a case');
  const engineResult = createEngine(changedScenario.value, { history: true, checks: [] });
  if (!engineResult.ok) return engineResult;
  engineResult.value.advance(at);
  if (engineResult.value.refusals.some(({ id }) => id === `c${index + 1}`))
    return fail(`${story}: ${command} was refused`);
  if (windowS !== null) {
    const outcome = { atMs: (at + windowS * US_PER_S) / US_PER_MS, lost: 0 };
    const runOf = (scenario: ScenarioDoc) => ({ scenario, checks: [], outcome });
    return differencesBetweenRuns(runOf(baseScenario), runOf(changedScenario.value));
  }
  const experiment = engineResult.value.experiment({ commands: [index], horizonUs: HORIZON_US });
  while (!experiment.advance(Infinity, Infinity));
  return ok(must(experiment.view(Infinity).effects, 'the effects of an experiment that is done'));
}

function scoreOf(name: string, cases: readonly Judged[]) {
  const count = (is: (each: Judged) => boolean) => cases.filter(is).length;
  return {
    name,
    harmless: count(({ costs }) => costs !== 'writes'),
    falseBlame: count(({ isBlamed }) => isBlamed),
    costly: count(({ costs }) => costs !== 'nothing'),
    missed: count(({ isMissed }) => isMissed),
  };
}

function listOf(cases: TestActionsByImpact, windowS: number | null): BlameCase[] {
  return (['nothing', 'delivery', 'writes'] as const).flatMap((costs) =>
    Object.entries(cases[costs]).flatMap(([story, commands]) =>
      commands.map((each) => ({ story, do: each, costs, windowS })),
    ),
  );
}
