import type { Result } from '../base/result.ts';
import type { PageAddress } from '../scenario/link/address.ts';
import { DISPLAY_CHOICE_KEYS } from '../scenario/link/display-choices.ts';
import type { Viewpoint } from '../scenario/link/viewpoint.ts';
import { brokenRuleOf, type HuntRequest, type Screen } from '../ui/state/screen.ts';
import type { UiState, UiStore } from '../ui/state/store.ts';
import { lessonAddress } from '../ui/state/viewpoint.ts';
import { isDeepEqual } from '../base/deep-equal.ts';

/** Debounce for writing the URL: dragging moves the playhead many times a second, and browsers limit how often the URL may change. */
const SETTLE_MS = 250;

/** The extra fields that a run's link gets while the scenario builder or the search for failures is shown over the run. */
const OPENS: Partial<Record<Screen['kind'], Partial<Viewpoint>>> = {
  builder: { opens: 'edit' },
  hunt: { opens: 'hunt' },
};

/** Returns a screen's kind for the browser history. The screen that shows a switched-off protocol rule counts as part of its run. */
function kindOf({ kind }: Screen): Screen['kind'] {
  return kind === 'break' ? 'run' : kind;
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

/**
 * Keeps the address in step with the page, so that a reload keeps the run. Another story, the builder, the layouts, a hunt and a trade-off each get a history
 * entry; everything else replaces the present one. A story that nobody has touched keeps its short address, and starts again.
 */
export class AddressBar {
  /** Counts changes, so that a link that was slow to encode cannot overwrite a newer address. */
  private version = 0;
  private openings = 0;
  private isTouched = false;
  /** True if another screen or run has opened, so that the next URL written gets a new browser history entry. */
  private needsEntry = false;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly store: UiStore,
    private readonly linkOf: (more: Partial<Viewpoint>) => Promise<Result<string>>,
    private readonly isEmbedded: boolean,
    private readonly tab: BrowserTab,
  ) {}

  get href(): string {
    return this.tab.location.href;
  }

  follow(): void {
    this.store.subscribe((state, before) => {
      // The scenario builder can replace the scenario while a run is still being opened, and the URL must follow that change too.
      const isRetold =
        state.opening === null && state.scenario !== null && state.scenario !== before.scenario;
      if (this.openings > 0 && !isRetold) return;
      const [kind, left] = [kindOf(state.screen), kindOf(before.screen)];
      // Choosing a story from the course's list must not replace the list's entry in the browser history.
      if (kind !== left && kind !== 'course' && !(left === 'course' && kind === 'run')) {
        this.needsEntry ||= left !== 'hunt';
        void this.remember();
      } else if (before.tradeOff === null && state.tradeOff !== null) this.needsEntry = true;
      else if (isEdited(state, before) || hasOtherRequest(state.screen, before.screen)) void this.remember();
      else if ((this.isTouched || keepsMoment(state)) && hasMoved(state, before)) this.rememberSoon();
    });
  }

  /**
   * Calls `opening`, which opens the run of the current URL or of `fragment`. A `fragment` is written to the URL first. If it equals the
   * current one, the next URL that is written gets the new history entry instead.
   */
  async open<T>(opening: () => Promise<T>, fragment: string | null = null): Promise<T> {
    this.needsEntry = fragment !== null;
    if (fragment !== null) this.write(fragment);
    this.version++;
    this.openings++;
    this.isTouched = false;
    clearTimeout(this.timer);
    try {
      return await opening();
    } finally {
      this.openings--;
    }
  }

  /** Writes the page's state into the URL. Asynchronous, because encoding a link takes a moment. */
  async remember(): Promise<void> {
    const mine = ++this.version;
    const { href } = this;
    this.isTouched = true;
    clearTimeout(this.timer);
    // Errors are ignored here: a crash is reported elsewhere, with its own link.
    const address = await this.addressOf(this.store.getState()).catch(() => null);
    // Skip the write if the user has followed a link meanwhile, even if its `hashchange` has not fired yet.
    if (address !== null && mine === this.version && href === this.href) this.write(address);
  }

  /**
   * The page's only write to the browser history. Back must always change something, so neighbouring entries never have the same `placeOf`.
   * To ensure that, each entry's state holds the `placeOf` of the previous entry, and returning there adds an entry. An embedded page never
   * adds to its host's history.
   */
  write(address: string): void {
    const { history } = this.tab;
    const [from, to] = [placeOf(this.href), placeOf(address)];
    if (to !== from && (this.needsEntry || to === history.state) && !this.isEmbedded) {
      history.pushState(from, '', address);
      this.needsEntry = false;
    } else history.replaceState(history.state, '', address);
  }

  private rememberSoon(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => void this.remember(), SETTLE_MS);
  }

  /** Returns the URL fragment for a state of the page, or null if the URL should stay as it is. */
  private async addressOf(state: UiState): Promise<string | null> {
    const { screen, opening } = state;
    const address = lessonAddress(state) ?? (await addressOfScreen(screen));
    if (address === null && (screen.kind === 'layouts' || screen.kind === 'course' || opening !== null))
      return null;
    const link = await (address === null
      ? this.linkOf(OPENS[screen.kind] ?? {})
      : encodeUrlFragment(address));
    return link.ok ? link.value : null;
  }
}

