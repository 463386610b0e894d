// @module-tag long

import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { medianOf } from '../../src/scenario/layouts/cells.ts';
import { publishedScenario, EXPERIMENT_FAULT_AT_US } from '../../src/scenario/published/documents.ts';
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
