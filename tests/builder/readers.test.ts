// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { engineAt } from '../../src/engine/testing.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import { shownZones } from '../../src/scenario/builder/distances.ts';
import { applyEdit, type ScenarioEdit, editRefusalOf } from '../../src/scenario/builder/edits.ts';
import { workloadPresetOf } from '../../src/scenario/builder/load.ts';
import { newScenario, editableCopy } from '../../src/scenario/builder/presets.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { timersInUseOf } from '../../src/scenario/document/timers.ts';
import { withTimers } from '../../src/scenario/document/with-timers.ts';
import { libraryDoc, libraryList } from '../../src/scenario/library/index.ts';
import {
  firstBankWorkload,
  readWorkloadsOf,
  nonReadWorkloadsOf,
} from '../../src/scenario/workloads/traits.ts';
import { sideEffectsOf } from './side-effects.ts';

const ADD = { do: 'addReader', zone: 'az-3' } as const;
const cities = edited(newScenario(''), { do: 'moveZone', zone: 'az-3', us: 30_000 });
const story = (id: string) => editableCopy(must(libraryDoc(id), id), 'Mine');

function made(before: ScenarioDoc, edit: ScenarioEdit) {
  const next = applyEdit(before, edit);
  if (!next.ok) throw new Error(`${JSON.stringify(edit)}: ${JSON.stringify(next.error)}`);
  return { after: next.value, also: sideEffectsOf(edit, before, next.value) };
}

function edited(start: ScenarioDoc, ...edits: readonly ScenarioEdit[]): ScenarioDoc {
  return edits.reduce((scenario, edit) => made(scenario, edit).after, start);
}

test('a far reader is slow until it reads the past nearby, or moves to the leaders @full', () => {
  const medianMs = (scenario: ScenarioDoc) =>
    must(engineAt(scenario, 6 * US_PER_S).report().reads?.[0]?.latency, 'a read').p50Ms;
  const far = edited(cities, { do: 'leaders', zone: 'az-1' }, ADD);
  const change = { replicaRead: 'closest-replicas', stalenessUs: 2 * US_PER_S } as const;
  expect(medianMs(far)).toBeGreaterThan(55);
  expect(medianMs(edited(far, { do: 'readPolicy', reader: 'a', change }))).toBeLessThan(2);
  expect(medianMs(edited(far, { do: 'moveReader', reader: 'a', zone: 'az-1' }))).toBeLessThan(5);
});

test('the first reader brings a bank, and says so', () => {
  const first = made(cities, ADD);
  expect([workloadPresetOf(first.after), first.also]).toEqual([
    'bank',
    'That also changed the Region boundaries and the load.',
  ]);
  const second = made(first.after, ADD);
  expect([readWorkloadsOf(second.after).map(({ id }) => id), second.also]).toEqual([['a', 'b'], null]);
});

test('every story takes a reader or refuses beforehand, and keeps a load of its own', () => {
  const keeps = new Set<boolean>();
  for (const { id } of libraryList()) {
    const before = story(id);
    const edit = { do: 'addReader', zone: before.cluster.clientAz } as const;
    if (editRefusalOf(before, edit) !== null) continue;
    const { after, also } = made(before, edit);
    expect(readWorkloadsOf(after), id).toHaveLength(readWorkloadsOf(before).length + 1);
    const isReplaced = firstBankWorkload(before) === undefined && workloadPresetOf(before) !== null;
    keeps.add(!isReplaced);
    if (firstBankWorkload(before) === undefined) expect(also, id).toContain('the load');
    if (!isReplaced) expect(after.workload, id).toEqual(expect.arrayContaining([...before.workload]));
  }
  expect(keeps).toEqual(new Set([true, false]));
});

test('a saved document on fast timers gets fast ones for its first reader', () => {
  const saved = { ...cities, config: { ...cities.config, reads: withTimers(cities, 'real').config.reads } };
  expect(timersInUseOf(edited(saved, ADD))).toMatchObject({ timers: 'watchable', changes: [] });
});