/** Encodes an address as a URL fragment. The encoder is loaded on demand, together with the story library. */
export async function encodeUrlFragment(address: PageAddress): Promise<Result<string>> {
  return (await import('../scenario/link/address.ts')).writeAddress(address);
}

/** The address of a screen that does not depend on the open run. */
async function addressOfScreen(screen: Screen): Promise<PageAddress | null> {
  const { kind } = screen;
  if (kind === 'hunt') return addressOfHunt(screen.request);
  if (kind !== 'layouts' || screen.request === 'address') return null;
  return {
    kind,
    request: screen.request ?? (await import('../scenario/layouts/presets.ts')).DEFAULT_LAYOUTS_REQUEST,
  };
}

function addressOfHunt(request: HuntRequest): PageAddress | null {
  if (!('scenario' in request)) return { kind: 'hunt', rule: 'rule' in request ? request.rule : null };
  const { scenario, brokenRule } = request;
  if (brokenRule === undefined) return null;
  return {
    kind: 'run',
    scenario,
    viewpoint: { at: null, selection: null, brokenRule, opens: 'hunt' },
    print: null,
  };
}

/** True if the request of the layouts or hunt screen has changed. The URL holds that request, and it can change while the screen stays. */
function hasOtherRequest(screen: Screen, before: Screen): boolean {
  return (screen.kind === 'layouts' || screen.kind === 'hunt') && screen !== before;
}

function isEdited(state: UiState, before: UiState): boolean {
  if (state.opening !== null) return false;
  return (
    before.opening !== null ||
    state.commands !== before.commands ||
    state.tool !== before.tool ||
    state.tradeOff?.runner !== before.tradeOff?.runner ||
    state.compared !== before.compared ||
    !isDeepEqual(choicesIn(state), choicesIn(before))
  );
}

function choicesIn(state: UiState): readonly unknown[] {
  const { screen, lesson } = state;
  const stop = lesson?.isOpen === false ? null : (lesson?.index ?? 0);
  return [
    brokenRuleOf(screen),
    lesson?.isAsking ?? false,
    stop,
    ...DISPLAY_CHOICE_KEYS.map((key) => state[key]),
  ];
}

/** True if the URL must keep the playhead's time across a reload: while a trade-off plot is shown, or after a lesson has been closed. */
function keepsMoment({ tradeOff, lesson }: UiState): boolean {
  return tradeOff !== null || lesson?.isOpen === false;
}

/**
 * True if the selection has changed, the run has just paused, or the paused playhead has moved. While the run plays, the URL keeps the
 * moment of the last click.
 */
function hasMoved(state: UiState, before: UiState): boolean {
  if (state.selection !== before.selection) return true;
  return !state.playing && (before.playing || state.shownAt !== before.shownAt);
}
