import { must } from '../../src/base/assert.ts';
import type { Fork } from '../../src/model/fork.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { runBoth, type Both } from '../../src/ui/breaking/run-both.ts';
import { ruleById } from '../../src/ui/state/rules.ts';
import { EngineHost } from '../../src/worker/host.ts';

export const startEngine = () =>
  Object.assign(new EngineHost({ frame: (frame) => frame, marks: (marks) => marks }), {
    close: () => undefined,
  });

/** What breaks without a rule, by default in its story. */
export async function bothOf(id: string, scenario?: ScenarioDoc): Promise<Both> {
  const rule = must(ruleById(id), 'the rule');
  const both = await runBoth(startEngine, rule, scenario ?? must(libraryDoc(rule.story), 'the story'));
  if (!both.ok) throw new Error(both.error);
  return must(both.value, 'the damage');
}

/** In the smallest portions, as no result may depend on them. */
export async function forkOf(rule: string, { scenario, damage: harm, violations }: Both): Promise<Fork> {
  const engine = startEngine();
  for (;;) {
    const answer = await engine.findFork({ scenario, rule, harm, violations }, 0);
    if (typeof answer !== 'number') return answer;
  }
}
