import { formatTimeToMs } from '../../model/time.ts';
import { brokenRuleOf } from '../state/screen.ts';
import type { UiState } from '../state/store.ts';
import { say } from '../strings/index.ts';
import { timersLabelText } from '../widgets/timers-switch.tsx';

/** The line below an exported image or video, which says that it is simulated and what it shows. */
export interface Attribution {
  readonly words: string;
  readonly link: string;
}
export const ATTRIBUTION_HEIGHT = 24;

/** The longest link that is printed on an exported image, in characters: nobody would type in a longer one. */
const LINK_SHOWN_MAX = 90;
/** An exported image narrower than this has no room for its link. */
const LINK_FROM_PX = 900;

export function imageAttributionFor(
  { scenario, screen, shownAt }: UiState,
  pane: HTMLElement,
  link = '',
): Attribution {
  const rule = brokenRuleOf(screen);
  // Omit the open run's time and timers if the pane shows two runs side by side: such a pane has its own time, and may show another story.
  const showsOpenRun = scenario !== null && pane.querySelector('.breaking-sides, .fork') === null;
  const showsLink = link !== '' && link.length <= LINK_SHOWN_MAX && pane.clientWidth >= LINK_FROM_PX;
  const parts = [
    say.sharing.simulated,
    rule === null ? document.title : say.app.pageTitle(rule),
    ...(showsOpenRun ? [formatTimeToMs(shownAt), timersLabelText(scenario)] : []),
    ...(showsLink ? [link] : []),
  ];
  return { words: parts.join(' · '), link };
}
