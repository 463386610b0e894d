import { isFullScreen } from '../base/full-screen.ts';
import { showBrokenRule } from '../state/navigate.ts';
import { goToCaption, playToCaption } from '../state/next-caption.ts';
import type { Page } from '../state/page.ts';
import { brokenRuleOf, screenHidesRun } from '../state/screen.ts';
import type { UiState } from '../state/store.ts';
import type { TradeOffState } from '../state/trade-off.ts';

const TAKES_TEXT = 'input:not([type=range], [type=checkbox], [type=radio]), textarea, [contenteditable=true]';

/**
 * Installs the keys of a presenter's remote, which work only in full screen: PageDown, PageUp, and a period to blank the screen. The keys
 * are captured before any control gets them, since the speaker cannot move the focus. Returns a function that removes the listeners.
 */
export function installPresenterKeys({ store, controller }: Page): () => void {
  const blankOverlay = document.createElement('div');
  blankOverlay.dataset['blank'] = '';
  blankOverlay.style.cssText =
    'position:fixed;inset:0;z-index:1000;background:#000;cursor:none;pointer-events:auto';
  const unblank = () => blankOverlay.remove();
  blankOverlay.addEventListener('click', unblank);

  let playingOn: Promise<void> | null = null;
  const turnPage = async (by: 1 | -1) => {
    // If the key is pressed during playback, jump to the next caption at once, as a slide show would.
    const plays = by === 1 && playingOn === null;
    const move = plays ? playToCaption(controller) : goToCaption(controller, by);
    playingOn = plays ? move : null;
    await move;
    if (playingOn === move) playingOn = null;
  };

  const handleKeyDown = (event: KeyboardEvent) => {
    const { key, target } = event;
    const direction = key === 'PageDown' ? 1 : -1;
    const isPeriod = key === '.' && !(target instanceof Element && target.matches(TAKES_TEXT));
    const { screen, tradeOff } = store.getState();
    const isPageTurn = key.startsWith('Page') && (blankOverlay.isConnected || !hasOwnKeys(store.getState()));
    if (!isFullScreen() || !(isPeriod || isPageTurn)) return;
    event.preventDefault();
    event.stopPropagation();
    if (blankOverlay.isConnected) unblank();
    else if (isPeriod) {
      controller.pause();
      document.body.append(blankOverlay);
    } else if (brokenRuleOf(screen) !== null) showBrokenRule(store, null);
    else if (tradeOff !== null) turnCurve(tradeOff, direction);
    else void turnPage(direction);
  };
  window.addEventListener('keydown', handleKeyDown, { capture: true });
  document.addEventListener('fullscreenchange', unblank);
  return () => {
    window.removeEventListener('keydown', handleKeyDown, { capture: true });
    document.removeEventListener('fullscreenchange', unblank);
    unblank();
  };
}

/** True if the current screen handles PageUp and PageDown itself, as a lesson does whenever it shows its two buttons. */
function hasOwnKeys({ screen, lesson }: UiState): boolean {
  const hasButtons = lesson !== null && (lesson.isOpen || lesson.endsPath === true);
  return screenHidesRun(screen) || (hasButtons && brokenRuleOf(screen) === null);
}

/** Selects the next or previous point on the same line of a trade-off plot. Starting playback instead would close the plot. */
function turnCurve({ runner, plan, chosen }: TradeOffState, by: 1 | -1): void {
  if (plan === null || chosen === null) return;
  const next = plan.values[plan.values.indexOf(chosen.value) + by];
  const point = plan.points.find(({ line, value }) => line === chosen.line && value === next);
  if (point !== undefined) void runner?.stage(point);
}
