import { createStore } from 'zustand/vanilla';
import type { StoreApi } from 'zustand/vanilla';
import type { FlightFamily } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { ToolId } from '../../scenario/link/viewpoint.ts';
import type { Language } from '../strings/index.ts';
import type { Theme, ThemeChoice } from '../theme/theme.ts';
import { RUN } from './screen.ts';
import type { HuntRequest, Screen } from './screen.ts';
import type { EmbedView } from './tools.ts';
import { NO_RUN } from './run-state.ts';
import type { RunState } from './run-state.ts';
import type { TradeOff } from './trade-off.ts';
import type { Lesson } from './lesson.ts';

/** What the key-range heatmap colours its cells by. */
export type HeatBy = 'writes' | 'lag' | 'leader';
/** `demo` is Share, scrolled to the Playwright script. */
export type DialogId = 'share' | 'demo' | 'author' | 'stories' | 'help' | 'glossary' | 'fidelity' | 'inspect';

export interface LogFilter {
  /** '' for every family, else the first word of trace kinds: `raft`, `region`, `cdc` … */
  readonly family: string;
  readonly text: string;
  /** Every line, instead of those that matter with their repeats folded. */
  readonly showsAll: boolean;
}

/** How the space-time diagram is looked at. */
export interface DiagramState {
  /** Null: as much as it takes to show the newest Raft exchange. */
  readonly spanUs: SimTime | null;
  readonly showsPd: boolean;
  readonly hidden: readonly ProcessId[];
}

/** Everything the page knows: its open run, and what outlasts a run. */
export interface UiState extends RunState {
  readonly phase: 'loading' | 'ready' | 'crashed';
  /** The run that is being built and computed up to its moment. Meanwhile the page shows only what this document says. */
  readonly opening: { readonly scenario: ScenarioDoc; readonly to: SimTime } | null;
  /** The wish to play, which lasts through any seek or rebuild. */
  readonly playing: boolean;
  /** The engine has been at one thing for a while, and nothing else moves. */
  readonly working: boolean;
  readonly isFocused: boolean;
  /** The story has been told to its end, so the chart shows the whole run. */
  readonly hasStoryEnded: boolean;
  readonly familiesOff: readonly FlightFamily[];
  readonly diagram: DiagramState;
  /** Messages shows all messages, not a flow. */
  readonly isDiagramShown: boolean;
  readonly heatBy: HeatBy;
  readonly logFilter: LogFilter;
  /** The open tool; null while the dock is closed. */
  readonly tool: ToolId | null;
  /** The tool that was opened last. */
  readonly lastTool: ToolId;
  /** The height that the dock was dragged to. */
  readonly dockPx: number | null;
  /** Single letters, digits and signs are shortcuts. */
  readonly hasLetterKeys: boolean;
  readonly screen: Screen;
  readonly lesson: Lesson | null;
  /** The rule whose two runs have been computed for the screen. */
  readonly pairedRule: string | null;
  readonly tradeOff: TradeOff | null;
  /** The hunt that the open run came from. */
  readonly huntLeft: HuntRequest | null;
  /** The rule from whose cards this run was opened. */
  readonly ruleLeft: string | null;
  /** Where playing stops, while a script plays up to a moment. */
  readonly holdAt: SimTime | null;

  readonly dialog: DialogId | null;
  /** What the run that this one is compared with does differently: `--off R-SORT`. */
  readonly compared: string;
  /** The popover that asks what to run up to. */
  readonly untilOpen: boolean;
  readonly paletteOpen: boolean;
  readonly language: Language;
  /** The page stands inside another one and shows only this view; null: the whole page. */
  readonly embed: EmbedView | null;
  /** A file is being dragged over the page. */
  readonly dropping: boolean;
  readonly themeChoice: ThemeChoice;
  readonly theme: Theme;
  readonly reducedMotion: boolean;
  readonly banner: string;
  /** The other release that made the open link, and the same link in that release if the site has it. */
  readonly sender: { readonly release: string; readonly link: string | null } | null;
  /** The site's newest release, while this page says that it is an older one. */
  readonly newerRelease: string | null;
  readonly crash: {
    readonly trouble: Trouble;
    readonly error: string;
    readonly link: string;
    readonly keyframeAt: SimTime;
  } | null;
}

export type UiStore = StoreApi<UiState>;

export const INITIAL: UiState = {
  ...NO_RUN,
  phase: 'loading',
  opening: null,
  playing: false,
  working: false,
  isFocused: true,
  hasStoryEnded: false,
  familiesOff: [],
  tool: null,
  lastTool: 'log',
  dockPx: null,
  hasLetterKeys: true,
  screen: RUN,
  pairedRule: null,
  tradeOff: null,
  huntLeft: null,
  ruleLeft: null,
  holdAt: null,
  lesson: null,
  heatBy: 'writes',
  isDiagramShown: false,
  diagram: { spanUs: null, showsPd: false, hidden: [] },
  logFilter: { family: '', text: '', showsAll: false },
  dialog: null,
  compared: '',
  untilOpen: false,
  paletteOpen: false,
  language: 'en',
  embed: null,
  dropping: false,
  themeChoice: 'system',
  theme: 'light',
  reducedMotion: false,
  banner: '',
  sender: null,
  newerRelease: null,
  crash: null,
};

export function createUiStore(initial: Partial<UiState> = {}): UiStore {
  return createStore<UiState>(() => ({ ...INITIAL, ...initial }));
}

/** Why the page cannot go on: a mistake of ours, a part that did not come, or a worker that the browser has ended. */
export type Trouble = 'bug' | 'unfetched' | 'ended';
