import { useMemo } from 'react';
import { useSignalRuleScreenReady } from '../../breaking/use-break-result.ts';
import { useUi } from '../../state/context.ts';
import { lessonStopForDrawing, timedLessonStopsOf, type Lesson } from '../../state/lesson.ts';
import { useSpareEngine } from '../../state/use-spare-engine.ts';
import type { RaftBasicsSceneInput } from './scene.ts';
import { runToEndWithoutRule } from './without-rule.ts';

/**
 * Returns the state that the Basics picture draws: the open run at the time shown or, when the lesson pauses to turn a rule off, the end of
 * the run without that rule. Null until that state is ready.
 */
export function useSceneInput(lesson: Lesson): RaftBasicsSceneInput | null {
  const [frame, log, commands] = useUi((state) => [state.shown, state.openLog, state.commands] as const);
  const brokenRunInput = useBrokenEnd(lesson);
  if (lessonStopForDrawing(lesson)?.without !== undefined) return brokenRunInput;
  // The trace records arrive a little after the frame, so use their time. At the frame's time, an answered write could seem to be waiting.
  return frame && log && { frame, records: log.records, commands, now: log.wantedAt };
}

/**
 * Returns the end of the lesson's run with its rule off, or null until ready. A spare engine computes it while the user reads the lesson's
 * earlier parts.
 */
function useBrokenEnd(lesson: Lesson): RaftBasicsSceneInput | null {
  const { run } = lesson;
  const { without: rule, at = 0 } =
    timedLessonStopsOf(lesson).find(({ without }) => without !== undefined) ?? {};
  const wanted = useMemo(() => (rule === undefined ? null : { run, rule, at }), [run, rule, at]);
  const moment = useSpareEngine(wanted, (engine, end) =>
    runToEndWithoutRule(engine, end.run, end.rule, end.at),
  );
  useSignalRuleScreenReady(rule ?? '', moment !== null);
  return moment;
}
