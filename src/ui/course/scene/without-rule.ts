import type { Frame } from '../../../model/frame.ts';
import type { SimTime } from '../../../model/time.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { withRuleSwitched } from '../../../scenario/rules/index.ts';
import type { EngineCalls } from '../../../worker/protocol.ts';
import { traceKindsFor } from '../../subjects/trace-kinds.ts';
import { fetchRecordsForDiagram, type StoryDiagramSubject } from '../../subjects/subject.ts';
import type { RaftBasicsSceneInput } from './scene.ts';

const LOG_SUBJECT: StoryDiagramSubject = { is: 'log', region: 1, line: null };
const BUDGET_MS = 200;

/**
 * Runs the scenario to its end with `rule` off. A frame keeps election rounds only briefly, so the rounds are taken from the frame at
 * `stopAt`.
 */
export async function runToEndWithoutRule(
  engine: Pick<EngineCalls, 'load' | 'advance' | 'trace'>,
  run: ScenarioDoc,
  rule: string,
  stopAt: SimTime,
): Promise<RaftBasicsSceneInput> {
  const runWithoutRule = { ...run, rules: withRuleSwitched(run.rules, rule, false), stopOnViolation: false };
  const loadResult = await engine.load(runWithoutRule, null, traceKindsFor(LOG_SUBJECT));
  if (!loadResult.ok) throw new Error(loadResult.error);
  const frameAt = async (at: SimTime): Promise<Frame> => {
    const { frame } = await engine.advance(at, BUDGET_MS);
    return frame.at >= at || frame.run !== 'running' ? frame : frameAt(at);
  };
  const { rounds } = await frameAt(stopAt);
  const frame = await frameAt(run.untilUs);
  const records = await fetchRecordsForDiagram(LOG_SUBJECT, frame.at, (filter) => engine.trace(filter));
  return { frame: { ...frame, rounds }, records, commands: run.commands, now: frame.at };
}
