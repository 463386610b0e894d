import { Lightbulb } from 'lucide-react';
import { useMemo } from 'react';
import { actionStatement } from '../../model/actions/index.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { parseAction } from '../../scenario/actions/parse-action.ts';
import { userAddedPredicate } from '../../scenario/document/commands.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import { isTestWrite } from '../../scenario/document/test-write.ts';
import { useCheckedOfferedActions } from '../actions/check-offered-actions.ts';
import { asLine } from '../base/server-name.ts';
import { captionsValidUntil } from '../narration/caption-validity.ts';
import { commandLabel } from '../narration/command-labels.ts';
import { offerOneClickAction } from '../offers/offer.ts';
import { applyActionKeepingScript } from '../state/apply-click.ts';
import { removeCommand } from '../state/command-edits.ts';
import { usePage, useUi } from '../state/context.ts';
import { timelineFlagsOf } from '../state/timeline-flags.ts';
import { useNames } from '../state/use-names.ts';
import { say, tell } from '../strings/index.ts';
import { RunTimelineStrip } from '../transport/run-strip.tsx';
import { Button } from '../widgets/controls.tsx';
import { UndoButtons } from '../widgets/undo-buttons.tsx';
import { useDisplayMode } from '../widgets/use-display-mode.ts';
import { CaptionsForm } from './captions-form.tsx';

/** The bottom panel's Script tab, which lists and edits the run's commands and captions. */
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
  const names = useNames();
  const { controller, store } = usePage();
  const { commands, marks, original } = useUi((state) => ({
    commands: state.commands,
    marks: state.marks,
    original: state.original,
  }));
  const isUserAdded = userAddedPredicate(original);
  const flags = timelineFlagsOf({
    marks,
    commands,
    draft: null,
    wordsOf: (command) => commandLabel(command, commands, names),
    names,
    refusedWords: say.timeline.refused,
  });
  if (commands.every(isContinueRunCommand)) return <p className="text-ink-3">{say.script.none}</p>;
  return (
    <ol aria-label={say.script.commands}>
      {commands.map((command, index) => {
        // Hide the command that the page adds automatically when a run continues past its end.
        if (isContinueRunCommand(command)) return null;
        const flag = flags.find((each) => each.command === index);
        const commandText = asLine(flag?.words ?? commandLabel(command, commands, names));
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
            <Button
              look="ghost"
              className="min-h-[24px] px-[6px]"
              aria-label={say.script.edit(commandText)}
              onClick={() => store.setState({ editing: index })}
            >
              {say.header.edit}
            </Button>
            <Button
              look="ghost"
              className="min-h-[24px] px-[6px]"
              aria-label={say.script.remove(commandText)}
              onClick={() => void removeCommand(controller, index)}
            >
              {say.timeline.edit.remove}
            </Button>
          </li>
        );
      })}
    </ol>
  );
}

/** A button for the action that the story suggests trying next. It is shown only while the action is possible. */
function SuggestedActionButton({ text }: { text: string }) {
  const names = useNames();
  const { controller } = usePage();
  const offers = useMemo(() => {
    const action = parseAction(text);
    return action.ok ? [offerOneClickAction('data', action.value, text, [])] : [];
  }, [text]);
  const suggestedAction = useCheckedOfferedActions(offers)?.find(
    ({ words, impossible }) => words === text && impossible === '',
  );
  if (suggestedAction === undefined) return null;
  return (
    <Button
      className="max-w-full text-left whitespace-normal"
      title={text}
      onClick={() => void applyActionKeepingScript(controller, suggestedAction.action)}
    >
      <Lightbulb size={13} className="shrink-0 text-accent" aria-hidden="true" />
      <span className="text-ink-3">{say.timeline.tryNext}</span>
      {tell(actionStatement(suggestedAction.action), names)}
    </Button>
  );
}
