import { useMemo } from 'react';
import type { TimeAxisMark } from '../../model/series.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { commandLabel } from '../narration/command-labels.ts';
import { timelineFlagsOf } from '../state/timeline-flags.ts';
import type { DraggedCommand, TimelineFlag } from '../state/timeline-flags.ts';
import { useNames } from '../state/use-names.ts';
import { say } from '../strings/index.ts';

/**
 * Returns the flags that mark a run's commands and notable events, labelled with display names. The timeline and the chart both use it, so
 * they name a command alike.
 */
export function useTimelineFlags(
  marks: readonly TimeAxisMark[],
  commands: readonly ScenarioCommand[],
  draft: DraggedCommand | null,
): readonly TimelineFlag[] {
  const names = useNames();
  return useMemo(
    () =>
      timelineFlagsOf({
        // If the user has continued the run past its end, writes resume, so drop the "no writes in flight" mark.
        marks: commands.some(isContinueRunCommand) ? marks.filter(({ kind }) => kind !== 'drained') : marks,
        commands,
        draft,
        wordsOf: (command) => commandLabel(command, commands, names),
        names,
        refusedWords: say.timeline.refused,
      }),
    [marks, commands, draft, names],
  );
}
