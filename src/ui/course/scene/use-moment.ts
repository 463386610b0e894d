import { useEffect, useState } from 'react';
import { useReady } from '../../breaking/use-both.ts';
import { usePage, useUi } from '../../state/context.ts';
import { stagedStop, stopsOf, type Lesson } from '../../state/lesson.ts';
import type { Moment } from './scene.ts';
import { endWithout } from './without-rule.ts';

/**
 * Returns the state that the scene draws: the open run at the playhead or, at a lesson stop that removes a rule, the end of the run without
 * that rule.
 */
export function useMoment(lesson: Lesson): Moment | null {
  const [frame, log, commands] = useUi((state) => [state.shown, state.openLog, state.commands] as const);
  const broken = useBrokenEnd(lesson);
  if (stagedStop(lesson)?.without !== undefined) return broken;
  // The trace records arrive a little after the frame, so use their time. At the frame's time, an answered write could seem to be waiting.
  return frame && log && { frame, records: log.records, commands, now: log.wantedAt };
}

/**
 * Returns the end of the lesson's run without its rule, or null until ready. A spare engine computes it while the user reads the earlier
 * stops.
 */
function useBrokenEnd(lesson: Lesson): Moment | null {
  const page = usePage();
  const { run } = lesson;
  const { without: rule, at = 0 } = stopsOf(lesson).find(({ without }) => without !== undefined) ?? {};
  const [end, setEnd] = useState<{ rule: string; moment: Moment } | null>(null);
  const moment = end !== null && end.rule === rule ? end.moment : null;
  useReady(rule ?? '', moment !== null);
  useEffect(() => {
    if (rule === undefined) return undefined;
    const work = new AbortController();
    const engine = page.startSpareEngine(work.signal);
    void endWithout(engine, run, rule, at)
      .then((found) => setEnd({ rule, moment: found }))
      .catch((error: unknown) => work.signal.aborted || page.crashed(error))
      .finally(() => engine.close());
    return () => work.abort();
  }, [page, run, rule, at]);
  return moment;
}
