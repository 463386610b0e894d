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
  const work = useRef<AbortController>(null);
  useEffect(() => () => work.current?.abort(), []);

  const stop = () => {
    work.current?.abort();
    setProgress({ stage: 'none' });
  };
  const run = (changes: Changes, until: string) => {
    work.current?.abort();
    work.current = new AbortController();
    const { signal } = work.current;
    const to = parseDuration(until);
    const variant = withChanges(scenario, changes);
    if (!variant.ok) return setProgress({ stage: 'failed', error: tell(variant.error) });
    if (to === null || to < 1 || to > openEndOf(scenario))
      return setProgress({ stage: 'failed', error: say.errors.unknownTime(until) });
    setProgress({ stage: 'running', done: 0 });
    const both = compareRuns(
      () => page.startSpareEngine(signal),
      { a: scenario, b: variant.value },
      to,
      (done) => {
        if (!signal.aborted) setProgress({ stage: 'running', done });
      },
    );
    void both.then((sides) => {
      if (signal.aborted) return;
      setProgress(
        sides.ok ? { stage: 'done', sides: sides.value, to } : { stage: 'failed', error: tell(sides.error) },
      );
    });
  };
  return { progress, run, stop };
}
