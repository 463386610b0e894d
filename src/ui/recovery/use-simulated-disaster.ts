import { useEffect, useState } from 'react';
import { DRILL_RECOVERY_METHODS } from '../../model/drill.ts';
import type { DisasterForecast, DrillResult } from '../../model/drill.ts';
import type { SimTime } from '../../model/time.ts';
import { usePage } from '../state/context.ts';

/** Recoveries are simulated once the dragged disaster time has been unchanged for this long. */
const DEBOUNCE_MS = 150;

/** Returns what a disaster would cost at many moments of the open run; null until that is computed. */
export function useDisasterForecasts(): readonly DisasterForecast[] | null {
  const { engine, controller } = usePage();
  const [forecasts, setForecasts] = useState<readonly DisasterForecast[] | null>(null);
  useEffect(() => {
    engine.forecasts().then(setForecasts, (error: unknown) => controller.toast('info', String(error)));
  }, [engine, controller]);
  return forecasts;
}

/** Simulates each recovery method after a disaster at `at`, and returns the results that have arrived so far. */
export function useSimulatedRecoveries(at: SimTime): readonly DrillResult[] {
  const { engine, controller } = usePage();
  const [cached, setKnown] = useState<{ at: SimTime; all: readonly DrillResult[] }>({ at, all: [] });
  useEffect(() => {
    let isActive = true;
    const rehearse = async (): Promise<void> => {
      const drillResults: DrillResult[] = [];
      for (const method of DRILL_RECOVERY_METHODS) {
        const rehearsal = await engine.rehearse(at, method);
        if (!isActive || rehearsal === null) return;
        drillResults.push(rehearsal);
        setKnown({ at, all: [...drillResults] });
      }
    };
    const timer = setTimeout(
      () => void rehearse().catch((error: unknown) => controller.toast('info', String(error))),
      DEBOUNCE_MS,
    );
    return () => {
      isActive = false;
      clearTimeout(timer);
    };
  }, [engine, controller, at]);
  return cached.at === at ? cached.all : [];
}
