import { parse, stringify } from 'devalue';
import { RELEASE_NAME } from '../model/release.ts';
import { hasSteps, type History } from '../ui/state/history.ts';
import { tabStorage } from '../ui/storage/storage.ts';
import type { Visit } from './visit.ts';

/**
 * The storage slots for the page's saved state, one for each recent entry of the browser's history. Older entries reopen from their URL
 * alone.
 */
const SLOTS = Array.from({ length: 10 }, (_, slot) => slot);
/** The storage key of a history entry's saved state, without undo steps. It holds plain JSON, so that a later release can read it. */
const visitKey = (slot: number) => `raftide.visit/${slot}`;
/** The storage key of a history entry's undo steps. They are encoded with `devalue`, which writes objects that steps share only once. */
const stepsKey = (slot: number) => `raftide.steps/${slot}`;

/** The page's saved state (a "visit") for each of the latest entries in the browser's history. */
export class Visits {
  /** The visits by their entry's id, newest first. */
  private visits = new Map(SLOTS.flatMap(takeSlot));

  keep(entry: string, visit: Visit): void {
    this.visits.delete(entry);
    this.visits = new Map([[entry, visit] as const, ...this.visits].slice(0, SLOTS.length));
  }

  of(entry: string | null): Visit | null {
    return this.visits.get(entry ?? '') ?? null;
  }

  /**
   * Writes the visits to the tab's storage for the next page load. Space may run out, so documents are written before undo steps, and newer
   * visits first. Returns false if even the newest document did not fit.
   */
  save(): boolean {
    for (const slot of SLOTS) for (const key of [visitKey(slot), stepsKey(slot)]) tabStorage.set(key, null);
    const visits = [...this.visits];
    const areSaved = visits.map(([entry, { release = RELEASE_NAME, ...visit }], slot) =>
      tabStorage.set(visitKey(slot), JSON.stringify({ entry, release, visit: withoutSteps(visit) })),
    );
    for (const [slot, [, { history }]] of visits.entries())
      if (areSaved[slot] === true && hasSteps(history)) tabStorage.set(stepsKey(slot), stringify(history));
    return areSaved[0] ?? true;
  }
}

function withoutSteps(visit: Visit): Visit {
  const { history } = visit;
  if (!hasSteps(history)) return visit;
  return { ...visit, history: { ...history, isCut: true, past: [], future: [] } };
}

function takeSlot(slot: number): (readonly [entry: string, Visit])[] {
  const [text, steps] = [visitKey(slot), stepsKey(slot)].map((key) => tabStorage.take(key));
  const stored = JSON.parse(text ?? 'null') as { entry: string; visit: Visit; release: string } | null;
  if (stored === null) return [];
  const { entry, visit, release } = stored;
  if (release !== RELEASE_NAME) return [[entry, { ...visit, release }]];
  return [[entry, steps ? { ...visit, history: parse(steps) as History } : visit]];
}
