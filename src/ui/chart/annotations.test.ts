import { expect, test } from 'vitest';
import { playheadValueShapes, eventMarkLayers, selectedRangeLayers } from './annotations.ts';
import {
  TEST_TIME_AXIS,
  testPaintContext,
  plotLayersOfKind,
  ONE_SECOND_IN_US,
  UPPER_PLOT_BOX,
} from './testing.ts';
import type { DeepPartial } from './testing.ts';
import type { UiState } from '../state/store.ts';

const marksOf = (state: DeepPartial<UiState>) =>
  plotLayersOfKind({ layers: eventMarkLayers(testPaintContext({ state }), TEST_TIME_AXIS) }, 'mark').map(
    ({ at, colour }) => [at / ONE_SECOND_IN_US, colour],
  );

test('each command in view that has happened has a mark, and those of the episode stand out', () => {
  const commands = [0.5, 2, 3, 4.5].map((at) => ({ at: at * ONE_SECOND_IN_US, do: 'kill' as const }));
  const marks = commands.map(({ at }, command) => ({ at, command }));
  expect(marksOf({ commands, marks, episode: { spec: { commands: [2] } } })).toEqual([
    [2, 'ink3'],
    [3, 'accent'],
  ]);
});

test('continuing a run has no mark', () => {
  expect(
    marksOf({ commands: [{ do: 'continueRun' }], marks: [{ at: 2 * ONE_SECOND_IN_US, command: 0 }] }),
  ).toEqual([]);
});

test('each violation in view that has happened has a red mark', () => {
  expect(
    marksOf({ marks: [0.5, 2, 4.5].map((at) => ({ at: at * ONE_SECOND_IN_US, kind: 'violation' })) }),
  ).toEqual([[2, 'bad']]);
});

test('a range is a band between two marks, and one that is being dragged replaces the selected one', () => {
  const state = { range: { from: 1, to: 2 }, draggedRange: { from: 3, to: 4 } };
  expect(selectedRangeLayers(testPaintContext({ state }))).toMatchObject([
    { is: 'band', from: 3, to: 4 },
    { at: 3 },
    { at: 4 },
  ]);
  expect(selectedRangeLayers(testPaintContext())).toEqual([]);
});

test('a figure stands right of the playhead above its meaning, and left of it near the edge', () => {
  const notesAt = (now: number, colour: string, isCompact = false) =>
    playheadValueShapes(
      testPaintContext({ now, layout: { isCompact } }),
      TEST_TIME_AXIS,
      { box: UPPER_PLOT_BOX },
      [{ y: 100, words: '12', captions: ['failed'], colour }],
    );
  // The number is 23 px wide.
  expect(notesAt(4.68 * ONE_SECOND_IN_US, 'ink')).toMatchObject([
    { words: '12', x: 476, y: 100, align: 'left', colour: 'ink' },
    { words: 'failed', x: 476, y: 118, colour: 'ink2' },
  ]);
  expect(notesAt(4.7 * ONE_SECOND_IN_US, 'accent')).toMatchObject([
    { x: 462, align: 'right' },
    { colour: 'accent' },
  ]);
  expect(notesAt(4 * ONE_SECOND_IN_US, 'ink', true)).toHaveLength(1);
});
