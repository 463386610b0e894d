import { useMemo } from 'react';
import { withStageNames } from '../../model/log.ts';
import type { MarkRow } from '../../model/series.ts';
import { isContinuation } from '../../scenario/document/continuation.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { withNodeNames } from '../base/cause-words.ts';
import { withZoneNames } from '../base/zone-name.ts';
import { stepWords } from '../state/command-words.ts';
import { useUi } from '../state/context.ts';
import { flagsOf } from '../state/timeline-flags.ts';
import type { Draft, Flag } from '../state/timeline-flags.ts';
import { say } from '../strings/index.ts';
import { useRealIds } from '../widgets/use-ids.ts';

/** The flags of a run, in the stage's names. The run strip and the chart call a command the same. */
export function useFlags(
  marks: readonly MarkRow[],
  commands: readonly ScenarioCommand[],
  draft: Draft | null,
): Flag[] {
  const withIds = useRealIds();
  const zones = useUi((state) => state.scenario?.cluster.azs);
  return useMemo(
    () =>
      flagsOf({
        // A run that is continued writes on, so “no writes in flight” no longer holds.
        marks: commands.some(isContinuation) ? marks.filter(({ kind }) => kind !== 'drained') : marks,
        commands,
        draft,
        wordsOf: (command) => withZoneNames(stepWords(command, commands), { azs: zones ?? [] }),
        refusedWords: say.timeline.refused,
      }).map((flag) => ({ ...flag, words: withStageNames(withNodeNames(withIds(flag.words))) })),
    [marks, commands, draft, withIds, zones],
  );
}
