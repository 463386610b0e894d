import { useRef } from 'react';
import { formatTimeToMs } from '../../model/time.ts';
import { sameCommand } from '../../scenario/document/commands.ts';
import type { Page } from '../state/page.ts';
import { seekToEffectOfCommand } from '../state/seek-to-effect.ts';
import type { TimelineFlag } from '../state/timeline-flags.ts';
import { usePage } from '../state/context.ts';
import { moveCommand, removeCommand } from '../state/command-edits.ts';
import { say } from '../strings/index.ts';
import { useListeners } from '../widgets/listeners.ts';

/** A press that moves fewer pixels than this is a click, not a drag. */
const DRAG_MIN_PX = 4;

interface FlagProps {
  readonly flag: TimelineFlag;
  readonly x: number;
  readonly width: number;
  readonly isStop: boolean;
  readonly onFocus: (command: number) => void;
  readonly horizonUs: number;
  readonly moment: (clientX: number) => number;
}

/**
 * The button over a flag on the run's timeline. A click seeks to the flag, or to the answer to a user's command. A command can be dragged
 * to another moment, moved with the arrow keys, edited with Enter or a double click, and removed with Delete. Only one flag is a Tab stop;
 * Page Up and Page Down go to the others.
 *
 *     resting ──pointer moves 4 px, or an arrow key──▶ moving (a draft) ──released──▶ the command is moved
 *                                                            └────────Escape────▶ resting
 */
export function FlagButton({ flag, x, width, isStop, onFocus, horizonUs, moment }: FlagProps) {
  const page = usePage();
  const { store, controller } = page;
  const button = useRef<HTMLButtonElement>(null);
  const pressedX = useRef<number | null>(null);
  const wasDragged = useRef(false);
  const { command } = flag;
  const commit = () => commitDraft(page, button.current);
  const edit = (editing: number) => store.setState({ editing });
  const cancel = () => {
    pressedX.current = null;
    store.setState({ draft: null });
  };
  const moveBy = (us: number) => {
    if (command === null) return;
    const { draft, untilUs } = store.getState();
    const from = draft?.command === command ? draft.at : flag.at;
    store.setState({ draft: { command, at: Math.min(untilUs, Math.max(0, from + us)) } });
  };
  useListeners(button, {
    pointerdown: (event) => {
      wasDragged.current = false;
      if (command === null || event.button !== 0) return;
      pressedX.current = event.clientX;
      button.current?.setPointerCapture(event.pointerId);
    },
    pointermove: (event) => {
      if (command === null || pressedX.current === null) return;
      if (!wasDragged.current && Math.abs(event.clientX - pressedX.current) < DRAG_MIN_PX) return;
      wasDragged.current = true;
      store.setState({ draft: { command, at: moment(event.clientX) } });
    },
    pointerup: () => {
      pressedX.current = null;
      if (wasDragged.current) commit();
    },
    pointercancel: cancel,
    click: () => {
      if (!wasDragged.current)
        void (command === null ? controller.seek(flag.at) : seekToEffectOfCommand(controller, command));
    },
    dblclick: () => {
      if (command !== null) edit(command);
    },
    keydown: (event) => {
      if (command === null || event.ctrlKey || event.metaKey || event.altKey) return;
      const step = horizonUs / (event.shiftKey ? 20 : 200);
      const actions: Readonly<Record<string, () => void>> = {
        ArrowLeft: () => moveBy(-step),
        ArrowRight: () => moveBy(step),
        ArrowDown: () => moveBy(-step),
        ArrowUp: () => moveBy(step),
        PageUp: () => focusFlag(button.current, command - 1, command - 2),
        PageDown: () => focusFlag(button.current, command + 1, command + 2),
        Delete: () => void removeCommand(controller, command),
        Backspace: () => void removeCommand(controller, command),
        Enter: () => edit(command),
        Escape: cancel,
      };
      const keyAction = actions[event.key];
      if (keyAction === undefined) return;
      event.preventDefault();
      event.stopPropagation();
      keyAction();
    },
    keyup: (event) => {
      if (event.key.startsWith('Arrow')) commit();
    },
    focus: () => {
      if (command !== null) onFocus(command);
    },
    blur: () => {
      if (pressedX.current === null) commit();
    },
  });
  const at = formatTimeToMs(flag.at);
  return (
    <button
      ref={button}
      type="button"
      tabIndex={isStop ? 0 : -1}
      data-command={command ?? undefined}
      title={command === null ? `${at}  ${flag.words}` : `${at}  ${flag.words}\n${say.timeline.flagHint}`}
      aria-label={command === null ? say.timeline.mark(flag.words, at) : say.timeline.flag(flag.words, at)}
      className={`absolute touch-none rounded ${command === null ? '' : 'cursor-ew-resize'} ${isStop ? '' : 'z-[1]'}`}
      style={{ left: isStop ? x - 9 : x - 4, width: isStop ? 24 : width, top: -4, height: 24 }}
    />
  );
}

/** Moves the command to where its flag was let go. */
function commitDraft({ store, controller }: Page, button: HTMLElement | null): void {
  const { draft, commands } = store.getState();
  const draggedCommand = draft === null ? undefined : commands[draft.command];
  if (draft === null || draggedCommand === undefined) return;
  const movedCommand = { ...draggedCommand, at: Math.round(draft.at) };
  if (movedCommand.at === draggedCommand.at) {
    store.setState({ draft: null });
    return;
  }
  void moveCommand(controller, draft.command, draft.at).then(() => {
    store.setState({ draft: null });
    // Moving past another command changes this command's index, so move the focus with it.
    const commandIndex = store.getState().commands.findIndex((each) => sameCommand(each, movedCommand));
    focusFlag(button, commandIndex);
  });
}

/**
 * Moves the focus to the timeline flag of the first of `commands` that has one among the siblings of `button`. A `continueRun` command has
 * no flag.
 */
function focusFlag(button: HTMLElement | null, ...commands: number[]): void {
  const flags = commands.map((command) =>
    button?.parentElement?.querySelector<HTMLElement>(`[data-command="${command}"]`),
  );
  flags.find((flag) => flag !== null)?.focus();
}
