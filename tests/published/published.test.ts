import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { medianOf } from '../../src/scenario/layouts/cells.ts';
import { documentOf } from '../../src/scenario/published/documents.ts';
import { PUBLISHED, PUBLISHED_IDS, PUBLISHED_SEEDS } from '../../src/scenario/published/rows.ts';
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

test.each(PUBLISHED_IDS)('%s agrees with its source, unless the row says why not @full', (id) => {
  const row = PUBLISHED[id];
  const scenario = documentOf(id, row.title, row);
  const figureOf = (seed: number) => measure({ ...scenario, seed }, row.figure);
  if (process.env['UPDATE_GOLDEN'] === '1') record(id, PUBLISHED_SEEDS.map(figureOf));
  const figures = recorded()[id] ?? [];
  expect(
    partOf(PUBLISHED_SEEDS).map(figureOf),
    'UPDATE_GOLDEN=1 records them; then run `npm run docs`',
  ).toEqual(partOf(figures));
  const [min, max] = row.range;
  const judged = row.kind === 'measurement' ? [medianOf(figures) ?? NaN] : figures;
  const agrees = judged.every((figure) => figure >= min && figure <= max);
  expect(agrees, `${figures.join(', ')} against ${min} to ${max}`).toBe(row.differs === undefined);
});
