import { isDeepEqual } from '../base/deep-equal.ts';
import type { Result } from '../base/result.ts';
import { isPlayheadAtEnd } from '../ui/state/playback.ts';
import { hasSteps } from '../ui/state/history.ts';
import { shownOf, type Shown } from '../ui/state/shown.ts';
import type { UiState, UiStore } from '../ui/state/store.ts';
import { say } from '../ui/strings/index.ts';
import { UNLINKED } from './address.ts';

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

/**
 * Normalises a URL for comparison, by dropping its time and the parameters that the page adds to every link. `tool=range` is dropped too,
 * since opening the form for a trade-off plot does not count as navigation.
 */
function placeOf(address: string): string {
  const parts = address.replace(/^[^#]*#?\/?/, '').split(/[?&]/);
  return parts
    .filter((part) => !/^(t|r|fp|look(?==story|=instruments)|tool(?==range))=/.test(part))
    .join('&');
}

/** The parts of `window` that the address bar uses, so that a test can fake them. */
export interface BrowserTab {
  readonly location: Pick<Location, 'href' | 'reload'>;
  readonly history: Pick<History, 'state' | 'pushState' | 'replaceState'>;
}

/** What the page stores in each entry of the browser history. */
interface Entry {
  /** The key of the entry's visit. */
  readonly id: string;
  /** The `placeOf` of the entry before this one. */
  readonly from?: string;
  /** True if the entry's run has steps to undo or redo. If they were not saved, the page can then tell the user that they are lost. */
  readonly hasSteps?: boolean;
}

/**
 * The URL of a run that is about to open: the `current` one, or a given `fragment`. With `new` or `same` it is generated from the run, and
 * written to a new or to the same entry of the browser's history.
 */
export type AddressOfRun = 'current' | 'new' | 'same' | { readonly fragment: string };

interface Services {
  readonly store: UiStore;
  readonly tab: BrowserTab;
  readonly isEmbedded: boolean;
  readonly linkOf: () => Promise<Result<string>>;
  /** Called with the last UI state of a browser history entry, just before the page moves to another entry. */
  readonly onLeave: (state: UiState) => void;
}

/**
 * Keeps the URL in step with what the screen shows. Another story, the cluster builder, the comparison of layouts, a search for a failing
 * run and a trade-off plot each get an entry in the browser's history; any other change replaces the present entry. A story that only plays
 * keeps its short address.
 */
export class AddressBar {
  /** The id of the browser history entry that the page's state belongs to; null until that entry has been added. */
  entry: string | null = null;
  /** False while the current history entry still has the URL with which it was opened. */
  isTouched = false;
  /** Counts changes, so that a link that was slow to encode cannot overwrite a newer address. */
  private version = 0;
  /** True if another screen or run has opened, so that the next URL written gets a new browser history entry. */
  private needsEntry = false;
  /** True while the URL still names the previous run, although another is being opened. */
  private isStale = false;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private writing: Promise<void> = Promise.resolve();
  private shown: Shown | null = null;
  /** The last state that the URL stands for, while a change is still to be written. It is the entry's visit if that write adds an entry. */
  private beforeChange: UiState | null = null;

  constructor(private readonly services: Services) {
    if (!services.isEmbedded) services.store.subscribe((state, before) => this.follow(state, before));
  }

  get href(): string {
    return this.services.tab.location.href;
  }

  get hadSteps(): boolean {
    return this.stored?.hasSteps === true;
  }

  private get stored(): Partial<Entry> | null {
    return this.services.tab.history.state as Partial<Entry> | null;
  }

  /**
   * Points the URL at a run that is about to open. If a fragment equals the current one, the new history entry is added with the next URL
   * instead. Repeating a fragment while its run is still opening, as by a double click, adds no second entry.
   */
  moveTo(address: AddressOfRun, isStillOpening = false): void {
    this.version++;
    this.cancelTimer();
    this.isTouched = false;
    const isRepeated =
      isStillOpening && typeof address === 'object' && placeOf(address.fragment) === placeOf(this.href);
    if (!isRepeated) this.needsEntry = address !== 'current' && address !== 'same';
    this.isStale = address === 'new' || address === 'same';
    if (address === 'new') this.entry = null;
    else if (typeof address === 'object') this.write(address.fragment);
    // An embedded page must not write its history entry, which it shares with the host page.
    else if (this.services.isEmbedded) this.entry = this.href;
    else this.write(this.href);
  }

  private follow(state: UiState, before: UiState): void {
    const [was, shown] = [this.shown, shownOf(state)];
    this.shown = shown;
    if (state.navigation.status !== 'open') {
      // While a run opens, its URL is already right. Rewrite it only if the run did not come from that URL, or was edited meanwhile.
      const isNewDocument = state.history !== before.history && state.history !== null;
      if (isNewDocument && (this.isStale || before.history !== null)) void this.remember();
      return;
    }
    if (opensEntry(state, before)) {
      this.services.onLeave(before);
      this.entry = null;
      this.needsEntry = true;
    }
    // Delay the write when the list of lessons closes: if a story was chosen in it, opening that story cancels the write.
    if (kindOf(before) === 'course' && kindOf(state) === 'run') this.rememberSoon();
    else if (!isDeepEqual(withoutMoment(shown), withoutMoment(was))) {
      this.beforeChange ??= before;
      void this.remember();
    } else if (this.hasMoved(state, before, was)) this.rememberSoon();
  }

  /** Writes the page's state into the URL. Asynchronous, because encoding a link takes a moment. */
  remember(): Promise<void> {
    const ownVersion = ++this.version;
    const { href } = this;
    this.isTouched = true;
    this.cancelTimer();
    const { store, linkOf } = this.services;
    const isKnown = shownOf(store.getState()) !== null && store.getState().history !== null;
    this.writing = linkOf().then(
      (link) => {
        // Skip the write if the user has followed a link meanwhile, even if its `hashchange` has not fired yet.
        if (ownVersion !== this.version || href !== this.href || !isKnown) return;
        this.write(link.ok ? link.value : this.unlinkedAddress());
        this.isStale = false;
      },
      // A crash is reported elsewhere, with its own link.
      () => undefined,
    );
    return this.writing;
  }

  /** Returns a unique placeholder URL for a run that is too large for a link, so that the URL no longer names the previous run. */
  private unlinkedAddress(): string {
    if (this.href.includes(UNLINKED) && !this.needsEntry) return this.href;
    this.services.store.setState({ banner: say.errors.unlinked });
    return UNLINKED + Math.random().toString(36).slice(2);
  }

  /** Brings the URL's moment up to date, and resolves when it is written. Call this when the user may be about to copy the URL. */
  flush(): Promise<void> {
    const { playing, navigation } = this.services.store.getState();
    const isBehind = this.timer !== undefined || (this.isTouched && playing);
    return isBehind && navigation.status === 'open' ? this.remember() : this.writing;
  }

  /**
   * The page's only write to the browser history. Back must always change something, so neighbouring entries never have the same `placeOf`.
   * To ensure that, returning to the place of the previous entry adds an entry. An embedded page never adds to its host's history.
   */
  write(address: string): void {
    const { stored, services } = this;
    const [from, to] = [placeOf(this.href), placeOf(address)];
    const isNewEntry = to !== from && (this.needsEntry || to === stored?.from) && !services.isEmbedded;
    const id = (isNewEntry ? undefined : stored?.id) ?? Math.random().toString(36);
    const { history } = services.store.getState();
    const entry = { id, hasSteps: history === null ? !isNewEntry && this.hadSteps : hasSteps(history) };
    if (isNewEntry) {
      if (!this.needsEntry && this.beforeChange !== null) services.onLeave(this.beforeChange);
      services.tab.history.pushState({ ...entry, from }, '', address);
      this.needsEntry = false;
    } else services.tab.history.replaceState({ ...entry, from: stored?.from }, '', address);
    this.entry = id;
    this.beforeChange = null;
  }

  /**
   * True if the playhead has come to rest elsewhere, or the engine can now give the link its fingerprint. While the run plays, the URL keeps
   * the moment of the last change, since every URL that is written also enters the browser's list of visited pages.
   */
  private hasMoved(state: UiState, before: UiState, was: Shown | null): boolean {
    const hasCaughtUp =
      state.pendingSeek === null && (before.pendingSeek !== null || state.commands !== before.commands);
    if (this.isTouched && hasCaughtUp) return true;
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
