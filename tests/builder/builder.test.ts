// @module-tag long

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { engineAt } from '../../src/engine/testing.ts';
import { latencyOf } from '../../src/model/journal.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import { distanceTo } from '../../src/scenario/builder/distances.ts';
import { applyEdit, type ScenarioEdit, editRefusalOf } from '../../src/scenario/builder/edits.ts';
import { newScenario, editableCopy, presetScenario, PRESETS } from '../../src/scenario/builder/presets.ts';
import { roundTripUs } from '../../src/scenario/document/distances.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { parseScenario } from '../../src/scenario/document/parse.ts';
import { setScenarioFields } from '../../src/scenario/document/set-fields.ts';
import { sinkWarnings } from '../../src/scenario/document/sinks.ts';
import { omitDefaults } from '../../src/scenario/document/omit-defaults.ts';
import { libraryDoc, libraryList } from '../../src/scenario/library/index.ts';
import { decodeLink, encodeLink } from '../../src/scenario/link/codec.ts';
import { proposedValues, suggestFieldToVary, variableFieldsOf } from '../../src/scenario/trade-off/fields.ts';
import { drawsOf } from '../matrix.ts';
import { editsOf } from './possible-edits.ts';

const MS = US_PER_MS;

function edited(start: ScenarioDoc, ...edits: readonly ScenarioEdit[]): ScenarioDoc {
  return edits.reduce((scenario, edit) => {
    const next = applyEdit(scenario, edit);
    if (!next.ok) throw new Error(`${JSON.stringify(edit)}: ${JSON.stringify(next.error)}`);
    return next.value;
  }, start);
}

test(
  'any sequence of edits gives documents that open from a link and run @full',
  { timeout: 300_000 },
  async () => {
    const stories = libraryList()
      .map(({ id }) => must(libraryDoc(id), id))
      .filter(({ cluster }) => cluster.splitKeys.length < 50);
    const starts = fc.oneof(
      fc.constantFrom(newScenario(''), ...PRESETS.map((preset) => presetScenario(preset, ''))),
      fc.constantFrom(...stories),
    );
    const draws = fc.array(fc.tuple(fc.noBias(fc.nat()), fc.noBias(fc.nat())), {
      minLength: 4,
      maxLength: 14,
    });
    const made = new Set<string>();
    await fc.assert(
      fc.property(fc.noBias(starts), draws, async (start, sequence) => {
        let scenario = editableCopy(start, 'Mine');
        const warned = sinkWarnings(scenario, 0).length;
        for (const [kind, which] of sequence) {
          const groups = editsOf(scenario);
          const group = must(groups[kind % groups.length], 'group');
          const edit = must(group[which % group.length], 'edit');
          // What the page does not refuse beforehand must work.
          if (editRefusalOf(scenario, edit) !== null) continue;
          scenario = edited(scenario, edit);
          made.add(edit.do);
          const link = await encodeLink(scenario);
          const opened = link.ok ? await decodeLink(link.value) : link;
          expect(opened.ok ? opened.value.doc : opened.error).toEqual(scenario);
          expect(sinkWarnings(scenario, 0).length).toBeLessThanOrEqual(warned);
          const engine = engineAt(scenario, 1_200 * MS);
          expect(engine.events).toBeGreaterThan(0);
          // Some stories are about a rule that is off, or a known hole.
          if (start.beats.length === 0) expect(engine.violations).toEqual([]);
        }
      }),
      { numRuns: drawsOf(40) },
    );
    expect(made.size).toBeGreaterThan(20);
  },
);

