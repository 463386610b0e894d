import { clickIndexes } from '../../scenario/document/commands.ts';
import type { PathPlace } from '../../scenario/library/paths.ts';
import type { Address } from '../../scenario/link/address.ts';
import type { Viewpoint } from '../../scenario/link/viewpoint.ts';
import type { Result } from '../../base/result.ts';
import { fail } from '../../base/result.ts';
import type { Database } from '../../database/client.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { EngineCalls, SpareEngine } from '../../worker/protocol.ts';
import { say, speak, storeLanguage } from '../strings/index.ts';
import type { Language } from '../strings/index.ts';
import type { ThemeChoice } from '../theme/theme.ts';
import { resolveTheme, storeChoice } from '../theme/theme.ts';
import type { Controller } from './controller.ts';
import { isReadersTurn } from './lesson.ts';
import { fetchOriginal } from './original.ts';
import type { UiStore } from './store.ts';
import { lessonAddress, viewpointOf } from './viewpoint.ts';

/** What panes are given: the state, who moves it, and the actions that need both and the browser. */
export interface Page {
  readonly store: UiStore;
  readonly controller: Controller;
  readonly engine: EngineCalls;
  /** Another engine in a worker of its own, for other runs than the open one. It is closed at the latest when `owner` is aborted. */
  startSpareEngine(owner: AbortSignal): SpareEngine;
  /** A worker for the runs of a hunt, a layout or a trade-off. Whoever starts it closes it. */
  startJobWorker(): Pick<EngineCalls, 'huntJob' | 'layoutJob' | 'pointJob'> & { close(): void };
  /** SQLite with the rows of a simulated database: fetched when it is asked for. Whoever opens it closes it. */
  openDatabase(process: ProcessId): Promise<Database>;
  openStep(place: PathPlace, stop?: number): void;
  /** Opens the lesson about the first screen. */
  explainScreen(): void;
  openStory(id: string): void;
  /** Opens an address of this page. Unlike a followed link, it leaves the history of an embed's host alone. */
  openFragment(fragment: string): void;
  /** Plays from the start, or stands at the moment of `viewpoint` unless `play` is set. */
  openDocument(scenario: ScenarioDoc, viewpoint?: Viewpoint, play?: boolean): Promise<void>;
  /** The link to this run at this moment with this selection. */
  link(): Promise<Result<string>>;
  linkTo(address: Address): Promise<Result<string>>;
  /** Copies the link to this run, or to an address, or one that is still being made. Call it during the click, or WebKit refuses. */
  copyLink(wanted?: Address | Promise<Result<string>>): Promise<void>;
  /** Opens the present address in the site's newest release. */
  openInNewest(): void;

  /** A scenario document from a file of the person's; what is wrong with it is said in one line. */
  openFile(file: File): Promise<Result<true>>;
  /** The page and the run of a link as one document that opens without a server. */
  oneFile(link: Promise<Result<string>>): Promise<Result<Blob>>;

  setTheme(choice: ThemeChoice): void;
  /** Resolves when every word of the page is in that language. */
  setLanguage(language: Language): Promise<void>;
  restart(): void;
  /** A bug of ours showed itself: stop and say so. */
  crashed(error: unknown): void;
}

/** What Copy link gives, from `#` on. */
export async function copiedLink({
  controller,
  engine,
  store,
}: Pick<Page, 'controller' | 'engine' | 'store'>): Promise<Result<string>> {
  await controller.retelling;
  // A reload returns to the Your turn stop, but a link has the reader's commands.
  const step = isReadersTurn(store.getState()) ? null : lessonAddress(store.getState());
  return step === null
    ? makeLink(engine, store)
    : (await import('../../scenario/link/address.ts')).writeAddress(step);
}

export async function makeLink(
  engine: EngineCalls,
  store: UiStore,
  more: Partial<Viewpoint> = {},
): Promise<Result<string>> {
  if (store.getState().scenario === null) return fail(say.errors.notReady);
  const viewpoint = { ...viewpointOf(store.getState()), ...more };
  const { runAddress, writeAddress } = await import('../../scenario/link/address.ts');
  const runner = store.getState().tradeOff?.runner;
  const scenario = runner?.scenario ?? (await engine.document());
  const clicks = clickIndexes(
    scenario.commands,
    store.getState().original ?? (await fetchOriginal(scenario)),
  );
  // A crashed engine has none, and in a trade-off it is that of another run.
  const print = runner ? null : await engine.print(viewpoint.at ?? store.getState().newest).catch(() => null);
  return writeAddress(runAddress(scenario, { ...viewpoint, clicks, ...runner?.viewpoint }, print));
}

/** Everything is drawn anew with the theme; the choice is kept for the next visit when `keep`. */
export function applyTheme(store: UiStore, choice: ThemeChoice, keep: boolean): void {
  const theme = resolveTheme(choice);
  document.documentElement.dataset['theme'] = theme;
  if (keep) storeChoice(choice);
  store.setState({ themeChoice: choice, theme });
}

/** Everything is drawn anew in `language`; the choice is kept for the next visit when `keep`. */
export async function applyLanguage(store: UiStore, language: Language, keep: boolean): Promise<void> {
  await speak(language);
  if (keep) storeLanguage(language);
  store.setState({ language });
}
