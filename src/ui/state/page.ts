import type { JobQueue } from '../../jobs/job-queue.ts';
import type { PathStepRef } from '../../scenario/library/paths.ts';
import type { PageAddress } from '../../scenario/link/address.ts';
import type { Viewpoint } from '../../scenario/link/viewpoint.ts';
import type { Result } from '../../base/result.ts';
import type { Database } from '../../database/client.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { EngineCalls, SpareEngine } from '../../worker/protocol.ts';
import { loadLanguage, storeLanguage } from '../strings/index.ts';
import type { Language } from '../strings/index.ts';
import type { ThemeChoice } from '../theme/theme.ts';
import { resolveTheme, storeThemeChoice } from '../theme/theme.ts';
import type { Controller } from './controller.ts';
import type { UiStore } from './store.ts';

/** What every pane gets from the page: the store, the controller, the engine, and the actions that also need the browser. */
export interface Page {
  readonly store: UiStore;
  readonly controller: Controller;
  readonly engine: EngineCalls;
  /** Borrows an engine from the pool of workers, for runs other than the open one. It goes back at the latest when `owner` is aborted. */
  startSpareEngine(owner: AbortSignal): SpareEngine;
  /** Starts a queue that spreads independent runs over several spare engines. They go back to the pool when `owner` is aborted. */
  startJobQueue(owner: AbortSignal): JobQueue<SpareEngine>;
  /** The number of CPU cores that the browser reports. */
  cores(): number;
  /** Opens SQLite, which is fetched on demand, with the rows of a simulated database. The caller closes it. */
  openDatabase(process: ProcessId): Promise<Database>;
  openStep(place: PathStepRef, stop?: number): void;
  /** Opens the lesson about the first screen. */
  explainScreen(): void;
  openStory(id: string): void;
  /** Opens an address of this page. Unlike following a link, this adds nothing to the browser history of a page that embeds this one. */
  openFragment(fragment: string): void;
  /** Opens a scenario and plays it from the start. With a `viewpoint`, it opens paused at that moment unless `play` is set. */
  openDocument(scenario: ScenarioDoc, viewpoint?: Viewpoint, play?: boolean): Promise<void>;
  /** The link to what the screen shows once the earlier clicks have been recorded. A gesture passes its own controller. */
  link(turn?: Controller): Promise<Result<string>>;
  linkTo(address: PageAddress): Promise<Result<string>>;
  /**
   * Copies a link to the clipboard: to this run, to an address, or a link that is still being made. Call this during the click, or WebKit
   * refuses.
   */
  copyLink(wanted?: PageAddress | Promise<Result<string>>): Promise<void>;
  /** Opens the present address in the site's newest release. */
  openInNewest(): void;

  /** Opens a scenario document from a user's file. Fails with a one-line message. */
  openFile(file: File): Promise<Result<unknown>>;
  /** Packs the page and a link's run into one HTML file that opens without a server. */
  oneFile(link: Promise<Result<string>>): Promise<Result<Blob>>;

  setTheme(choice: ThemeChoice): void;
  /** Switches the page's language. Resolves when all of the page's text is in that language. */
  setLanguage(language: Language): Promise<void>;
  restart(): void;
  /** Stops the page and shows the crash alert, after a bug in Raftide. */
  crashed(error: unknown): void;
}

/** Applies a theme to the page. With `keep`, the choice is saved for the next visit. */
export function applyTheme(store: UiStore, choice: ThemeChoice, keep: boolean): void {
  const theme = resolveTheme(choice);
  document.documentElement.dataset['theme'] = theme;
  if (keep) storeThemeChoice(choice);
  store.setState({ themeChoice: choice, theme });
}

/** Switches the page to `language`. With `keep`, the choice is saved for the next visit. */
export async function applyLanguage(store: UiStore, language: Language, keep: boolean): Promise<void> {
  await loadLanguage(language);
  if (keep) storeLanguage(language);
  store.setState({ language });
}