describe('distances', () => {
  const city = newScenario('');
  const medianMs = (scenario: ScenarioDoc) =>
    must(engineAt(scenario, 4 * US_PER_S).frame().outcome.service.latency, 'a write').p50Ms;

  test('a write waits for the nearest majority, and for the way to its leader', () => {
    const far = edited(city, { do: 'moveZone', zone: 'az-3', us: 60 * MS });
    expect(medianMs(edited(far, { do: 'leaders', zone: 'az-1' }))).toBeLessThan(6);
    const ledFromAfar = medianMs(edited(far, { do: 'leaders', zone: 'az-3' }));
    expect(ledFromAfar).toBeGreaterThan(120);
    expect(ledFromAfar).toBeLessThan(130);
  });

  test('distance alone does not count as waiting, and an election does', () => {
    const far = edited(
      city,
      { do: 'moveZone', zone: 'az-2', us: 80 * MS },
      { do: 'moveZone', zone: 'az-3', us: 150 * MS },
    );
    const waited = (scenario: ScenarioDoc) => {
      const { writes, waitsUs, to } = engineAt(scenario, 6 * US_PER_S).journal(2 * US_PER_S, 6 * US_PER_S);
      return writes.filter((write) => latencyOf(write, to) > waitsUs).length;
    };
    expect(waited(far)).toBe(0);
    expect(
      waited({ ...far, commands: [{ at: 3 * US_PER_S, do: 'kill', process: 'store-2' }] }),
    ).toBeGreaterThan(0);
  });

  test('a moved zone is far from all others, and no detour is shorter', () => {
    const scenario = edited(
      city,
      { do: 'moveZone', zone: 'az-3', us: 60 * MS },
      { do: 'moveZone', zone: 'az-2', us: 10 * MS },
      { do: 'addZone' },
    );
    expect([
      roundTripUs(scenario, 'az-2', 'az-3'),
      roundTripUs(scenario, 'az-4', 'az-3'),
      roundTripUs(scenario, 'az-1', 'az-4'),
    ]).toEqual([60 * MS, 60 * MS, 1 * MS]);
  });

  test.each([
    [
      [['az-1', 'az-9']],
      'cluster.distances[0].between: expected two different zones of az-1, az-2, az-3, got ["az-1","az-9"]',
    ],
    [
      [
        ['az-1', 'az-2'],
        ['az-2', 'az-1'],
      ],
      'cluster.distances[1].between: expected each pair of zones once, got ["az-2","az-1"]',
    ],
  ])('%j is refused', (pairs, error) => {
    const distances = pairs.map((between) => ({ between, roundTripUs: '60ms' }));
    expect(parseScenario({ v: 1, id: 'far', cluster: { distances } })).toEqual({ ok: false, error });
  });
});

