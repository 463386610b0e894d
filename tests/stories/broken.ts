import { must } from '../../src/base/assert.ts';
import { engineOf } from '../../src/engine/testing.ts';
import { untilDone } from '../../src/jobs/until-done.ts';
import type { ForkExplanation } from '../../src/model/fork.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { formatSeconds, describeFailureFork } from '../../src/ui/breaking/fork/describe-fork.ts';
import { failureHeadline } from '../../src/ui/breaking/headline.ts';
import { runWithAndWithoutRule, type BrokenRuleResult } from '../../src/ui/breaking/run-both.ts';
import { stripMarkup } from '../../src/ui/narration/markup.ts';
import { ruleById } from '../../src/ui/state/rules.ts';
import { EngineHost } from '../../src/worker/host.ts';

export const startEngine = () =>
  Object.assign(new EngineHost({ frame: (frame) => frame, marks: (marks) => marks }), {
    close: () => undefined,
    status: 'idle' as const,
    signal: new AbortController().signal,
  });

/** What breaks without a rule, by default in its story. For null, the rule is to be found. */
export async function bothOf(id: string | null, scenario?: ScenarioDoc): Promise<BrokenRuleResult> {
  const rule = id === null ? null : must(ruleById(id), 'the rule');
  const both = await runWithAndWithoutRule(
    startEngine,
    rule,
    scenario ?? must(libraryDoc(rule?.story ?? ''), 'the story'),
  );
  if (!both.ok) throw new Error(both.error);
  return must(both.value, 'the damage');
}

/** In the smallest portions, as no result may depend on them. */
export async function forkOf({
  scenario,
  rule,
  violation,
  violations,
}: BrokenRuleResult): Promise<ForkExplanation> {
  const engine = startEngine();
  const failure = { scenario, rule: rule?.id ?? null, violation, violations };
  return untilDone(() => engine.findFork(failure, 0), engine.signal);
}

/** What the screen says, line by line. A star marks the rule's step. */
export function explanationOf(both: BrokenRuleResult, fork: ForkExplanation): string[] {
  const { cards, needs, origin } = describeFailureFork(fork, both);
  return [
    stripMarkup(failureHeadline(both, fork)),
    ...cards.map(({ at, text, lapse, isStep }) =>
      [formatSeconds(at), text, isStep ? `* ${lapse}` : ''].filter(Boolean).join(' '),
    ),
    ...[...needs.named, ...needs.folded].map((command) => `needs: ${command}`),
    `violation: ${origin}`,
  ];
}

/** The checks that fail if only the commands at these places are left. */
export function violatedWith(scenario: ScenarioDoc, places: readonly number[]): string[] {
  const commands = scenario.commands.filter((_, i) => places.includes(i));
  const engine = engineOf({ ...scenario, commands, stopOnViolation: false }, false);
  engine.advance(scenario.untilUs);
  return engine.violations.map(({ check }) => check);
}
