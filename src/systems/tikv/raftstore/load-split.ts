import { compareStrings } from '../../../base/compare.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { askSplitByLoad } from './pd-tasks.ts';
import type { LoadSample, Peer } from './peer.ts';
import type { Store } from './state.ts';

/**
 * Load-based splitting (TiKV's AutoSplitController): a Region that serves more reads per second than the threshold in ten
 * windows in a row is split at the key that divides its sampled reads evenly.
 *
 *     cold ──a window above the threshold──▶ warm (1 … 9 windows, samples gather) ──10──▶ split, cold again
 *       ▲                                      │
 *       └──────────── a window below ──────────┘
 */

/** The largest allowed difference between the two sides of a split, in percent of all samples (split-balance-score). */
const IMBALANCE_MAX_PERCENT = 25;

/** Samples a read of an encoded key that this leader served, and requests a split if the Region has been hot for long enough. */
export function sampleRead(s: Store, peer: Peer, key: string, ctx: ActorContext): void {
  const { loadSplitWindowUs } = s.options.config.store;
  const nowUs = ctx.monotonicUs();
  const previousSample = peer.load;
  if (previousSample === null || nowUs >= previousSample.windowStartUs + 2 * loadSplitWindowUs) {
    peer.load = { windowStartUs: nowUs, reads: 1, window: [key], hotWindows: 0, keys: [] };
    return;
  }
  if (nowUs < previousSample.windowStartUs + loadSplitWindowUs) {
    const { windowStartUs, reads, hotWindows, keys } = previousSample;
    peer.load = { windowStartUs, reads: reads + 1, window: draw(previousSample, key, ctx), hotWindows, keys };
    return;
  }
  const closedSample = closeWindow(s, previousSample);
  peer.load = { ...closedSample, windowStartUs: nowUs, reads: 1, window: [key] };
  if (!ctx.reaches('split.load-windows', closedSample.hotWindows, peer.region.id)) return;
  const splitKey = balancedKey(closedSample.keys);
  peer.load = null;
  if (splitKey !== null) askSplitByLoad(s, peer, splitKey, ctx);
}

/** Adds a key to the window's sample by reservoir sampling, so that every read is equally likely to be kept. */
function draw(load: LoadSample, key: string, ctx: ActorContext): readonly string[] {
  if (!ctx.reaches('split.load-samples', load.window.length)) return [...load.window, key];
  const index = ctx.rng('load-split').below(load.reads + 1);
  return index < load.window.length ? load.window.map((each, i) => (i === index ? key : each)) : load.window;
}

function closeWindow(s: Store, load: LoadSample): LoadSample {
  const { loadSplitQps, loadSplitWindowUs } = s.options.config.store;
  const isHot = load.reads * 1_000_000 >= loadSplitQps * loadSplitWindowUs;
  if (!isHot) return { ...load, hotWindows: 0, keys: [] };
  return { ...load, hotWindows: load.hotWindows + 1, keys: [...load.keys, ...load.window] };
}

/** Returns the key that divides the samples most evenly, or null if none does well enough, as when one key gets all the reads. */
export function balancedKey(samples: readonly string[]): string | null {
  const sortedSamples = [...samples].sort(compareStrings);
  let bestSplitKey: string | null = null;
  let bestDifference = Infinity;
  sortedSamples.forEach((key, i) => {
    if (i === 0 || key === sortedSamples[i - 1]) return;
    const imbalance = Math.abs(sortedSamples.length - 2 * i);
    if (imbalance >= bestDifference) return;
    bestSplitKey = key;
    bestDifference = imbalance;
  });
  return bestDifference * 100 <= sortedSamples.length * IMBALANCE_MAX_PERCENT ? bestSplitKey : null;
}
