// @module-tag long

import { describe, expect, test } from 'vitest';
import type { CoverageListener } from '../model/coverage-points.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import type { Engine } from './api.ts';
import { engineOf, storyOf } from './testing.ts';

const S = 1_000_000;

/** A story whose changefeed scans again after a leader transfer, and then has rows to read. */
const SCANNING = storyOf('first-light', {
  limits: { 'cdc.scan-chunk': 1 },
  commands: [{ at: 1.5 * S, do: 'transferLeader', region: 2, store: 3 }],
  untilUs: 4 * S,
});

function listenTo(engine: Engine): Parameters<CoverageListener>[] {
  const heard: Parameters<CoverageListener>[] = [];
  engine.observe({ onSometimes: (...mark) => void heard.push(mark) });
  return heard;
}

/** Returns the coverage points that a run reports when it is played straight to `until`. */
function marksOf(scenario: ScenarioDoc, until: number): Parameters<CoverageListener>[] {
  const engine = engineOf(scenario, false);
  const heard = listenTo(engine);
  engine.advance(until);
  return heard;
}

describe('"sometimes" marks', () => {
  test('are announced with their process, Region and time', () => {
    const heard = marksOf(SCANNING, 2 * S);
    const [, process, region, at] = heard.findLast(([id]) => id === 'limit.cdc.scan-chunk') ?? [];
    expect([process, region]).toEqual(['store-3', 2]);
    expect(at).toBeGreaterThan(1.5 * S);
  });

  test('are not announced again by a replay', () => {
    const engine = engineOf(SCANNING);
    const heard = listenTo(engine);
    engine.advance(4 * S);
    engine.seek(1.4 * S);
    engine.seek(4 * S);
    expect(heard).toEqual(marksOf(SCANNING, 4 * S));
  });

  test('are announced again once the future has changed', () => {
    const engine = engineOf(SCANNING);
    engine.advance(4 * S);
    engine.seek(S);
    const heard = listenTo(engine);
    expect(engine.act({ do: 'transferLeader', region: 2, store: 1 }).ok).toBe(true);
    engine.advance(2 * S);
    expect(heard.length).toBeGreaterThan(0);
    expect(heard).toEqual(marksOf(engine.doc, 2 * S).slice(marksOf(SCANNING, S).length));
  });
});
