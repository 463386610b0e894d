import { isDeepEqual } from '../base/deep-equal.ts';
import type { Result } from '../base/result.ts';
import { isPlayheadAtEnd } from '../ui/state/playback.ts';
import { shownOf, type Shown } from '../ui/state/shown.ts';
import type { UiState, UiStore } from '../ui/state/store.ts';
import { visitOf, Visits, type Visit } from './visit.ts';

/** Debounce for writing the URL: dragging moves the playhead many times a second, and browsers limit how often the URL may change. */
const URL_DEBOUNCE_MS = 250;

/** Returns a screen's kind for the browser history. A step of the course and the screen of a broken rule count as their run. */
function kindOf({ screen: { kind } }: UiState): UiState['screen']['kind'] {
  return kind === 'break' || kind === 'path' ? 'run' : kind;
}

/** True if a change of the page gets its own entry in the browser history. Leaving a search for failures replaces the search's entry. */
function opensEntry(state: UiState, before: UiState): boolean {
  if (kindOf(state) !== kindOf(before)) return kindOf(before) !== 'hunt';
  return before.tradeOff === null && state.tradeOff !== null;
}

/** Returns what a link to the screen holds, apart from the playhead. */
function withoutMoment(shown: Shown | null): unknown {
  if (shown === null || !('viewpoint' in shown.address)) return shown?.address;
  return { ...shown.address, viewpoint: { ...shown.address.viewpoint, at: null } };
}

