import type { SimTime } from '../model/time.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import type { Trouble } from '../ui/state/store.ts';
import { ENDED, NOT_STARTED } from '../worker/client.ts';
import type { Opened } from './address.ts';
import { fresh } from './address.ts';

/** As Chromium, Firefox, Safari and Vite word it: a failed import has no class of its own. */
const UNFETCHED = /dynamically imported module|Importing a module script failed|Unable to preload/;
const KEPT = 'raftide.kept-run';

export function troubleOf(error: string): Trouble {
  if (error === NOT_STARTED || UNFETCHED.test(error)) return 'unfetched';
  return error === ENDED ? 'ended' : 'bug';
}

/** Loads the page anew with the same run. It is not put into a link, since what makes links may be the missing part. */
export function reloadWith(scenario: ScenarioDoc | null, at: SimTime): void {
  try {
    if (scenario !== null) sessionStorage.setItem(KEPT, JSON.stringify({ scenario, at }));
  } finally {
    location.reload();
  }
}

/** The run from before {@link reloadWith}, once. */
export async function keptRun(): Promise<Opened | null> {
  try {
    const kept = JSON.parse(sessionStorage.getItem(KEPT) ?? 'null') as {
      scenario: unknown;
      at: SimTime;
    } | null;
    if (kept === null) return null;
    const scenario = (await import('../scenario/document/parse.ts')).parseScenario(kept.scenario);
    sessionStorage.removeItem(KEPT);
    return scenario.ok ? { ...fresh(scenario.value), viewpoint: { at: kept.at, selection: null } } : null;
  } catch {
    // An embedded page may have no storage.
    return null;
  }
}
