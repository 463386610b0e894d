import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { withRuleSwitched } from '../../scenario/rules/index.ts';
import type { SpareEngine } from '../../worker/protocol.ts';
import { advanceTo } from '../state/spare-runs.ts';
import { traceKindsFor } from '../subjects/trace-kinds.ts';
import { fetchRecordsForDiagram, type StoryDiagramSubject } from '../subjects/subject.ts';
import type { RaftBasicsSceneInput } from './scene.ts';

const LOG_SUBJECT: StoryDiagramSubject = { is: 'log', region: 1, line: null };

/**
 * Runs the scenario to its end with `rule` off. A frame keeps election rounds only briefly, so the rounds are taken from the frame at
 * `stopAt`.
 */
export async function runToEndWithoutRule(
  engine: Pick<SpareEngine, 'load' | 'advance' | 'trace' | 'signal'>,
  run: ScenarioDoc,
  rule: string,
  stopAt: SimTime,
): Promise<RaftBasicsSceneInput> {
  const runWithoutRule = { ...run, rules: withRuleSwitched(run.rules, rule, false), stopOnViolation: false };
  const loadResult = await engine.load(runWithoutRule, null, traceKindsFor(LOG_SUBJECT));
  if (!loadResult.ok) throw new Error(loadResult.error);
  const { rounds } = (await advanceTo(engine, stopAt)).frame;
  const { frame } = await advanceTo(engine, run.untilUs);
  const records = await fetchRecordsForDiagram(LOG_SUBJECT, frame.at, (filter) => engine.trace(filter));
  return { frame: { ...frame, rounds }, records, commands: run.commands, now: frame.at };
}
