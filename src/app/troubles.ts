import { RELEASE } from '../model/release.ts';
import { NO_ORIGIN } from '../scenario/link/viewpoint.ts';
import type { Viewpoint } from '../scenario/link/viewpoint.ts';
import type { Trouble } from '../ui/state/store.ts';
import { tabStorage } from '../ui/storage/storage.ts';
import { ENDED, NOT_STARTED } from '../worker/client.ts';
import type { Opened } from './address.ts';
import { readDocument } from './address.ts';

/** As Chromium, Firefox, Safari and Vite word it: a failed import has no class of its own. */
const UNFETCHED = /dynamically imported module|Importing a module script failed|Unable to preload/;
const KEPT = 'raftide.kept-run';

export function troubleOf(error: string): Trouble {
  if (error === NOT_STARTED || UNFETCHED.test(error)) return 'unfetched';
  return error === ENDED ? 'ended' : 'bug';
}

/** What is kept across a reload. The page that reads it may be of a later release; 0.1.0 kept only `scenario` and `at`. */
interface Kept extends Pick<Viewpoint, 'at' | 'clicks'> {
  readonly scenario: unknown;
  readonly release?: string;
}

/** Loads the page anew with the same run. It is not put into a link, since what makes links may be the missing part. */
export function reloadWith(run: Omit<Kept, 'release'> | null): void {
  if (run !== null) tabStorage.set(KEPT, JSON.stringify({ ...run, release: RELEASE }));
  location.reload();
}

export function keptRelease(): string | undefined {
  return readKept()?.release;
}

/** The run from before {@link reloadWith}, once. */
export async function keptRun(): Promise<Opened | null> {
  const kept = readKept();
  if (kept === null) return null;
  const { scenario, release, ...viewpoint } = kept;
  const run = await readDocument(scenario);
  tabStorage.set(KEPT, null);
  const origin = release === undefined ? { ...NO_ORIGIN, mayDiffer: true } : { ...NO_ORIGIN, release };
  return run.ok ? { ...run.value, viewpoint: { ...viewpoint, selection: null }, origin } : null;
}

function readKept(): Kept | null {
  try {
    return JSON.parse(tabStorage.get(KEPT) ?? 'null') as Kept | null;
  } catch {
    // A damaged value must not keep the page from starting.
    return null;
  }
}

/** The run from before a failure, behind the screen that the address names. */
export function resumed(kept: Opened, named: Opened): Opened {
  return { ...named, ...kept, viewpoint: { ...named.viewpoint, ...kept.viewpoint }, play: false };
}
