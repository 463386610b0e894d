import process from 'node:process';
import v8 from 'node:v8';
import vm from 'node:vm';

/** The share of Node's heap limit that a run may use, so that a larger heap allows a larger run. */
export const RUN_HEAP_SHARE = 0.75;

/**
 * Returns the bytes of heap that the result of `build` keeps alive, with a full garbage collection before and after. Null if the JavaScript
 * engine does not expose its collector.
 */
export function retainedHeapBytes(build: () => unknown): number | null {
  const collect = collector();
  if (collect === null) return null;
  collect();
  const heapBefore = process.memoryUsage().heapUsed;
  const retainedValues = [build()];
  collect();
  const heapAfter = process.memoryUsage().heapUsed;
  // Reading `retainedValues` here keeps the result alive until the second measurement.
  return retainedValues.length === 1 ? heapAfter - heapBefore : null;
}

/** Tunes V8's garbage collector for long runs. */
export function tuneGarbageCollector(): void {
  // Disable pretenuring. Thousands of Regions hold their first elections at once, so those messages survive a garbage collection. V8 would
  // conclude that all messages do, and allocate them in the old generation, which triples the garbage there.
  v8.setFlagsFromString('--no-allocation-site-pretenuring');
  // By default V8 lets the heap grow to four times the live data.
  v8.setFlagsFromString('--heap-growing-percent=150');
  // Little survives in the young generation, so parallel collector threads would spend more time waiting for each other than copying.
  v8.setFlagsFromString('--no-parallel-scavenge');
  // Keep V8's hidden classes alive. While a cluster starts, no objects of the write path exist, so V8 would drop theirs and recompile that
  // path for each run.
  v8.setFlagsFromString('--retain-maps-for-n-gc=1000');
}

export function collectGarbage(): void {
  collector()?.();
}

function collector(): (() => void) | null {
  v8.setFlagsFromString('--expose-gc');
  const gc: unknown = vm.runInNewContext('gc');
  return typeof gc === 'function' ? () => void gc() : null;
}
