// @module-tag long

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import {
  pdCtlOutput,
  randomSyntheticCluster,
  pdCtlRegionOutput,
  pdCtlStoreOutput,
} from '../dump/synthetic-cluster.ts';
import { FIRST_PD_ROUND_US } from '../dump/document/config.ts';
import { scenarioOfImportedCluster } from '../dump/document/index.ts';
import type { ImportedCluster } from '../dump/cluster.ts';
import { examplePdCtlOutput } from '../dump/example.ts';
import { withoutFalse } from '../dump/questions/fact.ts';
import type { Outage } from '../dump/questions/fact.ts';
import { storeAndZoneLossFacts } from '../dump/questions/loss.ts';
import { mergeVerdicts } from '../dump/questions/merge-checker.ts';
import { addCount, sortedUnique, idsOf, sum } from '../dump/lists.ts';
import { clusterFromTexts } from '../dump/testing.ts';
import { engineOf } from '../engine/testing.ts';
import { MIB } from '../model/settings/setting.ts';
import { US_PER_S } from '../model/time.ts';
import { hasMajority } from '../dump/voting.ts';

/**
 * The findings about an imported cluster and its simulation share only the fitting of replicas to rules. These tests check that the two
 * agree.
 */

function troubled(seed: number): string {
  const sketch = randomSyntheticCluster(40, seed);
  const states = seed % 2 === 0 ? { 13: 'Down' } : { 16: 'Offline' };
  const stores = sketch.stores.map((store) => ({
    ...store,
    state: (states as Record<number, string>)[store.id] ?? 'Up',
  }));
  const regions = sketch.regions.map((region, i) => ({
    ...region,
    ...[
      { leader: 0 },
      { pending: region.voters.slice(2) },
      { voters: [11, 14], leader: 11 },
      { mib: 700 },
      { mib: 3 },
      { mib: 800 },
      { mib: 190 },
      { mib: 9 },
      { mib: 191 },
      { voters: [11, 16, 17], leader: 11 },
      { voters: [11, 14, 17], leader: 11, mib: 1 },
      { voters: [11, 16, 17], leader: 11 },
    ][i % 19],
  }));
  return (
    pdCtlStoreOutput({ stores, regions }) +
    pdCtlRegionOutput({ regions }) +
    pdCtlOutput('config show', { schedule: { 'enable-cross-table-merge': seed < 3 } })
  );
}

const CLUSTERS: [string, ImportedCluster][] = [
  ['the example', clusterFromTexts(examplePdCtlOutput())],
  ['a cluster with a store down', clusterFromTexts(troubled(2))],
];
const folder = process.env['OPERATOR_SAMPLES'];
if (folder !== undefined)
  for (const file of readdirSync(folder).filter((name) => /\.(txt|json)$/.test(name))) {
    const imported = clusterFromTexts(readFileSync(join(folder, file), 'utf8'));
    if (imported.whole.has('region')) CLUSTERS.push([file, imported]);
  }

const started = (imported: ImportedCluster, outage?: Outage) =>
  engineOf(must(scenarioOfImportedCluster(imported, { outage }).scenario, 'a scenario'), false);

test('the simulated PD gives each Region the reason of the facts', () => {
  const seen = new Set<string | null>();
  const healthy = randomSyntheticCluster(80, 7);
  // Clusters with problems are examined at once, because lagging replicas recover within moments. A healthy one is examined later, when PD
  // knows it from heartbeats alone.
  const moments = [
    ...CLUSTERS.map(([, imported]) => [imported, 1] as const),
    ...[1, 4].map((seed) => [clusterFromTexts(troubled(seed)), 1] as const),
    [clusterFromTexts(pdCtlStoreOutput(healthy), pdCtlRegionOutput(healthy)), FIRST_PD_ROUND_US] as const,
  ];
  for (const [imported, at] of moments) {
    const engine = started(imported);
    engine.advance(at);
    for (const { why, ofNeighbour, region } of mergeVerdicts(imported)) {
      const { facts } = must(engine.inspect(`region:${region.id}`), 'the Region');
      const said = JSON.stringify(facts.find(({ name }) => name === 'merge-checker')?.says ?? []);
      expect(said.match(/(?<=rest\.)[\w-]+/g) ?? [null], `Region ${region.id} at ${at}`).toEqual(
        ofNeighbour ? ['neighbour', why] : [why],
      );
      seen.add(why);
    }
  }
  expect(seen).toEqual(
    new Set([
      null,
      'no-leader',
      'too-large',
      'unhealthy',
      'replicas',
      'other-table',
      'offline-peer',
      'target-too-large',
      'split-again',
    ]),
  );
});

test.each(CLUSTERS)('in %s, each outage stops the Regions that the facts name', (_, imported) => {
  const outages = withoutFalse(storeAndZoneLossFacts(imported)).filter(({ outage }) => outage !== undefined);
  expect(outages).toHaveLength(4);
  for (const { outage, regions } of outages) {
    const engine = started(imported, outage);
    engine.advance(6 * US_PER_S);
    const unled = engine.frame().regions.filter(({ leader }) => leader === 0);
    const already = idsOf(imported.regions.filter((region) => !hasMajority(region, imported)));
    expect(sortedUnique(idsOf(unled))).toEqual(sortedUnique([...regions, ...already]));
    expect([engine.refusals, engine.report().ok]).toEqual([[], true]);
  }
});

test('replicas, leaders and sizes start as in the dump; then PD does what the facts expect', () => {
  const imported = clusterFromTexts(examplePdCtlOutput(), '{"store-id-ranges": {"2": []}}');
  const engine = engineOf(must(scenarioOfImportedCluster(imported).scenario, 'a scenario'));
  const rows = () =>
    engine
      .frame()
      .regions.map((row) => [sortedUnique(row.stores), row.leader, Math.floor(row.bytes / MIB)] as const);
  engine.advance(FIRST_PD_ROUND_US);
  expect(rows()).toEqual(
    imported.regions.map(({ voters, leader, mib }) => [sortedUnique(voters), leader, mib]),
  );
  engine.advance(8 * US_PER_S);
  const later = rows();
  expect(later.filter(([stores, leader]) => stores.includes(6) || leader === 2)).toEqual([]);
  expect(later.map(([, , mib]) => mib)).toEqual([30, 1, 1, 102, 96, 1, 96]);
  engine.seek(US_PER_S / 2);
  engine.seek(8 * US_PER_S);
  expect(rows()).toEqual(later);
});

test('load falls on the Regions as their flow does', () => {
  const imported = clusterFromTexts(examplePdCtlOutput());
  const engine = started(imported);
  const counts = new Map<string, number>();
  engine.observe({
    onRecord: ({ event }) => {
      if (event.kind === 'client.invoked')
        addCount(
          counts,
          `${event.op} ${engine.doc.cluster.splitKeys.filter((key) => key <= event.key).length}`,
          1,
        );
    },
  });
  engine.advance(6 * US_PER_S);
  const all = sum([...counts.values()], Number);
  for (const [i, { written, read }] of imported.regions.entries()) {
    expect((counts.get(`put ${i}`) ?? 0) / all).toBeCloseTo(written / 200e6, 1);
    expect((counts.get(`get ${i}`) ?? 0) / all).toBeCloseTo(read / 200e6, 1);
  }
});
