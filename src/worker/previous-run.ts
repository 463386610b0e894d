import { isDeepEqual } from '../base/same.ts';
import type { EngineCore } from '../engine/core.ts';
import type { SimTime } from '../model/time.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';

/** The memory limit for the former run and the open one together, with their keyframes. It is well below the limit for the open run alone. */
const BYTES_MAX = 400_000_000;

/**
 * Keeps the run that was replaced by one with the same scenario id, as after a switch of timers, clocks or rules, so that switching back is
 * only a seek.
 */
export class PreviousRunCache {
  private kept: EngineCore | null = null;

  constructor(private readonly bytesMax = BYTES_MAX) {}

  /**
   * Returns the kept run if it is of `scenario` and `at` is not 0, as if it had just been computed up to `at`, or as far as it had come.
   * Otherwise null.
   */
  take(scenario: ScenarioDoc, at: SimTime): EngineCore | null {
    const { kept } = this;
    if (kept === null || at === 0 || !isDeepEqual(kept.savedDoc, scenario)) return null;
    this.kept = null;
    kept.seek(Math.min(at, kept.newest));
    // Forget what was computed beyond the playhead. Otherwise the user's next action would count as a change of the past, and discard the
    // commands after it.
    kept.cut();
    return kept;
  }

  keep(former: EngineCore | null, open: EngineCore): void {
    this.kept = former?.doc.id === open.doc.id ? former : null;
  }

  makeRoomFor(open: EngineCore): void {
    if (this.kept !== null && bytesOf(this.kept) + bytesOf(open) > this.bytesMax) this.kept = null;
  }
}

function bytesOf({ memoryBytes, keyframes }: EngineCore): number {
  return memoryBytes + (keyframes?.bytes ?? 0);
}
