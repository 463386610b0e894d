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
import { stripEndTimeOf } from '../transport/layout-strip.ts';

/**
 * Installs the page's keyboard shortcuts, by physical key position, and returns a function that removes them. Input fields and dialogs keep
 * their own keys, except the shortcut of the command palette.
 */
export function installKeyboardShortcuts(page: Page): () => void {
  const { store, controller } = page;
  const share = (part: number) => controller.seekBy(stripEndTimeOf(store.getState()) * part);
  const tool = (id: ToolId) => showTool(controller, id);
  const always = (action: () => void) => (event: KeyboardEvent) => {
    const { screen, hasLetterKeys } = store.getState();
    if (busy(event) || screenHidesRun(screen) || (!hasLetterKeys && isLetter(event))) return;
    event.preventDefault();
    action();
  };
  // Shortcuts wrapped in `free` are off while a lesson is shown, where a stray key must not open the full interface.
  const free = (action: () => void) => (event: KeyboardEvent) => {
    if (lessonIfOpen(store.getState()) === null) always(action)(event);
  };
  // Undo and Redo also work in the scenario builder, where the focus often rests on a list that has just made an edit.
  const inHistory = (step: 'undo' | 'redo') => (event: KeyboardEvent) => {
    const isList = event.target instanceof Element && event.target.matches('select:not([role=dialog] *)');
    if ((busy(event) && !isList) || !isDocumentShown(store.getState())) return;
    event.preventDefault();
    void controller[step]();
  };
  const stopTypeAhead = keepKeysForPalette(store);
  const stopShortcuts = tinykeys(window, {
    Space: free(() => controller.toggle()),
    Period: free(() => void controller.step('event')),
    KeyM: free(() => void controller.step('message')),
    KeyT: free(() => void controller.step('tick')),
    BracketRight: free(() => void selectMessage(controller, 1)),
    BracketLeft: free(() => void selectMessage(controller, -1)),
    KeyO: free(() => void controller.step('selection')),
    KeyU: free(() => store.setState((state) => ({ untilOpen: true, tool: state.tool ?? state.lastTool }))),
    '$mod+KeyZ': inHistory('undo'),
    '$mod+Shift+KeyZ': inHistory('redo'),
    Comma: free(() => void controller.stepBack()),
    KeyA: free(() => void share(-0.01)),
    KeyD: free(() => void share(0.01)),
    'Shift+KeyA': free(() => void share(-0.1)),
    'Shift+KeyD': free(() => void share(0.1)),
    'Shift+ArrowLeft': free(() => void share(-0.1)),
    'Shift+ArrowRight': free(() => void share(0.1)),
    KeyW: free(() => controller.faster()),
    KeyS: free(() => controller.slower()),
    Home: free(() => void controller.seek(0)),
    End: free(() => void controller.seek(store.getState().newest)),
    Digit1: free(() => focus('.stage [data-spot][tabindex="0"]', '.story-body button')),
    Digit2: free(() => {
      showView(controller, 'tide');
      focus('.stage-target');
    }),
    Digit3: free(() => focus('.story [data-seeker] input')),
    Digit4: free(() => focus('.dock [role=tab][tabindex="0"]')),
    KeyI: free(() => tool('inspector')),
    KeyL: free(() => tool('log')),
    KeyC: free(() => tool('checks')),
    KeyP: free(() => toggleDock(controller)),
    KeyB: free(() => void breakIt(page)),
    KeyF: always(() => void toggleFullScreen()),
    KeyG: always(() => store.setState({ dialog: 'stories' })),
    KeyE: free(() => tool('script')),
    KeyH: always(() => store.setState({ dialog: 'glossary' })),
    KeyV: free(() => tool('variant')),
    KeyN: always(() => page.setTheme(store.getState().theme === 'dark' ? 'light' : 'dark')),
    KeyY: always(() => void page.copyLink()),
    'Shift+?': always(() => store.setState({ dialog: 'help' })),
    '?': always(() => store.setState({ dialog: 'help' })),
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
  });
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
  const keep = (event: KeyboardEvent) => {
    const { paletteOpen, typedAhead } = store.getState();
    const hasArrived = event.target instanceof Element && event.target.closest('[cmdk-dialog]') !== null;
    if (!paletteOpen || hasArrived || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    if (event.key === 'Escape') store.setState({ paletteOpen: false, typedAhead: '' });
    else if (event.key.length === 1) store.setState({ typedAhead: typedAhead + event.key });
  };
  window.addEventListener('keydown', keep, { capture: true });
  return () => window.removeEventListener('keydown', keep, { capture: true });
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

/**
 * True if the key belongs to the focused element: a text field, an open dialog or menu, or a control that uses the key. The cluster
 * diagram's buttons use only Enter, not Space.
 */
function busy(event: KeyboardEvent): boolean {
  const target = event.target;
  if (!(target instanceof Element)) return false;
  if (target.closest(KEEPS_KEYS) !== null) return true;
  if (target.matches('[type=range]')) return /^(Arrow|Page|Home|End)/.test(event.code);
  if (target.hasAttribute('data-scrolls')) return event.code.startsWith('Arrow');
  const control = target.closest('button, a, [role=tab], [role=switch]');
  return control !== null && !control.hasAttribute('data-spot') && event.code === 'Space';
}

/** Focuses the element of the first selector that matches anything on the page. */
function focus(...selectors: readonly string[]): void {
  requestAnimationFrame(() =>
    selectors.flatMap((selector) => document.querySelector<HTMLElement>(selector) ?? [])[0]?.focus(),
  );
}