test('a bound needs a staleness, and goes with it', () => {
  const policy = (change: object): ScenarioEdit => ({ do: 'readPolicy', reader: 'a', change });
  const present = edited(cities, ADD);
  expect(editRefusalOf(present, policy({ bounded: true }))).toBe('needs-staleness');
  const bounded = edited(present, policy({ stalenessUs: 500 * US_PER_MS }), policy({ bounded: true }));
  expect(readWorkloadsOf(bounded)[0]?.bounded).toBe(true);
  expect(edited(bounded, policy({ stalenessUs: 0 }))).toEqual(present);
});

test('readers stay through a load with a bank, and refuse one without', () => {
  const before = story('reads-three-ways');
  for (const load of ['none', 'mixed', 'ycsb'] as const)
    expect(editRefusalOf(before, { do: 'load', load })).toBe('readers-need-bank');
  // Raise the thread count first, since each of the three tables needs a thread.
  const { after, also } = made(edited(before, { do: 'threads', value: 4 }), { do: 'load', load: 'tables' });
  expect([readWorkloadsOf(after), also]).toEqual([readWorkloadsOf(before), null]);
});

test('a reader of accounts that the new bank lacks reads those that it has', () => {
  const start = edited(cities, ADD);
  const reader = must(readWorkloadsOf(start)[0], 'a reader');
  const bank = { ...must(firstBankWorkload(start), 'a bank'), accounts: 500 };
  const large = { ...start, workload: [bank, { ...reader, firstAccount: 400, accounts: 100, keys: 80 }] };
  const { after, also } = made(large, { do: 'load', load: 'tables' });
  expect([readWorkloadsOf(after), also]).toEqual([[{ ...reader, keys: 60 }], 'That also changed reader a.']);
});

test('the readers of a removed zone move, and it says so', () => {
  const before = edited(cities, { do: 'addZone' }, ADD);
  const { after, also } = made(before, { do: 'removeZone', zone: 'az-3' });
  expect([readWorkloadsOf(after)[0]?.az, also]).toEqual(['az-1', 'That also changed reader a.']);
  expect(made(before, { do: 'removeZone', zone: 'az-4' }).also).toBeNull();
});

test('a removed reader takes its commands along, and no others', () => {
  const other = { at: 4, do: 'read', reader: 'b', key: 't1_r0' } as const;
  const commands: ScenarioDoc['commands'] = [
    { at: 1, do: 'setReads', reader: 'a', replicaRead: 'follower' },
    { at: 2, do: 'fault', id: 'f', fault: 'cut-link', with: { from: 'reader-a', to: 'store-1' } },
    { at: 3, do: 'heal', id: 'f' },
    other,
  ];
  const { after, also } = made(
    { ...edited(cities, ADD, ADD), commands },
    { do: 'removeReader', reader: 'a' },
  );
  expect([after.commands, also]).toEqual([[other], 'That also removed 3 scripted commands.']);
  expect(after.workload.map(({ id }) => id)).toEqual(['load', 'b']);
});

test('a reader is shown at the site of the second cluster, and is not the load when it is listed first', () => {
  const start = edited(cities, { do: 'addReader', zone: 'dr' });
  expect(shownZones(start).map(({ id }) => id)).toContain('dr');
  const after = edited({ ...start, workload: start.workload.toReversed() }, { do: 'threads', value: 2 });
  expect([readWorkloadsOf(after), nonReadWorkloadsOf(after)[0]?.threads]).toEqual([
    readWorkloadsOf(start),
    2,
  ]);
});

test.each(libraryList().filter(({ id }) => id.startsWith('reads-')))(
  '$id keeps its load, commands and settings through edits',
  ({ id }) => {
    const before = story(id);
    const after = edited(before, { do: 'addZone' }, ADD, { do: 'removeReader', reader: 'a' });
    expect({ ...after, cluster: null }).toEqual({ ...before, cluster: null });
  },
);
