import type { Names } from '../../model/names.ts';
import type { TimeAxisMark } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { isTestWrite } from '../../scenario/document/test-write.ts';
import { tell } from '../strings/index.ts';
import { firstViolations } from '../base/violations.ts';
import { hasCustomLabel } from '../narration/command-labels.ts';

/** A flag above the timeline: a command, done or still to come, or an event that no command caused. */
export interface TimelineFlag {
  readonly at: SimTime;
  readonly kind: TimeAxisMark['kind'];
  readonly words: string;
  /** The index of the command that this timeline flag marks; null for a flag that cannot be moved. */
  readonly command: number | null;
  /** True if the run has not yet reached the command that this timeline flag marks. */
  readonly pending: boolean;
}

/** A command that is being dragged along the timeline, and its new time. */
export interface DraggedCommand {
  readonly command: number;
  readonly at: SimTime;
}

export interface TimelineFlagsInput {
  readonly names: Names;
  readonly marks: readonly TimeAxisMark[];
  readonly commands: readonly ScenarioCommand[];
  readonly draft: DraggedCommand | null;
  readonly wordsOf: (command: ScenarioCommand) => string;
  readonly refusedWords: (reason: string) => string;
}

/**
 * Returns the timeline's flags: every command, in order, except test writes and those that only extend the run. Then come the marks that
 * belong to no command: each check's first violation, outages, and the end of a drained run.
 */
export function timelineFlagsOf({
  marks,
  commands,
  draft,
  wordsOf,
  names,
  refusedWords,
}: TimelineFlagsInput): readonly TimelineFlag[] {
  const markByCommand = new Map<number, TimeAxisMark>();
  for (const mark of marks)
    if (mark.command !== null && !markByCommand.has(mark.command)) markByCommand.set(mark.command, mark);
  const flags = commands.map((command, index): TimelineFlag => {
    const mark = markByCommand.get(index);
    const at = draft?.command === index ? draft.at : command.at;
    if (mark === undefined)
      return { at, kind: 'command', words: wordsOf(command), command: index, pending: true };
    const text = tell(mark.says, names);
    const label = hasCustomLabel(command) ? wordsOf(command) : text;
    const words = mark.kind === 'refused' ? refusedWords(text) : label;
    return { at, kind: mark.kind, words, command: index, pending: false };
  });
  const standaloneMarks = [
    ...firstViolations(marks).map(({ mark }) => mark),
    ...marks.filter(({ kind }) => kind === 'drained' || kind === 'outage'),
  ];
  for (const { at, kind, says, command } of standaloneMarks)
    if (command === null) flags.push({ at, kind, words: tell(says, names), command, pending: false });
  return flags.filter(({ command }) => {
    const markCommand = commands[command ?? -1];
    return !isContinueRunCommand(markCommand) && !isTestWrite(markCommand, commands);
  });
}
