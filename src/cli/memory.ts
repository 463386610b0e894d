import process from 'node:process';
import v8 from 'node:v8';
import vm from 'node:vm';

/**
 * Bytes of heap that what `build` gives keeps alive, after collecting all garbage before and behind it. The collector is
 * asked for by a flag of the engine; where it does not exist, null.
 */
export function heapBytesOf(build: () => unknown): number | null {
  const collect = collector();
  if (collect === null) return null;
  collect();
  const before = process.memoryUsage().heapUsed;
  const kept = [build()];
  collect();
  const after = process.memoryUsage().heapUsed;
  // Read again, so that nothing of it may be collected before the second look.
  return kept.length === 1 ? after - before : null;
}

/** Sets V8's garbage collector for long runs. */
export function tuneCollector(): void {
  // Thousands of Regions hold their elections at once, so their first messages outlive a collection. V8 would conclude that all
  // messages do, and put them among the old objects from then on: that triples the garbage there.
  v8.setFlagsFromString('--no-allocation-site-pretenuring');
  // By itself it lets the heap grow to four times what is alive.
  v8.setFlagsFromString('--heap-growing-percent=150');
  // Little survives among the young: threads would spend more on waiting for each other than on copying.
  v8.setFlagsFromString('--no-parallel-scavenge');
  // While a cluster starts, no write exists. V8 would forget their shapes, and compile the whole path again for each run.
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
