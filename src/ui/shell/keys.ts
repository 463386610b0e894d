import { tinykeys } from 'tinykeys';
import type { ToolId } from '../../scenario/link/viewpoint.ts';
import { lessonIfOpen } from '../state/lesson.ts';
import { showBrokenRule } from '../state/navigate.ts';
import { brokenRuleOf, screenHidesRun } from '../state/screen.ts';
import type { Page } from '../state/page.ts';
import { selectMessage } from '../state/messages.ts';
import { selectRange } from '../state/range.ts';
import { isDocumentShown } from '../state/shown.ts';
import type { UiStore } from '../state/store.ts';
import { showTool, showView, toggleDock } from '../state/tools.ts';
import { say } from '../strings/index.ts';
import { toggleFullScreen } from '../base/full-screen.ts';
import { isSpaceAfterClick, isSpaceForControl } from '../base/space-key.ts';
import { stripEndTimeOf } from '../transport/layout-strip.ts';

/**
 * Installs the page's keyboard shortcuts, by physical key position, and returns a function that removes them. Input fields and dialogs keep
 * their own keys, except the shortcut of the command palette.
 */
export function installKeyboardShortcuts(page: Page): () => void {
  const { store, controller } = page;
  const seekByFraction = (part: number) => controller.seekBy(stripEndTimeOf(store.getState()) * part);
  const tool = (id: ToolId) => showTool(controller, id);
  const globalShortcut = (action: () => void) => (event: KeyboardEvent) => {
    const { screen, hasLetterKeys } = store.getState();
    if (busy(event) || screenHidesRun(screen) || (!hasLetterKeys && isLetter(event))) return;
    event.preventDefault();
    action();
  };
  // Shortcuts wrapped in `nonLessonShortcut` are off while a lesson is shown, where a stray key must not open the full interface.
  const nonLessonShortcut = (action: () => void) => (event: KeyboardEvent) => {
    if (lessonIfOpen(store.getState()) === null) globalShortcut(action)(event);
  };
  // Undo and Redo also work in the scenario builder, where the focus often rests on a list that has just made an edit.
  const inHistory = (step: 'undo' | 'redo') => (event: KeyboardEvent) => {
    const isSelectElement =
      event.target instanceof Element && event.target.matches('select:not([role=dialog] *)');
    if ((busy(event) && !isSelectElement) || !isDocumentShown(store.getState())) return;
    event.preventDefault();
    void controller[step]();
  };
  const stopTypeAhead = keepKeysForPalette(store);
  const stopShortcuts = tinykeys(
    window,
    {
      Space: nonLessonShortcut(() => controller.toggle()),
      Period: nonLessonShortcut(() => void controller.step('event')),
      KeyM: nonLessonShortcut(() => void controller.step('message')),
      KeyT: nonLessonShortcut(() => void controller.step('tick')),
      BracketRight: nonLessonShortcut(() => void selectMessage(controller, 1)),
      BracketLeft: nonLessonShortcut(() => void selectMessage(controller, -1)),
      KeyO: nonLessonShortcut(() => void controller.step('selection')),
      KeyU: nonLessonShortcut(() =>
        store.setState((state) => ({ untilOpen: true, tool: state.tool ?? state.lastTool })),
      ),
      '$mod+KeyZ': inHistory('undo'),
      '$mod+Shift+KeyZ': inHistory('redo'),
      Comma: nonLessonShortcut(() => void controller.stepBack()),
      KeyA: nonLessonShortcut(() => void seekByFraction(-0.01)),
      KeyD: nonLessonShortcut(() => void seekByFraction(0.01)),
      'Shift+KeyA': nonLessonShortcut(() => void seekByFraction(-0.1)),
      'Shift+KeyD': nonLessonShortcut(() => void seekByFraction(0.1)),
      'Shift+ArrowLeft': nonLessonShortcut(() => void seekByFraction(-0.1)),
      'Shift+ArrowRight': nonLessonShortcut(() => void seekByFraction(0.1)),
      KeyW: nonLessonShortcut(() => controller.faster()),
      KeyS: nonLessonShortcut(() => controller.slower()),
      Home: nonLessonShortcut(() => void controller.seek(0)),
      End: nonLessonShortcut(() => void controller.seek(store.getState().newest)),
      Digit1: nonLessonShortcut(() => focus('.stage [data-spot][tabindex="0"]', '.story-body button')),
      Digit2: nonLessonShortcut(() => {
        showView(controller, 'tide');
        focus('.stage-target');
      }),
      Digit3: nonLessonShortcut(() => focus('.story [data-seeker] input')),
      Digit4: nonLessonShortcut(() => focus('.dock [role=tab][tabindex="0"]')),
      KeyI: nonLessonShortcut(() => tool('inspector')),
      KeyL: nonLessonShortcut(() => tool('log')),
      KeyC: nonLessonShortcut(() => tool('checks')),
      KeyP: nonLessonShortcut(() => toggleDock(controller)),
      KeyB: nonLessonShortcut(() => void breakIt(page)),
      KeyF: globalShortcut(() => void toggleFullScreen()),
      KeyG: globalShortcut(() => store.setState({ dialog: 'stories' })),
      KeyE: nonLessonShortcut(() => tool('script')),
      KeyH: globalShortcut(() => store.setState({ dialog: 'glossary' })),
      KeyV: nonLessonShortcut(() => tool('variant')),
      KeyN: globalShortcut(() => page.setTheme(store.getState().theme === 'dark' ? 'light' : 'dark')),
      KeyY: globalShortcut(() => void page.copyLink()),
      '[Shift]+?': globalShortcut(() => store.setState({ dialog: 'help' })),
      '$mod+KeyK': (event) => {
        event.preventDefault();
        store.setState((state) => ({ paletteOpen: !state.paletteOpen, typedAhead: '' }));
      },
      Escape: (event) => {
        if (busy(event) || screenHidesRun(store.getState().screen)) return;
        const { screen, selection, range } = store.getState();
        if (brokenRuleOf(screen) !== null) showBrokenRule(store, null);
        else if (selection !== null) controller.select(null);
        else if (range !== null) selectRange(controller, null);
        else showTool(controller, null);
      },
    },
    // By default the library ignores held keys and all input fields. Each shortcut decides that for itself.
    { ignore: (event) => event.isComposing },
  );
  return () => {
    stopTypeAhead();
    stopShortcuts();
  };
}

