import { samePlain } from '../base/same.ts';
import type { EngineCore } from '../engine/core.ts';
import type { SimTime } from '../model/time.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';

/** The former run and the open one together, with their keyframes. This is well below what the open one may take alone. */
const BYTES_MAX = 400_000_000;

/** Keeps the run that a switch of timers, clocks or rules has replaced, so that switching back is only a seek. */
export class FormerRun {
  private kept: EngineCore | null = null;

  constructor(private readonly bytesMax = BYTES_MAX) {}

  /** The kept run if it is that of `scenario`, as if it had just been computed up to `at`, or as far as it had come. */
  take(scenario: ScenarioDoc, at: SimTime): EngineCore | null {
    const { kept } = this;
    if (kept === null || at === 0 || !samePlain(kept.savedDoc, scenario)) return null;
    this.kept = null;
    kept.seek(Math.min(at, kept.newest));
    // Otherwise a click would count as one in the past, and discard the commands after it.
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
