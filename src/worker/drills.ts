import { DisasterDrill } from '../engine/drill/drill.ts';
import type { YieldingWork } from '../engine/drill/drill.ts';
import type { DrillRecoveryMethod, DisasterForecast, DrillResult } from '../model/drill.ts';
import type { SimTime } from '../model/time.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';

/** The length in ms of each time slice in which a disaster and its recovery are simulated, before yielding to the run that the page shows. */
const SLICE_MS = 12;

/** Computes what a disaster and each recovery method would cost in a scenario, in short time slices between the frames of the page's run. */
export class DisasterDrillRunner {
  private readonly drill: DisasterDrill | null;

  constructor(
    scenario: ScenarioDoc,
    private readonly isWanted: () => boolean,
  ) {
    const drillResult = DisasterDrill.of(scenario, ['point-in-time']);
    this.drill = drillResult.ok ? drillResult.value : null;
  }

  forecasts(): Promise<readonly DisasterForecast[] | null> {
    return this.inSlices(this.drill?.survey());
  }

  rehearse(at: SimTime, way: DrillRecoveryMethod): Promise<DrillResult | null> {
    return this.inSlices(this.drill?.rehearse(at, way));
  }

  private async inSlices<T>(work: YieldingWork<T> | undefined): Promise<T | null> {
    if (work === undefined) return null;
    while (this.isWanted()) {
      for (const endMs = performance.now() + SLICE_MS; performance.now() < endMs;) {
        const step = work.next();
        if (step.done === true) return step.value;
      }
      await new Promise((resolve) => setTimeout(resolve));
    }
    return null;
  }
}