/**
 * Collects what is typed between Ctrl K and the moment at which the palette has the focus. Otherwise those letters would act as shortcuts, and
 * a space would press the focused button. Returns a function that stops it.
 */
function keepKeysForPalette(store: UiStore): () => void {
  const bufferTypeAhead = (event: KeyboardEvent) => {
    const { paletteOpen, typedAhead } = store.getState();
    const hasArrived = event.target instanceof Element && event.target.closest('[cmdk-dialog]') !== null;
    if (!paletteOpen || hasArrived || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    if (event.key === 'Escape') store.setState({ paletteOpen: false, typedAhead: '' });
    else if (event.key.length === 1) store.setState({ typedAhead: typedAhead + event.key });
  };
  window.addEventListener('keydown', bufferTypeAhead, { capture: true });
  return () => window.removeEventListener('keydown', bufferTypeAhead, { capture: true });
}

/** Toggles between the current story and the same story with the safety rule that it demonstrates switched off. */
async function breakIt({ store, controller }: Page): Promise<void> {
  if (brokenRuleOf(store.getState().screen) !== null) return showBrokenRule(store, null);
  const { ruleToExplain } = await import('../state/rules.ts');
  const rule = ruleToExplain(store.getState());
  if (rule === null) controller.toast('info', say.breaking.noRule);
  else showBrokenRule(store, rule);
}

/** True for a letter, digit or symbol pressed without Ctrl or Meta, which speech input may type by accident (WCAG 2.1.4). */
function isLetter({ code, key, ctrlKey, metaKey }: KeyboardEvent): boolean {
  return !ctrlKey && !metaKey && (/^(Key|Digit|Bracket)/.test(code) || /^\S$/.test(key));
}

const KEEPS_KEYS =
  'input:not([type=range]), textarea, select, [role=dialog], [role=alertdialog], [role=menu], [contenteditable=true]';

/** A dialog that covers the run. A popover has the same role, but also names the side on which it opens. */
const MODAL = '[role=dialog]:not([data-side]), [role=alertdialog]';

/** True if the key belongs to the focused element: a text field, an open dialog or menu, or a control that uses the key. */
function busy(event: KeyboardEvent): boolean {
  const target = event.target;
  if (!(target instanceof Element)) return false;
  if (isSpaceAfterClick(event)) return target.closest(MODAL) !== null;
  if (target.closest(KEEPS_KEYS) !== null) return true;
  if (target.matches('[type=range]')) return /^(Arrow|Page|Home|End)/.test(event.code);
  if (target.hasAttribute('data-scrolls')) return event.code.startsWith('Arrow');
  return isSpaceForControl(event);
}

/** Focuses the element of the first selector that matches anything on the page. */
function focus(...selectors: readonly string[]): void {
  requestAnimationFrame(() =>
    selectors.flatMap((selector) => document.querySelector<HTMLElement>(selector) ?? [])[0]?.focus(),
  );
}
