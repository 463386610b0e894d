import { isDeepEqual } from '../../base/deep-equal.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { SpareEngine } from '../../worker/protocol.ts';
import { commandAt } from '../narration/side-effects.ts';
import { seekTo } from '../state/spare-runs.ts';
import { say, tell, namesOf } from '../strings/index.ts';

type Engine = Pick<SpareEngine, 'load' | 'seek' | 'signal'>;

/**
 * Says which commands an edit has made impossible; null if there are none. Only a run can tell, so each document is played to its last
 * command, which may lie beyond the preview's end.
 */
export async function describeNewlyRefused(
  engine: Engine,
  before: ScenarioDoc,
  after: ScenarioDoc,
): Promise<string | null> {
  const refusals = (await refusalsIn(engine, after)).filter(({ command }) =>
    before.commands.some((each) => isDeepEqual(each, command)),
  );
  const earlier = refusals.length === 0 ? [] : await refusalsIn(engine, before);
  const [first, ...others] = refusals.filter(
    ({ command }) => !earlier.some((each) => isDeepEqual(each.command, command)),
  );
  if (first === undefined) return null;
  const why = tell(first.says, namesOf(after));
  return say.sideEffects.impossible(commandAt(first.command, after), why, others.length);
}

async function refusalsIn(engine: Engine, scenario: ScenarioDoc) {
  const until = (scenario.commands.at(-1)?.at ?? 0) + 1;
  if (!(await engine.load(scenario)).ok) return [];
  const { marks } = await seekTo(engine, until);
  return marks.flatMap(({ kind, says, command: index }) => {
    const command = scenario.commands[index ?? -1];
    return kind === 'refused' && command !== undefined ? [{ command, says }] : [];
  });
}
