import { useEffect, useState } from 'react';
import { useSignalRuleScreenReady } from '../../breaking/use-break-result.ts';
import { usePage, useUi } from '../../state/context.ts';
import { lessonStopForDrawing, timedLessonStopsOf, type Lesson } from '../../state/lesson.ts';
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
  const page = usePage();
  const { run } = lesson;
  const { without: rule, at = 0 } =
    timedLessonStopsOf(lesson).find(({ without }) => without !== undefined) ?? {};
  const [end, setEnd] = useState<{ rule: string; moment: RaftBasicsSceneInput } | null>(null);
  const moment = end !== null && end.rule === rule ? end.moment : null;
  useSignalRuleScreenReady(rule ?? '', moment !== null);
  useEffect(() => {
    if (rule === undefined) return undefined;
    const abortController = new AbortController();
    const engine = page.startSpareEngine(abortController.signal);
    void runToEndWithoutRule(engine, run, rule, at)
      .then((found) => setEnd({ rule, moment: found }))
      .catch((error: unknown) => abortController.signal.aborted || page.crashed(error))
      .finally(() => engine.close());
    return () => abortController.abort();
  }, [page, run, rule, at]);
  return moment;
}
