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
    const judged = judge(each);
    if (!judged.ok) return judged;
    cases.push(judged.value);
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
  const all = scoreOf('all', cases);
  const isGood = all.falseBlame <= FALSE_BLAME_MAX * all.harmless && all.missed <= MISSED_MAX * all.costly;
  const wrong = cases.filter(({ isBlamed, isMissed }) => isBlamed || isMissed);
  const lines = [
    formatTable([
      ['cases', 'false blame', 'missed'],
      ...[...rows, all].map((row) => [
        row.name,
        `${row.falseBlame} of ${row.harmless}`,
        `${row.missed} of ${row.costly}`,
      ]),
    ]),
    ...wrong.map((each) => `${each.isBlamed ? 'blamed' : 'missed'}: ${each.story} --do '${each.do}'`),
  ];
  await io.out(`${json ? JSON.stringify({ ok: isGood, rows: [...rows, all], cases }) : lines.join('\n')}\n`);
  return ok(isGood ? EXIT_OK : EXIT_FAILED);
}

interface Judged extends BlameCase {
  readonly effects: readonly Effect[];
  readonly isBlamed: boolean;
  readonly isMissed: boolean;
}

function judge(each: BlameCase): Result<Judged> {
  const found = effectsOf(each);
  if (!found.ok) return found;
  const effects = found.value;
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
  const without = must(libraryDoc(story), `story ${story}`);
  const changed = applyVariantChanges(without, { ...NO_VARIANT_CHANGES, do: [command] });
  if (!changed.ok) return changed;
  const { commands } = changed.value;
  const index = commands.findIndex((each, i) => !isDeepEqual(each, without.commands[i]));
  const { at } = must(commands[index], 'the command of a case');
  const built = createEngine(changed.value, { history: true, checks: [] });
  if (!built.ok) return built;
  built.value.advance(at);
  if (built.value.refusals.some(({ id }) => id === `c${index + 1}`))
    return fail(`${story}: ${command} was refused`);
  if (windowS !== null) {
    const outcome = { atMs: (at + windowS * US_PER_S) / US_PER_MS, lost: 0 };
    const runOf = (scenario: ScenarioDoc) => ({ scenario, checks: [], outcome });
    return differencesBetweenRuns(runOf(without), runOf(changed.value));
  }
  const experiment = built.value.experiment({ commands: [index], horizonUs: HORIZON_US });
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
