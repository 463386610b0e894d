import { tinykeys } from 'tinykeys';
import { showBroken } from '../state/navigate.ts';
import { brokenRuleOf, hidesRun } from '../state/screen.ts';
import { horizonOf } from '../transport/layout-timeline.ts';
import type { Page } from '../state/page.ts';
import { redo, undo } from '../state/command-edits.ts';
import { selectMessage } from '../state/messages.ts';
import { showPane } from '../state/show-pane.ts';
import type { PanelId } from '../state/panes.ts';
import { say } from '../strings/index.ts';
import { toggleFullScreen } from '../base/full-screen.ts';

/** Installs the page's keys, by physical position; returns how to remove them. Fields and dialogs keep theirs. */
export function installKeys(page: Page): () => void {
  const { store, controller } = page;
  const share = (part: number) => {
    const { untilUs, newest } = store.getState();
    return controller.seekBy(horizonOf(untilUs, newest) * part);
  };
  const panel = (id: PanelId) => showPane(controller, id);
  const free = (action: (event: KeyboardEvent) => void) => (event: KeyboardEvent) => {
    if (busy(event) || hidesRun(store.getState().screen)) return;
    event.preventDefault();
    action(event);
  };
  return tinykeys(window, {
    Space: free(() => controller.toggle()),
    Period: free(() => void controller.step('event')),
    KeyM: free(() => void controller.step('message')),
    KeyT: free(() => void controller.step('tick')),
    BracketRight: free(() => showMessage(page, 1)),
    BracketLeft: free(() => showMessage(page, -1)),
    KeyO: free(() => void controller.step('selection')),
    KeyU: free(() => store.setState({ untilOpen: true })),
    '$mod+KeyZ': free(() => void undo(controller)),
    '$mod+Shift+KeyZ': free(() => void redo(controller)),
    Comma: free(() => void controller.stepBack()),
    KeyA: free(() => void share(-0.01)),
    KeyD: free(() => void share(0.01)),
    'Shift+KeyA': free(() => void share(-0.1)),
    'Shift+KeyD': free(() => void share(0.1)),
    ArrowLeft: free(() => void share(-0.01)),
    ArrowRight: free(() => void share(0.01)),
    'Shift+ArrowLeft': free(() => void share(-0.1)),
    'Shift+ArrowRight': free(() => void share(0.1)),
    KeyW: free(() => controller.faster()),
    KeyS: free(() => controller.slower()),
    Home: free(() => void controller.seek(0)),
    End: free(() => void controller.seek(store.getState().newest)),
    Digit1: free(() => focusPane(page, 'map')),
    Digit2: free(() => focusPane(page, 'tide')),
    Digit3: free(() => focusPane(page, 'latency')),
    Digit4: free(() => focusPane(page, 'details')),
    KeyI: free(() => panel('inspector')),
    KeyL: free(() => panel('log')),
    KeyC: free(() => panel('checks')),
    KeyP: free(() => page.setLook(store.getState().look === 'story' ? 'instruments' : 'story')),
    KeyB: free(() => void breakIt(page)),
    KeyF: free(() => void toggleFullScreen()),
    KeyG: free(() => store.setState({ dialog: 'stories' })),
    KeyE: free(() => store.setState({ dialog: 'author' })),
    KeyH: free(() => store.setState({ dialog: 'glossary' })),
    KeyV: free(() => store.setState({ dialog: 'compare' })),
    KeyN: free(() => page.setTheme(store.getState().theme === 'dark' ? 'light' : 'dark')),
    KeyY: free(() => void page.copyLink()),
    'Shift+?': free(() => store.setState({ dialog: 'help' })),
    '?': free(() => store.setState({ dialog: 'help' })),
    '$mod+KeyK': (event) => {
      event.preventDefault();
      store.setState((state) => ({ paletteOpen: !state.paletteOpen, paletteText: '' }));
    },
    Escape: (event) => {
      if (busy(event) || hidesRun(store.getState().screen)) return;
      const { screen, drawerOpen, look } = store.getState();
      if (brokenRuleOf(screen) !== null) showBroken(store, null);
      else if (drawerOpen && look === 'story') store.setState({ drawerOpen: false });
      else controller.select(null);
    },
  });
}

/** Shows the story on the page without the rule that it is about. */
async function breakIt({ store, controller }: Page): Promise<void> {
  const { ruleFor } = await import('../state/rules.ts');
  const rule = ruleFor(store.getState());
  if (rule === null) controller.toast('info', say.breaking.noRule);
  else showBroken(store, rule.id);
}

/** Typing, an open dialog or menu, or a control that uses the key itself. Things of the scene use Enter only. */
function busy(event: KeyboardEvent): boolean {
  const target = event.target;
  if (!(target instanceof Element)) return false;
  if (
    target.closest(
      'input, textarea, select, [role=dialog], [role=alertdialog], [role=menu], [contenteditable=true]',
    ) !== null
  )
    return true;
  if (target.hasAttribute('data-scrolls')) return event.code.startsWith('Arrow');
  const control = target.closest('button, a, [role=tab], [role=switch]');
  return control !== null && !control.hasAttribute('data-spot') && event.code === 'Space';
}

/** The focus goes with the selection, so that Enter opens what can be done to it. */
function showMessage(page: Page, by: 1 | -1): void {
  const ref = selectMessage(page.controller, by);
  if (ref === null) return;
  requestAnimationFrame(() => document.querySelector<HTMLElement>(`[data-ref="${ref}"]`)?.focus());
}

function focusPane(page: Page, pane: 'map' | 'tide' | 'latency' | 'details'): void {
  page.store.setState((state) => ({ narrowPane: pane === 'details' ? state.panel : pane }));
  requestAnimationFrame(() => {
    // The large pane is the map, or what stands in its place.
    const shown = pane === 'map' ? page.store.getState().stage : pane;
    const section = document.querySelector(`[data-view=${shown}]`);
    const target =
      section?.querySelector<HTMLElement>('[data-spot][tabindex="0"], [data-mark], [data-diagram]') ??
      section?.querySelector<HTMLElement>('[role=tab][aria-selected=true]') ??
      section?.querySelector<HTMLElement>('[data-spot], button');
    target?.focus();
  });
}