describe('edits', () => {
  const city = newScenario('');

  test('commands follow their stores when one is removed, and go with it', () => {
    const commands: ScenarioDoc['commands'] = [
      { at: 1, do: 'fault', id: 'f', fault: 'slow-disk', with: { process: 'store-2' } },
      { at: 2, do: 'heal', id: 'f' },
      { at: 3, do: 'kill', process: 'store-3' },
      { at: 4, do: 'transferLeader', region: 3, store: 4 },
      { at: 5, do: 'killAz', az: 'az-2' },
    ];
    expect(
      edited({ ...city, commands }, { do: 'addZone' }, { do: 'removeZone', zone: 'az-2' }).commands,
    ).toEqual([
      { at: 3, do: 'kill', process: 'store-2' },
      { at: 4, do: 'transferLeader', region: 3, store: 3 },
    ]);
  });

  test('the protocol of a topic follows the load, so that its changes arrive', () => {
    const raw = edited(city, { do: 'target', changefeed: 'cf-1', target: 'kafka' });
    for (const scenario of [raw, edited(raw, { do: 'load', load: 'bank' })]) {
      const [target] = engineAt(scenario, 4 * US_PER_S).frame().targets;
      expect(target?.difference?.keys).toBeGreaterThan(20);
      expect(sinkWarnings(scenario, 0)).toEqual([]);
    }
    expect(editRefusalOf(raw, { do: 'target', changefeed: 'cf-1', target: 'mysql' })).toBe('needs-tables');
  });

  test.each(['mixed', 'bank', 'ycsb'] as const)('the load %s reaches every Region', (load) => {
    const { regions } = engineAt(edited(city, { do: 'load', load }), 3 * US_PER_S).frame();
    expect(regions.filter(({ cluster, keys }) => cluster === 'upstream' && keys > 0)).toHaveLength(6);
  });

  test('a table that is switched off is left out by a rule, and the rule goes with the tables', () => {
    const audit = { do: 'table', changefeed: 'cf-1', table: 'bank.audit' } as const;
    const all = edited(
      city,
      { do: 'load', load: 'tables' },
      { do: 'target', changefeed: 'cf-1', target: 'mysql' },
    );
    const without = edited(all, { ...audit, isOn: false });
    expect(without.cluster.changefeeds[0]?.filter).toEqual(['bank.*', '!bank.audit']);
    const filled = (scenario: ScenarioDoc) =>
      engineAt(scenario, 6 * US_PER_S)
        .frame()
        .targets[0]?.parts.map(({ name }) => name);
    expect(filled(all)).toEqual(['bank.accounts', 'bank.journal', 'bank.audit']);
    expect(filled(without)).toEqual(['bank.accounts', 'bank.journal']);
    expect(edited(without, { ...audit, isOn: true })).toEqual(all);
    expect(edited(without, { do: 'load', load: 'bank' }).cluster.changefeeds[0]).not.toHaveProperty('filter');
  });

  test('an edited story loses its captions and its name, and nothing else', () => {
    const story = must(libraryDoc('a-store-dies'), 'story');
    expect(omitDefaults(editableCopy(story, 'Mine'))).toEqual(
      omitDefaults({ ...story, id: 'my-scenario', basedOn: story.id, title: 'Mine', shows: '', beats: [] }),
    );
  });
});

describe('the recovery site', () => {
  const start = newScenario('');

  test('goes with the downstream cluster, and comes back with it', () => {
    const toKafka = edited(start, { do: 'target', changefeed: 'cf-1', target: 'kafka' });
    expect(toKafka.cluster.azs.map(({ id }) => id)).toEqual(['az-1', 'az-2', 'az-3']);
    expect(edited(toKafka, { do: 'target', changefeed: 'cf-1', target: 'tikv' }).cluster).toEqual(
      start.cluster,
    );
  });

  test('is as far away as its wire says', () => {
    expect(distanceTo(start, ['dr'])).toBe(2 * start.config.net.crossClusterUs);
    for (const us of [2 * MS, 100 * MS])
      expect(distanceTo(edited(start, { do: 'moveZone', zone: 'dr', us }), ['dr'])).toBe(us);
  });
});

test('Trade-off varies a typed distance', () => {
  const typed = edited(newScenario(''), { do: 'distance', between: ['az-1', 'az-3'], us: 40 * MS });
  const field = suggestFieldToVary(typed, variableFieldsOf(typed));
  const roundTrips = proposedValues(typed, field).map((value) => {
    const run = setScenarioFields(typed, [`${field.path}=${value}`]);
    return run.ok ? roundTripUs(run.value, 'az-1', 'az-3') / MS : run.error;
  });
  expect(roundTrips).toEqual([10, 20, 40, 50, 100, 200]);
});

test.each([2, 6, 200, 1_000])('three tables share %i Regions and their threads', (count) => {
  const { cluster, workload } = edited(
    newScenario(''),
    { do: 'load', load: 'tables' },
    { do: 'regions', value: count },
    { do: 'threads', value: 16 },
  );
  const tableOfEach = ['t1', ...cluster.splitKeys.map((key) => key.split('_')[0])];
  const counts = Map.groupBy(tableOfEach, (table) => table)
    .values()
    .map(({ length }) => length)
    .toArray();
  expect([tableOfEach.length, counts.length]).toEqual([count, Math.min(3, count)]);
  expect(Math.max(...counts) - Math.min(...counts)).toBeLessThanOrEqual(1);
  expect(workload.map(({ threads }) => threads)).toEqual([6, 5, 5]);
});
