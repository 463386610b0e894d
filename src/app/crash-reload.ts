import { RELEASE_NAME } from '../model/release.ts';
import { UNKNOWN_LINK_ORIGIN } from '../scenario/link/viewpoint.ts';
import type { Viewpoint } from '../scenario/link/viewpoint.ts';
import type { CrashKind } from '../ui/state/store.ts';
import { tabStorage } from '../ui/storage/storage.ts';
import { WORKER_ENDED_ERROR, NOT_STARTED_ERROR } from '../worker/client.ts';
import type { RunToOpen } from './address.ts';
import { readScenarioDocument } from './address.ts';

/** Matches the messages of Chromium, Firefox, Safari and Vite for a failed dynamic import, which has no error class of its own. */
const MODULE_LOAD_ERROR = /dynamically imported module|Importing a module script failed|Unable to preload/;
const KEPT = 'raftide.kept-run';

export function crashKindOf(error: string): CrashKind {
  if (error === NOT_STARTED_ERROR || MODULE_LOAD_ERROR.test(error)) return 'unfetched';
  return error === WORKER_ENDED_ERROR ? 'ended' : 'bug';
}

/** The run that is saved across a reload. The page that reads it may be of a later release; 0.1.0 saved only `scenario` and `at`. */
interface Kept extends Pick<Viewpoint, 'at' | 'clicks'> {
  readonly scenario: unknown;
  readonly release?: string;
}

/**
 * Reloads the page with the same run. The run goes into the tab's storage and not into a link, since the link encoder may be the module
 * that failed to load.
 */
export function reloadWithRun(run: Omit<Kept, 'release'> | null): void {
  if (run !== null) tabStorage.set(KEPT, JSON.stringify({ ...run, release: RELEASE_NAME }));
  location.reload();
}

export function savedRunRelease(): string | undefined {
  return readKept()?.release;
}

/** Returns the run that {@link reloadWithRun} saved, and deletes it from storage. Null if there is none, or it cannot be read. */
export async function takeSavedRun(): Promise<RunToOpen | null> {
  const kept = readKept();
  if (kept === null) return null;
  const { scenario, release, ...viewpoint } = kept;
  const run = await readScenarioDocument(scenario);
  tabStorage.set(KEPT, null);
  const origin =
    release === undefined ? { ...UNKNOWN_LINK_ORIGIN, mayDiffer: true } : { ...UNKNOWN_LINK_ORIGIN, release };
  return run.ok ? { ...run.value, viewpoint: { ...viewpoint, selection: null }, origin } : null;
}

function readKept(): Kept | null {
  try {
    return JSON.parse(tabStorage.get(KEPT) ?? 'null') as Kept | null;
  } catch {
    // A corrupt saved run must not keep the page from starting.
    return null;
  }
}

/** Combines the run that was open before a crash with the screen that the URL names. */
export function runResumedAfterCrash(kept: RunToOpen, named: RunToOpen): RunToOpen {
  return { ...named, ...kept, viewpoint: { ...named.viewpoint, ...kept.viewpoint }, play: false };
}
