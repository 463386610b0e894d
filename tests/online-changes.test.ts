// @module-tag long

import { expect, test } from 'vitest';
import { Rng } from '../src/base/rng.ts';
import type { Engine } from '../src/engine/index.ts';
import { electionTimeoutUsOf, oneOf } from '../src/engine/sweep/nemesis/chance.ts';
import { healAll } from '../src/engine/sweep/nemesis/healing.ts';
import { drawLeaderZone } from '../src/engine/sweep/nemesis/leader-zones.ts';
import { drawStoreSetting } from '../src/engine/sweep/nemesis/store-settings.ts';
import { engineOf } from '../src/engine/testing.ts';
import type { Action } from '../src/model/command.ts';
import { lightWorkloadOf } from '../src/engine/sweep/mix.ts';
import { TEST_ALL } from './matrix.ts';
import { RUN_KINDS } from './run-kinds.ts';

/** Tests random operator changes to a running cluster, with kills and network cuts in between. */

type Draw = (engine: Engine, rng: Rng) => Action;

/** The changes that an operator makes. Each is made in every run; add a line for another action. */
const CHANGES: readonly Draw[] = [
  (engine, rng) => drawStoreSetting(engine.doc.config, engine.frame(), rng),
  (engine, rng) => drawLeaderZone(engine.frame(), rng),
];

function drawStore(engine: Engine, rng: Rng): string {
  const stores = engine.frame().stores.filter(({ cluster }) => cluster === 'upstream');
  return oneOf(stores, rng)?.process ?? '';
}

const kill: Draw = (engine, rng) => ({ do: 'kill', process: drawStore(engine, rng) });
const cut: Draw = (engine, rng) => ({
  do: 'fault',
  id: `cut-${engine.at}`,
  fault: 'cut-link',
  with: { from: drawStore(engine, rng), to: oneOf(engine.frame().processes, rng)?.id ?? '' },
});

const ROUNDS = 12;
const CHANGES_PER_ROUND = 2;
const SEEDS = TEST_ALL ? [1, 2, 3, 4, 5, 6, 7, 8] : [1];
const CASES = RUN_KINDS.flatMap((kind) => SEEDS.map((seed) => ({ ...kind, seed })));

test.each(CASES)(
  'every check holds and a seek replays the same in $name, seed $seed',
  ({ name, scenario, busy, seed }) => {
    const rng = Rng.fromSeed(seed).fork(name);
    const engine = engineOf({ ...scenario, workload: scenario.workload.map(lightWorkloadOf) });
    const stepUs = Math.floor((busy.to - busy.from) / ROUNDS);
    const made = new Set<Draw>();
    const fingerprints = new Map<number, string>();
    engine.expectCommands(true);
    for (let round = 0; round < ROUNDS; round++) {
      engine.advance(busy.from + round * stepUs);
      for (const draw of CHANGES)
        for (let i = 0; i < CHANGES_PER_ROUND; i++) if (engine.act(draw(engine, rng)).ok) made.add(draw);
      if (round % 3 === 2) healAll(engine);
      else engine.act(oneOf([kill, cut], rng)(engine, rng));
      engine.advance(engine.at + rng.between(1, stepUs - 1));
      fingerprints.set(engine.at, engine.fingerprint);
    }
    engine.advance(engine.at + 2 * electionTimeoutUsOf(scenario));
    fingerprints.set(engine.at, engine.fingerprint);
    expect(made.size).toBe(CHANGES.length);
    expect(engine.violations).toEqual([]);

    const moments = [...fingerprints];
    for (const [at, fingerprint] of [...moments.slice(rng.between(2, 6)).slice(0, 1), ...moments.slice(-1)]) {
      engine.seek(at);
      expect(engine.fingerprint).toBe(fingerprint);
    }
  },
);
