import { formatMoment } from '../../model/time.ts';
import { brokenRuleOf } from '../state/screen.ts';
import type { UiState } from '../state/store.ts';
import { say } from '../strings/index.ts';
import { timersWords } from '../widgets/timers-switch.tsx';

/** The line below a picture or a film, which says that it is simulated, and which run and moment it shows. */
export interface Source {
  readonly words: string;
  readonly link: string;
}
export const SOURCE_H = 24;

/** Nobody types a longer link from a picture. */
const LINK_SHOWN_MAX = 90;
/** A narrower picture has no room for its link. */
const LINK_FROM_PX = 900;

export function sourceOf({ scenario, screen, shownAt }: UiState, pane: HTMLElement, link = ''): Source {
  const rule = brokenRuleOf(screen);
  // Two runs side by side have a moment of their own, and may be of another story than the open one.
  const showsOpenRun = scenario !== null && pane.querySelector('.breaking-sides, .fork') === null;
  const showsLink = link !== '' && link.length <= LINK_SHOWN_MAX && pane.clientWidth >= LINK_FROM_PX;
  const parts = [
    say.sharing.simulated,
    rule === null ? document.title : say.app.pageTitle(rule),
    ...(showsOpenRun ? [formatMoment(shownAt), timersWords(scenario)] : []),
    ...(showsLink ? [link] : []),
  ];
  return { words: parts.join(' · '), link };
}
