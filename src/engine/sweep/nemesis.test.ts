// @module-tag long

import { env } from 'node:process';
import { describe, expect, test } from 'vitest';
import { Rng } from '../../base/rng.ts';
import type { Action } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import { asStoreId } from '../../model/ids.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { engineOf } from '../testing.ts';

const MS = 1_000;
const S = 1_000_000;
const TROUBLE_UNTIL_US = 14 * S;
/** The writes outlast the faults, because a run that has drained has ended, and nothing can be healed in it any more. */
const WRITES_UNTIL_US = TROUBLE_UNTIL_US + S;
/** The fewest keys that are compared, even if faults stop the load for most of the time. */
const COMPARED_MIN = 20;

/** To run more seeds: `SEEDS=100 npx vitest run src/engine/sweep/nemesis.test.ts`. */
const SEEDS =
  env['SEEDS'] === undefined ? [1, 13, 26] : Array.from({ length: Number(env['SEEDS']) }, (_, i) => i + 1);

/**
 * The scenario of a test that injects every kind of fault at random moments and then heals them; the run must become idle with both
 * clusters equal and no guarantee violated. Captures are not paused: a writer that wakes up after its lease has expired does harm in the
 * real system too (docs/protocols/capture-cluster.md#writers-without-a-lease), and has a story of its own.
 */
function scenarioOf(seed: number): ScenarioDoc {
  const scenario = libraryDoc('first-light');
  if (scenario === null) throw new Error('no story');
  const workload = scenario.workload.map((spec) => ({ ...spec, endAtUs: WRITES_UNTIL_US, thinkUs: 60 * MS }));
  return { ...scenario, seed, workload, commands: [], beats: [], untilUs: 60 * S, stopWhenDrained: true };
}

function injectFaults(rng: Rng, frame: Frame, step: number): Action[] {
  const regions = frame.regions.filter((region) => region.cluster === 'upstream');
  const region = regions[rng.below(regions.length)]?.id ?? 1;
  const process = frame.processes[rng.below(frame.processes.length)]?.id ?? 'store-1';
  const down = frame.processes.filter((row) => row.health !== 'up');
  const id = `f${step}`;
  switch (rng.below(12)) {
    case 0:
    case 1:
      return [{ do: 'splitRegion', region }];
    case 2:
    case 3:
      return [{ do: 'mergeRegion', region }];
    case 4:
    case 5:
      return [{ do: 'transferLeader', region, store: asStoreId(1 + rng.below(3)) }];
    case 6:
      return down.length < 2 && process !== 'client-1' ? [{ do: 'kill', process }] : [];
    case 7:
      return down.map((row): Action => ({
        do: row.health === 'down' ? 'restart' : 'resume',
        process: row.id,
      }));
    case 8:
      return process.startsWith('store') ? [{ do: 'pause', process }] : [{ do: 'resignOwner' }];
    case 9:
      return [{ do: 'fault', id, fault: 'partition-az', with: { az: `az-${1 + rng.below(3)}` } }];
    case 10:
      return rng.chance(1, 2)
        ? [{ do: 'fault', id, fault: 'stall-disk', with: { process } }]
        : [{ do: 'fault', id, fault: 'lossy-link', with: { from: process, to: 'az:az-1' } }];
    default:
      return frame.faults.map((fault): Action => ({ do: 'heal', id: fault.id }));
  }
}

function healing(frame: Frame): Action[] {
  const heals = frame.faults.map((fault): Action => ({ do: 'heal', id: fault.id }));
  const back = frame.processes
    .filter((row) => row.health !== 'up')
    .map((row): Action => ({ do: row.health === 'down' ? 'restart' : 'resume', process: row.id }));
  return [...heals, ...back];
}

describe('the whole system under trouble', () => {
  test.each(SEEDS)('seed %i: it comes to rest, equal and unbroken, and replays from its document', (seed) => {
    const engine = engineOf(scenarioOf(seed), true);
    const rng = Rng.fromSeed(seed).fork('nemesis');
    for (let at = S, step = 0; at < TROUBLE_UNTIL_US; at += rng.between(100 * MS, 800 * MS), step++) {
      engine.advance(at);
      for (const action of injectFaults(rng, engine.frame(), step)) engine.act(action);
    }
    for (const action of healing(engine.frame()))
      expect(engine.act(action)).toEqual({ ok: true, value: null });
    engine.advance(60 * S);
    const report = engine.report();
    expect(engine.doc.commands.length).toBeGreaterThan(10);
    expect(engine.violations).toEqual([]);
    expect(report.drained).toBe(true);
    expect(report.downstream?.equal).toBe(true);
    expect(report.downstream?.compared).toBeGreaterThan(COMPARED_MIN);

    const replayed = engineOf(engine.doc, false);
    replayed.advance(60 * S);
    expect(replayed.fingerprint).toBe(engine.fingerprint);
    expect(replayed.refusals).toEqual([]);
    // Every seek compares the replayed records with those of the first pass.
    engine.seek(7 * S);
    engine.advance(60 * S);
    expect(engine.fingerprint).toBe(replayed.fingerprint);
  });
});
