import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { medianOf } from '../../src/scenario/layouts/cells.ts';
import { publishedScenario, EXPERIMENT_FAULT_AT_US } from '../../src/scenario/published/documents.ts';
import {
  agreesWithReal,
  faultTimeForSeed,
  REAL_CLUSTER_MEASUREMENTS,
  MEASURED_IDS,
  MEASURED_SEEDS,
  scenarioOfMeasurement,
} from '../../src/scenario/published/measured.ts';
import { PUBLISHED_MEASUREMENTS, PUBLISHED_IDS, PUBLISHED_SEEDS } from '../../src/scenario/published/rows.ts';
import { partOf } from '../matrix.ts';
import { measure } from './figures.ts';

const FILE = new URL('../../src/scenario/published/simulated.json', import.meta.url);
const recorded = (): Record<string, number[]> => JSON.parse(readFileSync(FILE, 'utf8'));

function record(id: string, figures: number[]): void {
  const lines = Object.entries({ ...recorded(), [id]: figures }).map(
    ([row, all]) => `  "${row}": [${all.join(', ')}]`,
  );
  writeFileSync(FILE, `{\n${lines.join(',\n')}\n}\n`);
}

/** A row's recorded figures, after checking that its first seed still gives the same. With TEST_ALL, every seed. */
function checkedFigures(id: string, seeds: readonly number[], figureOf: (seed: number) => number): number[] {
  if (process.env['UPDATE_GOLDEN'] === '1') record(id, seeds.map(figureOf));
  const figures = recorded()[id] ?? [];
  expect(
    partOf(seeds, seeds.length).map(figureOf),
    'UPDATE_GOLDEN=1 records them; then run `npm run docs`',
  ).toEqual(partOf(figures, seeds.length));
  return figures;
}

test.each(PUBLISHED_IDS)('%s agrees with its source, unless the row says why not @full', (id) => {
  const row = PUBLISHED_MEASUREMENTS[id];
  const scenario = publishedScenario(id, row.title, row);
  const figures = checkedFigures(id, PUBLISHED_SEEDS, (seed) =>
    measure({ ...scenario, seed }, row.figure, EXPERIMENT_FAULT_AT_US),
  );
  const [min, max] = row.range;
  const judged = row.kind === 'measurement' ? [medianOf(figures) ?? NaN] : figures;
  const agrees = judged.every((figure) => figure >= min && figure <= max);
  expect(agrees, `${figures.join(', ')} against ${min} to ${max}`).toBe(row.differs === undefined);
});

test.each(MEASURED_IDS)('%s agrees with the real cluster, unless the row says why not @full', (id) => {
  const row = REAL_CLUSTER_MEASUREMENTS[id];
  const figures = checkedFigures(id, MEASURED_SEEDS, (seed) =>
    measure(scenarioOfMeasurement(id, seed), row.figure, faultTimeForSeed(seed)),
  );
  const agrees = agreesWithReal(row, figures);
  expect(agrees, `${figures.join(', ')} against ${row.real.join(', ')}`).toBe(row.differs === undefined);
  // A prediction that agreed only through an outlier may have been corrected too.
  const predicted = row.corrected === undefined ? row.predicted : [medianOf(row.predicted) ?? NaN];
  expect(row.corrected !== undefined, 'a row that agrees only since a correction says so').toBe(
    agrees && !agreesWithReal(row, predicted),
  );
});
