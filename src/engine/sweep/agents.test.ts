// @module-tag long

import { expect, test } from 'vitest';
import { engineOf, storyOf } from '../testing.ts';
import { relayAgentFaultName } from './agents.ts';
import { runTrial } from './trial.ts';

const S = 1_000_000;

test('replicas differ while one of them is away, and are equal when it is back and the load is over', () => {
  const { workload } = storyOf('fr-trouble');
  const load = workload.map((spec) => ({ ...spec, endAtUs: 3 * S }));
  const engine = engineOf(storyOf('fr-trouble', { workload: load, beats: [] }), false);
  engine.advance(2 * S);
  expect(engine.act({ do: 'kill', process: 'store-4' })).toMatchObject({ ok: true });
  engine.advance(5 * S);
  expect(engine.unequalRegions).toHaveLength(2);
  expect(engine.act({ do: 'restart', process: 'store-4' })).toMatchObject({ ok: true });
  engine.advance(7 * S);
  expect(engine.unequalRegions).toEqual([]);
});

test('what is done to a store counts where that passes entries on', () => {
  const engine = engineOf(storyOf('fr-trouble', { beats: [] }), false);
  engine.advance(2 * S);
  const frame = engine.frame();
  expect(relayAgentFaultName({ do: 'kill', process: 'store-3' }, frame)).toBe('agent killed');
  expect(relayAgentFaultName({ do: 'labelStore', store: 3, zone: 'az-1' }, frame)).toBe('agent relabelled');
  const partition = { do: 'fault', id: 'f', fault: 'partition-az', with: { az: 'az-2' } } as const;
  expect(relayAgentFaultName(partition, frame)).toBe('agent cut off');
  // Store 5 is alone in its zone, so it has no replica to relay to.
  expect(relayAgentFaultName({ do: 'kill', process: 'store-5' }, frame)).toBeNull();
});

test('a trial says what became of those who pass entries on, also what did not happen', () => {
  const trial = runTrial(storyOf('fr-trouble', { seed: 3 }), { nemesis: true });
  if (!trial.ok) throw new Error(trial.error);
  const { agents, failure } = trial.value;
  expect(failure).toBeNull();
  expect(agents['entries passed on']).toBeGreaterThan(10);
  expect(Object.values(agents)).toContain(0);
  const classic = runTrial(storyOf('fr-own-ack'), { nemesis: false });
  expect(classic).toMatchObject({ ok: true, value: { agents: {} } });
});
