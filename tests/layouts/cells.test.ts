// @module-tag long

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { layoutFailureResultOf, type FinishedLayoutRuns } from '../../src/scenario/layouts/cells.ts';
import { possibleFailuresOf } from '../../src/scenario/layouts/failures.ts';
import { presetLayout, type PresetId } from '../../src/scenario/layouts/presets.ts';
import { failureCellText } from '../../src/ui/layouts/text.ts';

const FOLDER = new URL('../../src/ui/layouts/recorded/', import.meta.url);

function cellsOf(file: string) {
  const known = JSON.parse(readFileSync(new URL(file, FOLDER), 'utf8')) as FinishedLayoutRuns;
  return possibleFailuresOf(presetLayout(file.split('.')[0] as PresetId)).flatMap(
    (failure) => layoutFailureResultOf(failure, known) ?? [],
  );
}

test.each([
  ['three-cities.txn.json', 'zone:a1', /^then for 3\d–3\d\ss, up to 14\d(–14\d)?\sms$/],
  ['two-cities-2-2-1.txn.json', 'slow:a1/a2', /^a write takes .*35\sms, in some Regions .*336\sms$/],
])('in %s, the cell of %s names its slow writes', (file, id, words) => {
  const texts = cellsOf(file)
    .filter(({ failure }) => failure.id === id)
    .map(failureCellText);
  expect(texts.map(({ note, cost }) => `${note} ${cost}`)).toEqual([expect.stringMatching(words)]);
});

test.each(readdirSync(FOLDER))('in %s, no chart stays at twice the latency that its cell names', (file) => {
  for (const cell of cellsOf(file).filter(({ remedy }) => remedy === null)) {
    const named = failureCellText(cell).cost.match(/[\d.]+/g) ?? [];
    for (const { curve, gaps, slowestMsBefore } of cell.runs) {
      const highest = Math.max(slowestMsBefore ?? 0, ...named.map(Number));
      const isOutage = (second: number) =>
        gaps.some(([from, until]) => from <= 1_000 * second && 1_000 * second <= (until ?? Infinity));
      const above = curve
        .map((ms, second) => (!isOutage(second) && (ms ?? 0) > 2 * highest ? '#' : '.'))
        .join('');
      expect(`${cell.failure.id} ${above}`).not.toContain('#####');
    }
  }
});
