import { useMemo } from 'react';
import { withDisplayNames } from '../../model/log.ts';
import type { TimeAxisMark } from '../../model/series.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { replaceNodeIds } from '../base/cause-text.ts';
import { withZoneNames } from '../base/zone-name.ts';
import { commandLabel } from '../narration/command-labels.ts';
import { useUi } from '../state/context.ts';
import { timelineFlagsOf } from '../state/timeline-flags.ts';
import type { DraggedCommand, TimelineFlag } from '../state/timeline-flags.ts';
import { say } from '../strings/index.ts';

/**
 * Returns the flags that mark a run's commands and notable events, labelled with display names. The timeline and the chart both use it, so
 * they name a command alike.
 */
export function useTimelineFlags(
  marks: readonly TimeAxisMark[],
  commands: readonly ScenarioCommand[],
  draft: DraggedCommand | null,
): TimelineFlag[] {
  const zones = useUi((state) => state.scenario?.cluster.azs);
  return useMemo(
    () =>
      timelineFlagsOf({
        // If the user has continued the run past its end, writes resume, so drop the "no writes in flight" mark.
        marks: commands.some(isContinueRunCommand) ? marks.filter(({ kind }) => kind !== 'drained') : marks,
        commands,
        draft,
        wordsOf: (command) => withZoneNames(commandLabel(command, commands), { azs: zones ?? [] }),
        refusedWords: say.timeline.refused,
      }).map((flag) => ({ ...flag, words: withDisplayNames(replaceNodeIds(flag.words)) })),
    [marks, commands, draft, zones],
  );
}
