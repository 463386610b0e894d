import { withDisplayNames } from '../../model/log.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { absentCommandPredicate, userAddedPredicate } from '../../scenario/document/commands.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import { isTestWrite } from '../../scenario/document/test-write.ts';
import { capitaliseWithServerNames } from '../base/server-name.ts';
import { captionsValidUntil } from '../narration/caption-validity.ts';
import { switchToAbandonedBranch, removeCommand } from '../state/command-edits.ts';
import { commandLabel } from '../narration/command-labels.ts';
import { usePage, useUi } from '../state/context.ts';
import { timelineFlagsOf } from '../state/timeline-flags.ts';
import { divergenceTimeOf, type AbandonedBranch, type Commands } from '../state/history.ts';
import { sentenceCase } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { RunTimelineStrip } from '../transport/run-strip.tsx';
import { UndoButtons } from '../widgets/undo-buttons.tsx';
import { useRealIds } from '../widgets/use-real-ids.ts';
import { useDisplayMode } from '../widgets/use-display-mode.ts';
import { CaptionsForm } from './captions-form.tsx';
import { SuggestedActionButton } from './suggested-action-button.tsx';
import { withZoneNames } from '../base/zone-name.ts';

/** The dock's Script tool: the run's commands, its abandoned branches, and its captions. */
export function ScriptTool() {
  const { isPhone } = useDisplayMode();
  const scenario = useUi((state) => state.scenario);
  if (scenario === null) return null;
  return (
    <div className="@container h-full scroll-pb-12 overflow-y-auto pb-3 text-xs" data-view="script">
      {isPhone && (
        <div className="px-[14px]">
          <RunTimelineStrip />
        </div>
      )}
      <div className="grid grid-cols-1 @3xl:grid-cols-[minmax(0,1fr)_max(340px,32%)]">
        <div>
          <Head />
          <div className="px-[14px]">
            <CommandList />
            <Branches />
          </div>
        </div>
        <div className="contents *:mx-[14px] *:mb-4 *:self-start *:not-first:col-span-full">
          <CaptionsForm key={scenario.id} scenario={scenario} />
        </div>
      </div>
    </div>
  );
}

function Head() {
  // The suggested next action belongs to a caption, and is shown only while that caption still applies.
  const tryNext = useUi(({ tryNext: text, scenario, original, commands, shownAt }) =>
    scenario !== null && original !== null && shownAt < captionsValidUntil(original, scenario, commands)
      ? text
      : '',
  );
  return (
    <div className="tool-head">
      <h3 className="mr-auto text-sm font-semibold">{say.script.commands}</h3>
      {tryNext !== '' && <SuggestedActionButton text={tryNext} />}
      <UndoButtons />
    </div>
  );
}

const ROW_CLASS = 'flex min-h-[28px] items-center gap-2 border-t border-hairline';

function CommandList() {
  const { controller, store } = usePage();
  const {
    commands,
    marks,
    original,
    azs = [],
  } = useUi((state) => ({
    azs: state.scenario?.cluster.azs,
    commands: state.commands,
    marks: state.marks,
    original: state.original,
  }));
  const withIds = useRealIds();
  const isUserAdded = userAddedPredicate(original);
  const flags = timelineFlagsOf({
    marks,
    commands,
    draft: null,
    wordsOf: (command) => commandLabel(command, commands),
    refusedWords: say.timeline.refused,
  });
  if (commands.every(isContinueRunCommand)) return <p className="text-ink-3">{say.script.none}</p>;
  return (
    <ol aria-label={say.script.commands}>
      {commands.map((command, index) => {
        // Hide the command that the page adds automatically when a run continues past its end.
        if (isContinueRunCommand(command)) return null;
        const flag = flags.find((each) => each.command === index);
        const commandText = capitaliseWithServerNames(
          withIds(withZoneNames(flag?.words ?? commandLabel(command, commands), { azs })),
        );
        return (
          <li key={`${index} ${command.at}`} className={ROW_CLASS}>
            <button
              type="button"
              className="flex min-h-[24px] min-w-0 flex-1 items-baseline gap-3 py-1 text-left hover:underline"
              onClick={() => void controller.seek(command.at)}
            >
              <span className="num shrink-0 text-2xs text-ink-3">{formatTimeToMs(command.at)}</span>
              <span className={`min-w-0 break-words ${flag?.pending === true ? 'text-ink-3' : ''}`}>
                {commandText}
              </span>
              {isTestWrite(command, commands) ? (
                <span className="shrink-0 text-2xs text-ink-3">{say.script.testWrite}</span>
              ) : (
                isUserAdded(command) && (
                  <span className="text-2xs font-semibold text-accent">{say.script.yours}</span>
                )
              )}
            </button>
            <button
              type="button"
              className="btn btn-ghost min-h-[24px] px-[6px]"
              aria-label={say.script.edit(commandText)}
              onClick={() => store.setState({ editing: index })}
            >
              {say.header.edit}
            </button>
            <button
              type="button"
              className="btn btn-ghost min-h-[24px] px-[6px]"
              aria-label={say.script.remove(commandText)}
              onClick={() => void removeCommand(controller, index)}
            >
              {say.timeline.edit.remove}
            </button>
          </li>
        );
      })}
    </ol>
  );
}

/** Lists the branches of the run that an action or an edit has abandoned, the newest first. */
function Branches() {
  const { controller } = usePage();
  const { branches = [], commands } = useUi((state) => ({
    branches: state.history?.present.branches,
    commands: state.commands,
  }));
  const withIds = useRealIds();
  if (branches.length === 0) return null;
  return (
    <>
      <h3 className="mt-3 mb-1 text-sm font-semibold">{say.timeline.branches}</h3>
      <ul>
        {branches.toReversed().map((branch) => {
          const branchLabel = withDisplayNames(withIds(describeBranch(branch, commands)));
          const forkTimeLabel = formatTimeToMs(divergenceTimeOf(branch, commands));
          return (
            <li key={branches.indexOf(branch)} className={ROW_CLASS}>
              <span className="num shrink-0 text-2xs text-ink-3">{forkTimeLabel}</span>
              <span className="min-w-0 flex-1 break-words">{sentenceCase(branchLabel)}</span>
              <button
                type="button"
                className="btn min-h-[24px]"
                aria-label={say.timeline.branch(branchLabel, forkTimeLabel)}
                onClick={() => void switchToAbandonedBranch(controller, branch)}
              >
                {say.script.switchTo}
              </button>
            </li>
          );
        })}
      </ul>
    </>
  );
}

/** Describes the first thing that a branch does and the present run does not. */
function describeBranch(branch: AbandonedBranch, now: Commands): string {
  const isOnlyInBranch = absentCommandPredicate(now);
  const firstBranchCommand = branch.commands.find(
    (command) => isOnlyInBranch(command) && !isContinueRunCommand(command),
  );
  return firstBranchCommand === undefined
    ? say.timeline.branchWithout
    : say.timeline.branchWith(
        commandLabel(firstBranchCommand, branch.commands),
        formatTimeToMs(firstBranchCommand.at),
      );
}