/** Normalises a URL for comparison, by dropping its moment and the parameters that the page adds to every link. */
function placeOf(address: string): string {
  const parts = address.replace(/^[^#]*#?\/?/, '').split(/[?&]/);
  return parts.filter((part) => !/^(t|r|fp|look(?==story|=instruments))=/.test(part)).join('&');
}

/** The parts of `window` that the address bar uses, so that a test can fake them. */
export interface BrowserTab {
  readonly location: Pick<Location, 'href'>;
  readonly history: Pick<History, 'state' | 'pushState' | 'replaceState'>;
}

/** What the page stores in each entry of the browser history. */
interface Entry {
  /** The key of the entry's visit. */
  readonly id: string;
  /** The `placeOf` of the entry before this one. */
  readonly from?: string;
}

/**
 * Keeps the address in step with what the screen shows, and gives each entry of the browser history its visit back (`visit.ts`). Another story, the builder,
 * the layouts, a hunt and a trade-off each get an entry; everything else replaces the present one. A story that only plays keeps its short address.
 */
export class AddressBar {
  /** Counts changes, so that a link that was slow to encode cannot overwrite a newer address. */
  private version = 0;
  private openings = 0;
  private isTouched = false;
  /** True if another screen or run has opened, so that the next URL written gets a new browser history entry. */
  private needsEntry = false;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private writing: Promise<void> = Promise.resolve();
  private shown: Shown | null = null;
  /** The last state that the URL stands for, while a change is still to be written. It is the entry's visit if that write adds an entry. */
  private beforeChange: UiState | null = null;
  private readonly visits = new Visits();
  /** The id of the entry that the page's state belongs to; null while that entry is still to be added, or did not open. */
  private entry: string | null = null;

  constructor(
    private readonly store: UiStore,
    private readonly linkOf: () => Promise<Result<string>>,
    private readonly isEmbedded: boolean,
    private readonly tab: BrowserTab,
  ) {}

  get href(): string {
    return this.tab.location.href;
  }

  follow(): void {
    this.store.subscribe((state, before) => {
      const [was, shown] = [this.shown, shownOf(state)];
      this.shown = shown;
      // The user can edit a run that is still being opened, and the URL must follow that.
      const isEdited =
        state.history !== before.history &&
        state.scenario === before.scenario &&
        state.frame === before.frame;
      if (this.openings > 0 && !isEdited) return;
      if (opensEntry(state, before)) {
        this.leave(before);
        this.needsEntry = true;
      }
      // The course's list closes just before the story that was chosen in it opens, which then cancels the write.
      if (kindOf(before) === 'course' && kindOf(state) === 'run') this.rememberSoon();
      else if (!isDeepEqual(withoutMoment(shown), withoutMoment(was))) {
        this.beforeChange ??= before;
        void this.remember();
      } else if (this.hasMoved(state, before, was)) this.rememberSoon();
    });
  }

  /**
   * Calls `opening`, which opens the run of the current URL or of `fragment`. A `fragment` is written to the URL first. If it equals the
   * current one, the next URL that is written gets the new history entry instead. Without one, `opening` gets the current entry's visit.
   */
  async open<T>(opening: (visit: Visit | null) => Promise<T>, fragment: string | null = null): Promise<T> {
    this.leave(this.store.getState());
    this.needsEntry = fragment !== null;
    if (fragment !== null || !this.isEmbedded) this.write(fragment ?? this.href);
    const visit = fragment === null ? this.visits.of(this.entry) : null;
    this.version++;
    this.openings++;
    this.isTouched = visit?.isTouched ?? false;
    this.cancelTimer();
    const { entry } = this;
    let isOpened = false;
    try {
      const result = await opening(visit);
      isOpened = this.store.getState().crash === null;
      return result;
    } finally {
      this.openings--;
      // After a crash the store may still have the run before, which must not become this entry's visit.
      if (!isOpened && this.entry === entry) this.entry = null;
    }
  }

  /** Saves the visits for the next page load. Call this when the page is hidden for a reload or for another site. */
  saveVisits(): void {
    this.keepVisit(this.store.getState());
    this.visits.save();
  }

  /** Writes the page's state into the URL. Asynchronous, because encoding a link takes a moment. */
  remember(): Promise<void> {
    const ownVersion = ++this.version;
    const { href } = this;
    this.isTouched = true;
    this.cancelTimer();
    this.writing = this.linkOf().then(
      (link) => {
        // Skip the write if the user has followed a link meanwhile, even if its `hashchange` has not fired yet.
        if (ownVersion === this.version && href === this.href) this.write(link.ok ? link.value : href);
      },
      // A crash is reported elsewhere, with its own link.
      () => undefined,
    );
    return this.writing;
  }

  /** Brings the URL's moment up to date, and resolves when it is written. Call this when the user may be about to copy the URL. */
  flush(): Promise<void> {
    const isUrlStale = this.timer !== undefined || (this.isTouched && this.store.getState().playing);
    return isUrlStale && this.openings === 0 ? this.remember() : this.writing;
  }

  /**
   * The page's only write to the browser history. Back must always change something, so neighbouring entries never have the same `placeOf`.
   * To ensure that, returning to the place of the previous entry adds an entry. An embedded page never adds to its host's history.
   */
  write(address: string): void {
    const { history } = this.tab;
    const [from, to] = [placeOf(this.href), placeOf(address)];
    const currentEntry = history.state as Partial<Entry> | null;
    const isNewEntry = to !== from && (this.needsEntry || to === currentEntry?.from) && !this.isEmbedded;
    const id = (isNewEntry ? undefined : currentEntry?.id) ?? Math.random().toString(36);
    if (isNewEntry) {
      if (!this.needsEntry && this.beforeChange !== null) this.keepVisit(this.beforeChange);
      history.pushState({ id, from }, '', address);
      this.needsEntry = false;
    } else history.replaceState({ id, from: currentEntry?.from }, '', address);
    this.entry = id;
    this.beforeChange = null;
  }

  private leave(state: UiState): void {
    this.keepVisit(state);
    this.entry = null;
  }

  /** While a run is being opened the store has the one before, so the entry keeps the visit that it has. */
  private keepVisit(state: UiState): void {
    const visit = this.openings > 0 || this.isEmbedded ? null : visitOf(state, this.isTouched);
    if (this.entry !== null && visit !== null) this.visits.keep(this.entry, visit);
  }

  /**
   * True if the playhead has come to rest elsewhere, or the engine can now give the link its fingerprint. While the run plays, the URL keeps
   * the moment of the last change, since every URL that is written also enters the browser's list of visited pages.
   */
  private hasMoved(state: UiState, before: UiState, was: Shown | null): boolean {
    if (this.isTouched && this.shown?.run?.isInEngine !== was?.run?.isInEngine) return true;
    if (state.playing || (!this.isTouched && isPlayheadAtEnd(state))) return false;
    return before.playing || this.shown?.run?.at !== was?.run?.at;
  }

  private rememberSoon(): void {
    this.cancelTimer();
    this.timer = setTimeout(() => void this.remember(), URL_DEBOUNCE_MS);
  }

  private cancelTimer(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
  }
}
