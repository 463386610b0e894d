import { memoryUsage } from 'node:process';
import { setImmediate } from 'node:timers/promises';
import { must } from '../../base/assert.ts';
import type { Result } from '../../base/result.ts';
import { ok } from '../../base/result.ts';
import { Rng } from '../../base/rng.ts';
import { createEngine } from '../../engine/index.ts';
import type { Engine } from '../../engine/index.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { largeBenchScenario } from './scenarios.ts';
import type { BenchFigure } from '../dependencies.ts';
import { collectGarbage } from '../memory.ts';

const SEEK_COUNT = 1_000;
const ADVANCE_STEP_US = 10 * US_PER_S;

/**
 * `bench seek`: measures the extra memory per simulated second that a run's history takes, and the time of a seek to a random moment. The
 * extra memory is less than the sum of its parts, because a run with history also packs values that otherwise stay unpacked. Each seek
 * replays and compares, which proves that the run is the same. Each is a separate task, as in the page's worker, so that the JavaScript
 * engine can clean up in between.
 */
export async function benchSeek(
  now: () => number,
  seconds: number,
  note: (words: string) => void,
): Promise<Result<readonly BenchFigure[]>> {
  const scenario = { ...largeBenchScenario(), untilUs: seconds * US_PER_S };
  const bare = runBare(scenario, now, note);
  if (!bare.ok) return bare;
  const runWithHistory = runWhole(scenario, true, now, note);
  if (!runWithHistory.ok) return runWithHistory;
  const { engine, heapBytes, wallMs } = runWithHistory.value;
  const { fingerprint } = engine;
  const keyframes = must(engine.keyframes, 'keyframes of an engine with history');
  const seekTimeRng = Rng.fromSeed(1);
  const seekTimesMs: number[] = [];
  for (let i = 0; i < SEEK_COUNT; i++) {
    const at = seekTimeRng.below(scenario.untilUs);
    const startedMs = now();
    engine.seek(at);
    engine.frame();
    seekTimesMs.push(now() - startedMs);
    if ((i + 1) % 100 === 0) note(`${i + 1} seeks`);
    await setImmediate();
  }
  engine.seek(scenario.untilUs);
  must(engine.fingerprint === fingerprint ? true : null, 'the same run after a thousand seeks');
  seekTimesMs.sort((a, b) => a - b);
  const perSecond = (bytes: number): number => bytes / 1e6 / seconds;
  const percentile = (percent: number): number =>
    seekTimesMs[Math.ceil((seekTimesMs.length * percent) / 100) - 1] ?? 0;
  return ok([
    { name: 'seek: p50', value: percentile(50), unit: 'ms' },
    { name: 'seek: p99', value: percentile(99), unit: 'ms' },
    { name: 'seek: slowest', value: percentile(100), unit: 'ms' },
    { name: 'seek: history', value: perSecond(heapBytes - bare.value.heapBytes), unit: 'MB/simulated s' },
    { name: 'seek: run without history', value: perSecond(bare.value.heapBytes), unit: 'MB/simulated s' },
    { name: 'seek: keyframes', value: perSecond(keyframes.bytes), unit: 'MB/simulated s' },
    { name: 'seek: a keyframe', value: keyframes.bytes / 1e6 / keyframes.count, unit: 'MB' },
    { name: 'seek: between keyframes', value: engine.events / keyframes.count, unit: 'items' },
    { name: 'seek: keeping history costs', value: (wallMs / bare.value.wallMs - 1) * 100, unit: '%' },
  ]);
}

interface Cost {
  readonly heapBytes: number;
  readonly wallMs: number;
}

interface Ran extends Cost {
  readonly engine: Engine;
}

/** Measures a run without history, and drops its engine, which would otherwise slow every later garbage collection. */
function runBare(scenario: ScenarioDoc, now: () => number, note: (words: string) => void): Result<Cost> {
  const runResult = runWhole(scenario, false, now, note);
  return runResult.ok
    ? ok({ heapBytes: runResult.value.heapBytes, wallMs: runResult.value.wallMs })
    : runResult;
}

/** Runs a scenario to its end. Returns the engine, the wall time, and the memory that the run added to the process after garbage collection. */
function runWhole(
  scenario: ScenarioDoc,
  history: boolean,
  now: () => number,
  note: (words: string) => void,
): Result<Ran> {
  const beforeBytes = usedBytes();
  const engineResult = createEngine(scenario, { history, memoryBytes: Infinity });
  if (!engineResult.ok) return engineResult;
  const engine = engineResult.value;
  const startedMs = now();
  while (!engine.ended) {
    engine.advance(Math.min(scenario.untilUs, engine.at + ADVANCE_STEP_US));
    if (engine.at % (6 * ADVANCE_STEP_US) === 0)
      note(`${history ? 'with' : 'without'} history: ${engine.at / US_PER_S} s`);
  }
  const wallMs = now() - startedMs;
  return ok({ engine, heapBytes: usedBytes() - beforeBytes, wallMs });
}

/** Returns the bytes in use by the heap and by typed arrays, after garbage collection. */
function usedBytes(): number {
  // Collect twice: what the first collection frees may have kept other objects alive.
  collectGarbage();
  collectGarbage();
  const { heapUsed, arrayBuffers } = memoryUsage();
  return heapUsed + arrayBuffers;
}
