import { RELEASE_NAME } from '../model/release.ts';
import { NO_VIEWPOINT, type Viewpoint } from '../scenario/link/viewpoint.ts';
import type { PageAddress } from '../scenario/link/address.ts';
import { undone, type History } from '../ui/state/history.ts';
import { isUserActingInLesson, lessonIfOpen, type Lesson } from '../ui/state/lesson.ts';
import { withoutHuntScreen } from '../ui/state/screen.ts';
import type { UiState } from '../ui/state/store.ts';
import { viewStateForLink } from '../ui/state/viewpoint.ts';
import { tabStorage } from '../ui/storage/storage.ts';

/**
 * What the page showed in one entry of the browser's history when the user left it. It has what no address can: the undo history, the exact
 * moment of a playing run, and the ways back to a lesson, a search or a rule. Plain data, so that it survives a reload.
 */
export interface Visit extends Pick<UiState, 'screen' | 'playing' | 'openedFromHunt' | 'openedFromRule'> {
  readonly history: History;
  /** Null in a lesson that is at one of its stops, which its address names. */
  readonly viewpoint: Viewpoint | null;
  readonly lesson: LeftLesson | null;
  /** False if the entry still has the address with which it was opened. */
  readonly isTouched: boolean;
}

/** A lesson that the user has left for the full interface, or in whose "Your turn" exercise they are acting. */
export interface LeftLesson extends Pick<Lesson, 'index'> {
  readonly address: PageAddress;
  /** `Lesson.times.at`, and how far they were searched for; null once all are known, since JSON has no Infinity. */
  readonly times: Lesson['times']['at'];
  readonly reached: number | null;
  readonly isActing: boolean;
}

/** Returns the visit that a state of the page is; null while no run is open. */
export function visitOf(state: UiState, isTouched = true): Visit | null {
  const { history, screen, playing, openedFromHunt, openedFromRule, tradeOff } = state;
  if (history === null) return null;
  const isAtStop = lessonIfOpen(state) !== null && !isUserActingInLesson(state);
  const runner = tradeOff?.runner;
  // A trade-off plot opens its point's run by itself, so it starts from the document that it varies.
  const isStaged = runner?.isStaged(history.present) === true;
  return {
    ...{ screen, playing, openedFromHunt, openedFromRule, isTouched },
    history: (isStaged ? undone(history, 0) : null) ?? history,
    viewpoint: isAtStop ? null : { ...viewStateForLink(state), ...runner?.viewpoint },
    lesson: isAtStop ? null : leftLessonOf(state),
  };
}

function leftLessonOf(state: UiState): LeftLesson | null {
  const { lesson } = state;
  if (lesson === null) return null;
  const { index, times } = lesson;
  const reachedAt = Number.isFinite(times.reached) ? times.reached : null;
  return {
    address: addressOf(lesson, state),
    index,
    times: times.at,
    reached: reachedAt,
    isActing: isUserActingInLesson(state),
  };
}

function addressOf({ run, chosen, explainsScreen }: Lesson, state: UiState): PageAddress {
  const screen = withoutHuntScreen(state.screen);
  if (screen.kind === 'path')
    return { kind: 'path', design: screen.design, step: screen.step, viewpoint: NO_VIEWPOINT };
  if (explainsScreen === true) return { kind: 'explain', viewpoint: NO_VIEWPOINT };
  return { kind: 'run', scenario: run, viewpoint: { ...NO_VIEWPOINT, ...chosen }, linkFingerprint: null };
}

/** How many entries of the browser's history keep their visit. Older ones open from their address alone. */
const VISITS_MAX = 10;
const SLOTS = Array.from({ length: VISITS_MAX }, (_, slot) => `raftide.visit/${slot}`);

/** The tab's latest visits, by the id of their entry in the browser's history. */
export class Visits {
  /** Newest first. */
  private visits = SLOTS.flatMap(readSlot);

  keep(entry: string, visit: Visit): void {
    this.visits = [{ entry, visit }, ...this.visits.filter((each) => each.entry !== entry)].slice(
      0,
      VISITS_MAX,
    );
  }

  of(entry: string | null): Visit | null {
    return this.visits.find((each) => each.entry === entry)?.visit ?? null;
  }

  /** Writes the visits to the tab's storage for the next page load. The newest goes first, since the storage may not have room for all. */
  save(): void {
    for (const [slot, savedVisit] of this.visits.entries())
      tabStorage.set(SLOTS[slot] ?? '', JSON.stringify({ ...savedVisit, release: RELEASE_NAME }));
  }
}

/** Reads and clears one stored visit. One of another release is dropped, and its entry opens from its address, which every release reads. */
function readSlot(key: string): { readonly entry: string; readonly visit: Visit }[] {
  const text = tabStorage.get(key);
  tabStorage.set(key, null);
  const storedVisit = JSON.parse(text ?? 'null') as { entry: string; visit: Visit; release: string } | null;
  return storedVisit?.release === RELEASE_NAME ? [storedVisit] : [];
}
