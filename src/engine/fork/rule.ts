import { GRACE_US } from '../../model/fork.ts';
import type { Harm, RuleVerdict } from '../../model/fork.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { GUARDED_RULES, holds } from '../../scenario/rules/index.ts';
import { play, type Work } from './search.ts';
import { Trial } from './trial.ts';

/** Each candidate is a whole run. */
const CANDIDATES_MAX = 12;

/** Finds the rule whose absence causes a run's first violation, by running it again with each rule that is off switched on. */
export function* findRule(scenario: ScenarioDoc): Work<RuleVerdict> {
  const first = yield* firstHarm(scenario);
  if (first === undefined) return { first: null, rule: null, remaining: [], tried: [], untried: 0 };
  // Any rule changes the timing, and may avoid a race by chance. So those that this check guards go first.
  const guards = (id: string) =>
    GUARDED_RULES.some((rule) => rule.id === id && rule.guards.includes(first.check));
  const off = GUARDED_RULES.flatMap(({ id }) => (holds(scenario.rules, id) ? [] : id)).sort(
    (a, b) => Number(guards(b)) - Number(guards(a)),
  );
  const tried = off.slice(0, CANDIDATES_MAX);
  const untried = off.length - tried.length;
  const hasIt = (found: readonly Harm[]) =>
    found.some(({ check, at }) => check === first.check && at <= first.at + GRACE_US);
  for (const [i, rule] of tried.entries()) {
    const remaining = yield* firstViolations(
      Trial.of(scenario, rule, true, first),
      hasIt,
      (i + 1) / (tried.length + 1),
    );
    if (!hasIt(remaining)) return { first, rule, remaining, tried: tried.slice(0, i + 1), untried: 0 };
  }
  return { first, rule: null, remaining: [], tried, untried };
}

/** What still breaks in a run once it has a rule. */
export function* judgeRule(scenario: ScenarioDoc, rule: string): Work<RuleVerdict> {
  const remaining = yield* firstViolations(Trial.of(scenario, rule, true, {}), () => false, 0);
  return { first: null, rule, remaining, tried: [rule], untried: 0 };
}

/** A violation is nobody's choice, so it goes before any damage. */
function* firstHarm(scenario: ScenarioDoc): Work<Harm | undefined> {
  const hasAny = ({ length }: readonly Harm[]) => length > 0;
  const trial = Trial.of(scenario, '', false, {});
  const [violation] = yield* firstViolations(trial, hasAny, 0);
  if (violation !== undefined || !trial.hasDamage) return violation;
  const forfeited = { isForfeited: true };
  const [damage] = yield* firstViolations(Trial.of(scenario, '', false, forfeited), hasAny, 0);
  return damage && { ...damage, ...forfeited };
}

/** The first violation of each check in a trial, up to its end or until `isEnough`. */
function* firstViolations(
  trial: Trial,
  isEnough: (found: readonly Harm[]) => boolean,
  share: number,
): Work<Harm[]> {
  const found: Harm[] = [];
  trial.run.listener = ({ at, event }) => {
    if (event.kind === 'check.violated' && !found.some(({ check }) => check === event.check))
      found.push({ at, check: event.check, says: event.says });
  };
  yield* play(trial, Infinity, () => isEnough(found), share);
  return found;
}
