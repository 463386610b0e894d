import { isDeepEqual } from '../base/deep-equal.ts';
import type { EngineCore } from '../engine/core.ts';
import type { SimTime } from '../model/time.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';

/**
 * The memory limit for the previous run and the current one together, including their keyframes. It is well below the limit for the current
 * run alone.
 */
const BYTES_MAX = 400_000_000;

/**
 * Keeps the previous run when it is replaced by another run of the same scenario id, as after switching timers, clocks or rules. Switching
 * back then needs only a seek.
 */
export class PreviousRunCache {
  private kept: EngineCore | null = null;

  constructor(private readonly bytesMax = BYTES_MAX) {}

  /**
   * Removes and returns the cached previous run, moved to `at` or as far as it had got. Null if it is not of `scenario`, or if `at` is 0.
   */
  take(scenario: ScenarioDoc, at: SimTime): EngineCore | null {
    const { kept } = this;
    if (kept === null || at === 0 || !isDeepEqual(kept.savedDoc, scenario)) return null;
    this.kept = null;
    kept.seek(Math.min(at, kept.newest));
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
