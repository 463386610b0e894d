import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { MessageFamily } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { ToolId } from '../../scenario/link/viewpoint.ts';
import type { Language } from '../strings/index.ts';
import type { Theme, ThemeChoice } from '../theme/theme.ts';
import { RUN_SCREEN } from './screen.ts';
import type { HuntRequest, Screen } from './screen.ts';
import type { EmbedView } from './tools.ts';
import { NO_RUN } from './run-state.ts';
import type { RunState } from './run-state.ts';
import type { TradeOffState } from './trade-off.ts';
import type { History } from './history.ts';
import type { Lesson } from './lesson.ts';

/** The id of a dialog. `demo` is the Share dialog, scrolled to the Playwright script, and `bugs` the list of stories, at Real bugs. */
export type DialogId =
  | 'share'
  | 'demo'
  | 'author'
  | 'stories'
  | 'bugs'
  | 'help'
  | 'glossary'
  | 'fidelity'
  | 'inspect';

export interface LogFilter {
  /** The family of trace kinds to show, which is their first word: `raft`, `region`, `cdc` …; '' shows all. */
  readonly family: string;
  readonly text: string;
  /** True to show every log line, instead of only the important lines with repeats collapsed. */
  readonly showsAll: boolean;
}

/** The view settings of the space-time diagram. */
export interface DiagramState {
  /**
   * The time span that the diagram shows. If null, a paused diagram widens until it has the newest Raft exchange, and a playing one has a
   * fixed span.
   */
  readonly spanUs: SimTime | null;
  readonly showsPd: boolean;
  readonly hidden: readonly ProcessId[];
}

/** Whether the run that was asked for last is opening, open or failed. Only `RunOpener` writes it. */
type Navigation = { readonly status: 'opening' | 'open' } | Crash;

export interface Crash {
  readonly status: 'failed';
  readonly kind: CrashKind;
  readonly error: string;
  /** False if the run failed while it was opening. */
  readonly hadOpened: boolean;
}

/** The page's whole state: that of the open run, and what outlasts a run. */
export interface UiState extends RunState {
  readonly navigation: Navigation;
  /**
   * The user's document with its undo history; null while another run's document is being read. `scenario` and `commands` lag behind it
   * until the engine has the edit.
   */
  readonly history: History | null;
  /** True if playback is wanted. The flag stays set through any seek or rebuild. */
  readonly playing: boolean;
  /** True when the engine has been busy with queued requests for a while, during which playback waits. */
  readonly working: boolean;
  readonly isFocused: boolean;
  /** True once the story has played to its end, so that the chart shows the whole run. */
  readonly hasStoryEnded: boolean;
  readonly familiesOff: readonly MessageFamily[];
  readonly diagram: DiagramState;
  /** True while the Messages tool shows the diagram of all messages, not the sequence diagram of one action. */
  readonly isDiagramShown: boolean;
  readonly logFilter: LogFilter;
  /** The open tool, such as the log or the inspector; null while the tool panel is closed. */
  readonly tool: ToolId | null;
  /** The tool that was opened last. */
  readonly lastTool: ToolId;
  /** The height to which the user dragged the tool panel (dock); null for the default. */
  readonly dockPx: number | null;
  /** True while the bottom panel is expanded to the window's height, and covers the drawing of the cluster. */
  readonly isDockTall: boolean;
  /** True if single letters, digits and symbols act as keyboard shortcuts. */
  readonly hasLetterKeys: boolean;
  readonly screen: Screen;
  readonly lesson: Lesson | null;
  /** The safety rule for which the two runs, with and without it, have been computed. */
  readonly pairedRule: string | null;
  /** The failing run that the screen of a broken rule shows, and the moment of its violation; null until it is known. */
  readonly brokenRun: { readonly document: ScenarioDoc; readonly at: SimTime } | null;
  readonly tradeOff: TradeOffState | null;
  /** The search for a failing run from which the open run came; else null. */
  readonly openedFromHunt: HuntRequest | null;
  /** The safety rule from whose "Why it broke" explanation this run was opened; else null. */
  readonly openedFromRule: string | null;
  /** The time at which playback stops, while a demo script plays up to a moment; else null. */
  readonly holdAt: SimTime | null;

  readonly dialog: DialogId | null;
  /** The flags by which the variant run differs from the open run, such as `--off R-SORT`. */
  readonly variantFlags: string;
  /** The time up to which the two runs were last compared; null before that. */
  readonly comparedUntil: SimTime | null;
  /** True while the popover that asks for a run-until condition is open. */
  readonly untilOpen: boolean;
  readonly paletteOpen: boolean;
  /** The text that was typed for the palette before it had the focus. */
  readonly typedAhead: string;
  readonly language: Language;
  /** The only view that the page shows when it is embedded in another site; null for the full page. */
  readonly embed: EmbedView | null;
  /** A file is being dragged over the page. */
  readonly dropping: boolean;
  readonly themeChoice: ThemeChoice;
  readonly theme: Theme;
  readonly reducedMotion: boolean;
  readonly banner: string;
  /** The other release that made the open link, and the same link in that release if the site has it. */
  readonly linkRelease: { readonly release: string; readonly link: string | null } | null;
  /** The site's newest release, while the note that this page is an older release is shown; else null. */
  readonly newerRelease: string | null;
}

export type UiStore = StoreApi<UiState>;

export const INITIAL_UI_STATE: UiState = {
  ...NO_RUN,
  navigation: { status: 'opening' },
  history: null,
  playing: false,
  working: false,
  isFocused: true,
  hasStoryEnded: false,
  familiesOff: [],
  tool: null,
  lastTool: 'log',
  isDockTall: false,
  dockPx: null,
  hasLetterKeys: true,
  screen: RUN_SCREEN,
  pairedRule: null,
  brokenRun: null,
  tradeOff: null,
  openedFromHunt: null,
  openedFromRule: null,
  holdAt: null,
  lesson: null,
  isDiagramShown: false,
  diagram: { spanUs: null, showsPd: false, hidden: [] },
  logFilter: { family: '', text: '', showsAll: false },
  dialog: null,
  variantFlags: '',
  comparedUntil: null,
  untilOpen: false,
  paletteOpen: false,
  typedAhead: '',
  language: 'en',
  embed: null,
  dropping: false,
  themeChoice: 'system',
  theme: 'light',
  reducedMotion: false,
  banner: '',
  linkRelease: null,
  newerRelease: null,
};

export function crashOf({ navigation }: Pick<UiState, 'navigation'>): Crash | null {
  return navigation.status === 'failed' ? navigation : null;
}

/** True if the engine has computed the run up to its first picture, and can be asked about it. */
export function isRunReady(state: Pick<UiState, 'navigation' | 'frame'>): boolean {
  return state.frame !== null && crashOf(state) === null;
}

export function createUiStore(initial: Partial<UiState> = {}): UiStore {
  return createStore<UiState>(() => ({ ...INITIAL_UI_STATE, ...initial }));
}

/** Why the page cannot go on: a bug in Raftide, a script that could not be fetched, or a worker that the browser has ended. */
export type CrashKind = 'bug' | 'unfetched' | 'ended';
