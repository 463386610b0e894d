// @module-tag long

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { simulateLayoutJob } from '../../src/engine/index.ts';
import { LAYOUT_WORKLOADS } from '../../src/model/layouts.ts';
import type { LayoutWorkload } from '../../src/model/layouts.ts';
import type { FinishedLayoutRuns } from '../../src/scenario/layouts/cells.ts';
import { possibleFailuresOf } from '../../src/scenario/layouts/failures.ts';
import { PRESET_IDS, presetLayout, DEFAULT_PRESETS } from '../../src/scenario/layouts/presets.ts';
import type { PresetId } from '../../src/scenario/layouts/presets.ts';
import { LAYOUT_SEEDS, layoutRunIds } from '../../src/scenario/layouts/runs.ts';
import type { LayoutColumn } from '../../src/ui/layouts/columns.ts';
import { finishedFailureCells, comparisonSentence } from '../../src/ui/layouts/sentence.ts';
import { failureCellText, stoppedRegionsText } from '../../src/ui/layouts/text.ts';
import { stripMarkup } from '../../src/ui/narration/markup.ts';
import { TEST_ALL } from '../matrix.ts';

function columnOf(preset: PresetId, load: LayoutWorkload = 'txn'): LayoutColumn {
  const text = readFileSync(
    new URL(`../../src/ui/layouts/recorded/${preset}.${load}.json`, import.meta.url),
    'utf8',
  );
  return {
    preset,
    layout: presetLayout(preset),
    load,
    dropped: [],
    known: JSON.parse(text) as FinishedLayoutRuns,
    problem: null,
  };
}

/** All runs take a quarter of an hour. A change to the engine moves nearly all of them, so only some of one seed's are played again. */
const EVERY = TEST_ALL ? 5 : 15;

describe.each(PRESET_IDS)('the recorded runs of %s; `npm run layouts:record` writes them anew', (preset) => {
  test.each(LAYOUT_WORKLOADS)('are complete and true: %s @full', (load) => {
    const { layout, known } = columnOf(preset, load);
    const runs = layoutRunIds(layout);
    expect(Object.entries(known).map(([id, all]) => [id, all?.length])).toEqual(
      runs.map((id) => [id, LAYOUT_SEEDS.length]),
    );
    const turn = 2 * PRESET_IDS.indexOf(preset) + LAYOUT_WORKLOADS.indexOf(load);
    for (const [i, run] of runs.entries()) {
      if ((i + turn) % EVERY !== 0) continue;
      const nth = i % LAYOUT_SEEDS.length;
      const answer = simulateLayoutJob({ layout, load, seed: LAYOUT_SEEDS[nth] ?? 0, run });
      expect(answer.ok && answer.value.run, run).toEqual(known[run]?.[nth]);
    }
  });
});

describe('the page', () => {
  const said = (...columns: LayoutColumn[]) => stripMarkup(comparisonSentence(columns));

  test('names the largest failure that tells layouts apart, and its price', () => {
    expect(said(...DEFAULT_PRESETS.map((id) => columnOf(id)))).toMatch(
      /^Only Three cities, 2-2-1 survives a city outage without intervention\. Writes take 3[3-5]\sms instead of \d(\.\d)?\sms\.$/,
    );
    expect(said(columnOf('three-zones'), columnOf('standby'))).toMatch(
      /^They need manual intervention for the same failures/,
    );
  });

  test('quotes a layout’s title as it was typed', () => {
    const { layout, ...column } = columnOf('three-zones');
    const title = '**Mine** [[a|b]]';
    expect(said({ ...column, preset: null, layout: { ...layout, title } })).toContain(title);
  });

  test('claims nothing of a layout that has not been run, cannot be, or answers no write', () => {
    const own = columnOf('three-cities');
    const mute = {
      is: 'rest',
      violated: [],
      writeMs: null,
      crossZoneBytesPerWrite: null,
      crossCityBytesPerWrite: null,
    } as const;
    expect(said(columnOf('three-zones'), { ...own, known: {} })).toMatch(/^Running Three cities/);
    expect(said({ ...own, problem: 'why' })).toBe('None of these topologies can be run.');
    expect(said({ ...own, known: { ...own.known, 'rest:a1': [mute] } })).toMatch(/cannot complete writes/);
  });

  test('does not call writes as fast as before where a few Regions are slow, or the application has moved', () => {
    const noteOf = (preset: PresetId, id: string) =>
      finishedFailureCells(columnOf(preset)).flatMap((cell) =>
        cell.failure.id === id ? failureCellText(cell).note : [],
      );
    expect(noteOf('three-zones', 'slow:a1/a2')).toEqual(['some Regions take']);
    expect(noteOf('three-cities', 'city:a')).toEqual([expect.stringMatching(/^then for .*, up to$/)]);
  });

  test.each([
    ['store:a1', '2 of 6 Regions', 'plain'],
    ['pd-leader', 'all Regions', 'plain'],
    ['cut:a1/a2', '2 of 6 Regions', 'plain'],
    ['city:a', 'all Regions', 'bad'],
    ['cut:a2/a3', '', 'good'],
  ])('says how much of three zones stops with %s', (id, share, tone) => {
    const cells = finishedFailureCells(columnOf('three-zones')).filter(({ failure }) => failure.id === id);
    expect(cells.map((cell) => [stoppedRegionsText(cell), failureCellText(cell).tone])).toEqual([
      [share, tone],
    ]);
  });

  test('never gives a stop without an end as a number', () => {
    const cells = PRESET_IDS.flatMap((id) =>
      LAYOUT_WORKLOADS.flatMap((load) => finishedFailureCells(columnOf(id, load))),
    );
    const stopped = cells.filter(({ remedy }) => remedy !== null);
    expect(cells).toHaveLength(2 * PRESET_IDS.map(presetLayout).flatMap(possibleFailuresOf).length);
    expect(stopped.length).toBeGreaterThan(10);
    expect(
      stopped.map(failureCellText).filter(({ head, tone }) => /\d/.test(head) || tone === 'good'),
    ).toEqual([]);
    expect(stopped.filter(({ remedy }) => remedy === 'investigate')).toEqual([]);
  });
});
