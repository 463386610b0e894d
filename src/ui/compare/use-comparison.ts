import { useEffect, useRef, useState } from 'react';
import { parseDuration } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { openEndOf } from '../../scenario/document/continuation.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { withChanges } from '../../scenario/document/variant.ts';
import type { Changes } from '../../scenario/document/variant.ts';
import { compareRuns } from '../state/comparison.ts';
import type { Sides } from '../state/comparison.ts';
import { usePage } from '../state/context.ts';
import { say, tell } from '../strings/index.ts';

type Progress =
  | { readonly stage: 'none' }
  | { readonly stage: 'running'; readonly done: number }
  | { readonly stage: 'failed'; readonly error: string }
  | { readonly stage: 'done'; readonly sides: Sides; readonly to: SimTime };

/** Runs a scenario and a variant of it, one comparison at a time. `firstError` is shown until the first run or stop. */
export function useComparison(scenario: ScenarioDoc, firstError: string | null) {
  const page = usePage();
  const [progress, setProgress] = useState<Progress>(
    firstError === null ? { stage: 'none' } : { stage: 'failed', error: firstError },
  );
  const stopRun = useRef<(() => void) | null>(null);
  // Whoever closes the tool ends the work.
  useEffect(() => () => endWork(stopRun), []);

  const stop = () => {
    endWork(stopRun);
    setProgress({ stage: 'none' });
  };
  const run = (changes: Changes, until: string) => {
    endWork(stopRun);
    const to = parseDuration(until);
    const variant = withChanges(scenario, changes);
    if (!variant.ok) return setProgress({ stage: 'failed', error: tell(variant.error) });
    if (to === null || to < 1 || to > openEndOf(scenario))
      return setProgress({ stage: 'failed', error: say.errors.unknownTime(until) });
    setProgress({ stage: 'running', done: 0 });
    const both = compareRuns(page.startSpareEngine, { a: scenario, b: variant.value }, to, (done) => {
      if (stopRun.current === both.stop) setProgress({ stage: 'running', done });
    });
    stopRun.current = both.stop;
    void both.sides.then((sides) => {
      // Stopped, or begun anew: nobody waits for this one.
      if (stopRun.current !== both.stop) return;
      stopRun.current = null;
      setProgress(
        sides.ok ? { stage: 'done', sides: sides.value, to } : { stage: 'failed', error: tell(sides.error) },
      );
    });
  };
  return { progress, run, stop };
}

function endWork(stopRun: { current: (() => void) | null }): void {
  stopRun.current?.();
  stopRun.current = null;
}
