import { describe, expect, it } from 'vitest';
import { parseTimed } from '../scenario/actions/parse-action.ts';
import { parseScenario } from '../scenario/document/parse.ts';
import { engineOf, storyOf } from './testing.ts';

const S = 1_000_000;
const SIX_STORES = [1, 1, 2, 2, 3, 3].map((zone) => ({ az: `az-${zone}` }));
const FAST = storyOf('store-lost').config;

function parsed(cluster: object, pd: object = {}, store: object = {}) {
  const config = {
    ...FAST,
    pd: { ...FAST.pd, schedulers: ['joint-state-checker'], ...pd },
    store: { ...FAST.store, ...store },
  };
  const usual = { stores: SIX_STORES, splitKeys: ['c', 'f', 'm', 'q', 't'], ...cluster };
  return parseScenario({ v: 1, id: 'placement', untilUs: 120 * S, cluster: usual, config });
}

/** An idle cluster on fast clocks. Lines are as for `--do`, without `at=`. */
function started(doc: ReturnType<typeof parsed>, ...script: string[]) {
  if (!doc.ok) throw new Error(doc.error);
  const commands = script.map((line) => {
    const timed = parseTimed(`at=${line}`);
    if (!timed.ok) throw new Error(timed.error);
    return { at: timed.value.at, ...timed.value.action };
  });
  const engine = engineOf({ ...doc.value, commands }, false);
  const at = (seconds: number) => {
    engine.advance(seconds * S);
    expect([...engine.refusals, ...engine.violations]).toEqual([]);
    return engine.frame().regions;
  };
  const leadersAt = (seconds: number) => [...new Set(at(seconds).map((row) => row.leader))].sort();
  return { engine, at, leadersAt };
}

describe('a zone that should lead', () => {
  it('leads from the start, whatever the balance, and again after an outage', () => {
    const doc = parsed({ leaderAz: 'az-2' }, { schedulers: ['balance-leader'], tolerantSizeRatio: 1 });
    const { leadersAt } = started(doc, '2s killAz az=az-2', '5.5s restartAz az=az-2');
    expect(leadersAt(1.9)).toEqual([3, 4]);
    expect(leadersAt(5.4).filter((store) => [0, 3, 4].includes(store))).toEqual([]);
    expect(leadersAt(10)).toEqual([3, 4]);
  });

  it('must have a store', () => {
    expect(parsed({ leaderAz: 'moon' })).toEqual({
      ok: false,
      error: 'cluster.leaderAz: expected one of az-1, az-2, az-3, got "moon"',
    });
    expect(parsed({ leaderAz: 'az-3', stores: SIX_STORES.slice(0, 4) })).toEqual({
      ok: false,
      error: 'cluster.leaderAz: expected a zone with a store that can lead, got "az-3"',
    });
  });
});
