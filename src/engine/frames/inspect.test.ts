// @module-tag long

import { expect, test } from 'vitest';
import { SERVER_TRAITS } from '../../model/servers.ts';
import type { Engine } from '../api.ts';
import { engineOf, playScript, storyOf } from '../testing.ts';

/** Stories that together have every kind of process, each with the number of events within which it sends most kinds of message. */
const STORIES = {
  'nemesis-streaming': 9_000,
  'hlc-split': 1_400,
  'dr-flashback': 14_000,
  'merge-rollback-minority': 2_800,
  'ckpt-two-databases': 7_200,
  'h11-pd-falls-back': 4_500,
  'majority-lost': 6_400,
  'fr-own-ack': 3_400,
  'br-restore-then-follow': 9_500,
  'late-lock': 5_700,
  'sql-sink': 14_000,
  'mq-consumer': 1,
};

test('every kind of message and of process can be inspected @full', () => {
  const labels = new Set<string>();
  const kinds = new Set<string>();
  for (const [story, events] of Object.entries(STORIES)) {
    const engine = engineOf(storyOf(story), false);
    const seen = new Set<string>();
    while (engine.events < events && !engine.ended) {
      engine.advance(engine.doc.untilUs, 12);
      for (const { id, label, shape } of engine.frame().flights) {
        if (seen.has(label + shape)) continue;
        seen.add(label + shape);
        labels.add(label);
        expect(engine.inspect(`message:${id}`)?.facts.length, label).toBeGreaterThan(0);
      }
    }
    for (const { id, kind } of engine.frame().processes) {
      kinds.add(kind);
      expect(engine.inspect(`process:${id}`)?.facts.length, id).toBeGreaterThan(0);
    }
  }
  expect([...kinds].sort()).toEqual(Object.keys(SERVER_TRAITS).sort());
  expect([...labels]).toEqual(expect.arrayContaining(['kv.prewrite', 'pd.register-store', 'sql.execute']));
  expect(labels.size).toBeGreaterThan(80);
});

test('PD and a paused changefeed show the GC safe point, which stops at the changefeed’s service safe point', () => {
  const engine = engineOf(storyOf('collected-too-early'), false);
  const valueOf = (ref: string, name: string) =>
    engine.inspect(ref)?.facts.find((fact) => fact.name === name)?.value;
  const safePoints = () => ['process:pd-1', 'changefeed:cf-1'].map((ref) => valueOf(ref, 'GC safe point'));
  engine.advance(1_000_000);
  expect(safePoints()).toEqual(['none yet', 'none yet']);
  engine.advance(4_000_000);
  const held = valueOf('changefeed:cf-1', 'tikvcdc');
  expect(held).toMatch(/^2,\d{3} ms/);
  expect(safePoints()).not.toContain(held);
  engine.advance(8_000_000);
  expect(safePoints()).toEqual([held, held]);
});

test('a leader shows no lease once it has given it up for a merge, or has died', () => {
  const leaseOf = (engine: Engine) =>
    engine.inspect('peer:1@1')?.facts.find(({ name }) => name === 'lease left')?.value;
  const merging = engineOf(storyOf('lease-in-merge'), false);
  merging.advance(2_100_000);
  expect(leaseOf(merging)).toMatch(/^\d\.\d+ s$/);
  merging.advance(2_300_000);
  expect(leaseOf(merging)).toBe('none: reads use read index');

  const dead = playScript('lease-in-merge', 1, ['900ms kill process=store-1']);
  expect(leaseOf(dead)).toBeUndefined();
  expect(dead.frame().peers.find(({ region, store }) => region === 1 && store === 1)?.leaseUntil).toBe(0);
});

test('what a dead or frozen server believes is named so, and a total outage has no rate of writes', () => {
  const engine = engineOf(storyOf('a-store-dies'));
  engine.advance(1_000_000);
  const leaderGroupOf = (ref: string) =>
    engine.inspect(ref)?.facts.find(({ term }) => term === 'leader')?.group;
  expect(leaderGroupOf('process:pd-1')).toBe('TSO');
  expect(engine.frame().load.writesPerS).toBeGreaterThan(10);
  engine.act({ do: 'kill', process: 'store-1' });
  engine.act({ do: 'kill', process: 'store-2' });
  engine.advance(1_010_000);
  expect(engine.frame().load.writesPerS).toBe(0);
  engine.act({ do: 'pause', process: 'pd-1' });
  expect(['process:pd-1', 'store:1'].map(leaderGroupOf)).toEqual([
    'TSO, when it stopped',
    'store, when it stopped',
  ]);
});
