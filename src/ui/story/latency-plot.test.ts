import { describe, expect, test } from 'vitest';
import { rect } from '../base/geometry.ts';
import { yOfValue } from '../chart/plot.ts';
import {
  TEST_TIME_AXIS,
  testPaintContext,
  formatSamplesInMs,
  testJournalWindow,
  plotLayersOfKind,
  ONE_MS_IN_US,
  NO_EASING,
  textPositionsOf,
  testLagPoints,
  ONE_SECOND_IN_US,
  testSeries,
  testOutcomeWithWaitingWrite,
  testWriteRow,
} from '../chart/testing.ts';
import type { DeepPartial } from '../chart/testing.ts';
import type { PaintContext } from '../stage/render-state.ts';
import type { UiState } from '../state/store.ts';
import { say } from '../strings/index.ts';
import { medianAndSlowestLatency, latencyPlot } from './latency-plot.ts';

const words = say.story.chart;

/** Returns a test latency plot. With the default median of 3 ms, the scale ends at 6 ms, and the median is at y = 150. */
function plotOf({ state, ...rest }: DeepPartial<PaintContext> = {}) {
  return latencyPlot(
    testPaintContext({ state: { journal: testJournalWindow(), ...state }, ...rest }),
    TEST_TIME_AXIS,
    NO_EASING,
  );
}
const notesOf = (parts?: DeepPartial<PaintContext>) => textPositionsOf(plotOf(parts).notes);
const dotsOf = (parts: DeepPartial<PaintContext>, colour = 'accent') =>
  plotLayersOfKind(plotOf(parts), 'dots').flatMap((dots) =>
    dots.colour === colour ? formatSamplesInMs(dots.samples) : [],
  );
const labelsOf = (parts: DeepPartial<PaintContext>) => plotLayersOfKind(plotOf(parts), 'label');
const withMedian = (writeP50Ms: number | null, failedWrites = 0) => ({
  journal: testJournalWindow({ figures: { writeP50Ms, failedWrites } }),
});

const KILL = { at: 2 * ONE_SECOND_IN_US, do: 'kill', process: 'store-1' } as const;
function clicked(pair: DeepPartial<NonNullable<UiState['experiment']>['pair']> = {}) {
  return {
    episode: { from: 2 * ONE_SECOND_IN_US, isMine: true, commands: [KILL] },
    experiment: {
      without: testJournalWindow(),
      pair: { with: { waitedWrites: 0 }, testWrites: [], retries: [], twins: [], ...pair },
    },
  };
}

describe('the scale', () => {
  test('counts the slowest write in view, and a write that still waits by its age', () => {
    const slowest = testLagPoints([500, 900], [2_000, 7], [3_000, 5]);
    expect(
      medianAndSlowestLatency(testJournalWindow({ slowest }), ONE_SECOND_IN_US, 4 * ONE_SECOND_IN_US),
    ).toEqual({
      medianUs: 3 * ONE_MS_IN_US,
      slowestUs: 7 * ONE_MS_IN_US,
    });
    const writes = [testWriteRow(3_800, null)];
    expect(
      medianAndSlowestLatency(testJournalWindow({ slowest, writes }), ONE_SECOND_IN_US, 4 * ONE_SECOND_IN_US)
        .slowestUs,
    ).toBe(200 * ONE_MS_IN_US);
    expect(medianAndSlowestLatency(null, ONE_SECOND_IN_US, 4 * ONE_SECOND_IN_US)).toEqual({
      medianUs: null,
      slowestUs: 0,
    });
  });

  test('is based on the median, unless there is none or it is that of an outage', () => {
    const middleOf = (ms: number | null) =>
      0.5 / plotOf({ state: withMedian(ms) }).scale.heightOf(ONE_MS_IN_US);
    expect([1, 20, null, 900].map((ms) => Math.round(middleOf(ms)))).toEqual([1, 20, 3, 3]);
  });

  test('reaches the oldest write that waits, and is labelled in milliseconds', () => {
    const { scale, grid } = plotOf({ frame: { outcome: testOutcomeWithWaitingWrite(1_000) } });
    expect(scale.ticks(9).map((us) => grid?.label(us))).toEqual(['10 ms', '100 ms', '1 s']);
  });
});

describe('the figures', () => {
  test('have the median at its height right of the playhead, with a shorter name for where there is little room', () => {
    expect(notesOf({ now: 3.9 * ONE_SECOND_IN_US })).toMatchObject({
      '3.0 ms': [398, 150],
      [words.medianInView]: [398, 168],
    });
    expect(plotOf().notes?.at(-1)).toMatchObject({ shorter: [words.median] });
  });

  test('have the age of a waiting write at its height, and keep the median inside the plot', () => {
    const plot = plotOf({ frame: { outcome: testOutcomeWithWaitingWrite(1_000) } });
    expect(textPositionsOf(plot.notes)['1.0 s']?.[1]).toBeCloseTo(yOfValue(plot, ONE_SECOND_IN_US), 0);
    expect(textPositionsOf(plot.notes)['3.0 ms']).toEqual([408, 220.6]);
  });

  test('leave the median 42 px of room below a waiting write', () => {
    const notes = notesOf({ frame: { outcome: testOutcomeWithWaitingWrite(2) } });
    expect(notes).toMatchObject({ '2.0 ms': [408, 178.6], '3.0 ms': [408, 220.6] });
  });

  test('count failed writes at the top, and in a low plot drop the median unless figures have one line', () => {
    const state = withMedian(3, 7);
    expect(notesOf({ state })).toMatchObject({ 7: [408, 64], '3.0 ms': [408, 150] });
    const latency = rect(100, 50, 400, 60);
    expect(notesOf({ state, layout: { latency } })).not.toHaveProperty(['3.0 ms']);
    expect(notesOf({ state, layout: { latency, isCompact: true } })).toMatchObject({
      [`7 ${words.failed}`]: [408, 56],
      '3.0 ms': [408, 80],
    });
  });

  test('give way to a note if the journal is known to have no writes', () => {
    expect(notesOf({ state: withMedian(null) })[words.noWrites]).toEqual([248, 150]);
    const forgotten = { ...withMedian(null).journal, keptFrom: 5 * ONE_SECOND_IN_US };
    for (const journal of [testJournalWindow(), forgotten, null])
      expect(notesOf({ state: { journal } })).not.toHaveProperty([words.noWrites]);
  });
});

describe('the key', () => {
  const dashed = words.dashed(words.ghost(true, true));
  const wide = { latency: rect(100, 50, 900, 200) };

  test('stands above the right corner, and has a shorter text', () => {
    expect(plotOf({ layout: wide }).notes?.[0]).toMatchObject({
      words: words.latencyKey,
      shorter: [words.dots],
      x: 1_000,
      y: 36,
    });
  });

  test('explains the dashes while a click is compared and marked', () => {
    const compared = { state: clicked(), layout: wide };
    expect(notesOf(compared)).toHaveProperty([`${words.dots} · ${dashed}`]);
    const variant = {
      stage: 'done',
      sides: { b: { series: testSeries({ 'checkpoint-lag': [800] }) } },
    } as const;
    const withVariant = { state: { ...clicked(), variant } };
    for (const other of [{ isMarked: false }, { narrative: { compares: false } }, withVariant])
      expect(notesOf({ ...compared, ...other })).toHaveProperty([words.latencyKey]);
  });

  test('is only the plot’s name, inside it, below the plot of a design', () => {
    expect(notesOf({ layout: { chart: 'lag' } })[words.latency]).toEqual([108, 61]);
  });
});

describe('a click', () => {
  const twin = { at: 2_500 * ONE_MS_IN_US, withUs: 4 * ONE_MS_IN_US, withoutUs: 2 * ONE_MS_IN_US };
  const retry = { ...twin, at: 3 * ONE_SECOND_IN_US };

  test('has a dot for each write that it slowed, until it is no longer marked', () => {
    const state = clicked({ twins: [twin] });
    expect(dotsOf({ state })).toEqual(['2500:4']);
    expect(dotsOf({ state, isMarked: false })).toEqual([]);
  });

  test('has its first retry labelled, unless a write waited or a test write was slowed', () => {
    const retries = [retry, twin];
    expect(labelsOf({ state: clicked({ retries }) })).toMatchObject([
      { words: '4.0 ms', sample: { at: 3 * ONE_SECOND_IN_US }, offset: { x: 7, y: -7 } },
    ]);
    for (const graver of [{ with: { waitedWrites: 1 } }, { testWrites: [twin] }])
      expect(labelsOf({ state: clicked({ retries, ...graver }) })).toEqual([]);
  });

  test('keeps a label below the line of the title', () => {
    const state = clicked({ retries: [{ ...retry, withUs: 6 * ONE_MS_IN_US }] });
    expect(labelsOf({ state })[0]?.offset.y).toBe(25);
  });
});

describe('a test write', () => {
  const split = (atMs: number, key: string) =>
    [
      { at: (atMs - 2) * ONE_MS_IN_US, do: 'splitRegion', region: 1 },
      { at: atMs * ONE_MS_IN_US, do: 'put', key, value: 'test-of-region-1' },
    ] as const;
  const commands = [...split(2_000, 'old'), ...split(3_000, 'new')];
  const name = say.story.verbs.names.split;
  const older = (tookMs: number, costs: DeepPartial<UiState['journal'] & object>['costs'] = []) => ({
    commands,
    journal: testJournalWindow({
      writes: [testWriteRow(1_000, 3), testWriteRow(2_000, tookMs, 'old')],
      costs,
    }),
  });

  test('of an earlier action is named after it if it took over 1.5 times the median', () => {
    expect(labelsOf({ state: older(5) })).toMatchObject([
      { words: name, align: 'center', sample: { at: 2_005 * ONE_MS_IN_US, value: 5 * ONE_MS_IN_US } },
    ]);
    expect(labelsOf({ state: older(4) })).toEqual([]);
  });

  test('is not named if it overlaps an outage of writes', () => {
    const named = (of: 'writes' | 'view', fromMs: number, toMs: number) =>
      labelsOf({ state: older(5, [{ of, from: fromMs * ONE_MS_IN_US, to: toMs * ONE_MS_IN_US }]) }).length;
    expect([named('writes', 1_000, 2_001), named('writes', 2_004, 3_000)]).toEqual([0, 0]);
    expect([named('writes', 0, 1_999), named('writes', 2_006, 3_000), named('view', 0, 3_000)]).toEqual([
      1, 1, 1,
    ]);
  });

  test('of the present action has a large dot and its exact figure, above the earlier spikes', () => {
    const testWrites = [{ key: 'new', at: 3_004 * ONE_MS_IN_US, withUs: 4 * ONE_MS_IN_US }];
    const state = { ...older(5), ...clicked({ testWrites }) };
    const [reported] = labelsOf({ state });
    expect(reported).toMatchObject({ words: words.testWrite(name, 4 * ONE_MS_IN_US), align: 'right' });
    expect(reported?.sample.value).toBeCloseTo(1.15 * 5 * ONE_MS_IN_US);
    expect(dotsOf({ state })).toEqual(['3004:4', '2005:5']);
    expect(dotsOf({ state, now: 3_001 * ONE_MS_IN_US })).toEqual(['2005:5']);
  });
});

describe('a single write', () => {
  test('that is selected has a dot where it ended, or at its present age', () => {
    const selected = (ending: 'acked' | null, now: number) =>
      dotsOf(
        {
          state: { waterfall: { request: 1, at: 2 * ONE_SECOND_IN_US, to: 3 * ONE_SECOND_IN_US, ending } },
          now,
        },
        'ink',
      );
    expect(
      [4 * ONE_SECOND_IN_US, 2.5 * ONE_SECOND_IN_US, ONE_SECOND_IN_US].map((now) => selected('acked', now)),
    ).toEqual([['3000:1000'], ['2500:500'], []]);
    expect(selected(null, 4 * ONE_SECOND_IN_US)).toEqual(['4000:2000']);
    expect(dotsOf({ state: { waterfall: 'missing' } }, 'ink')).toEqual([]);
  });

  test('that the story follows has a dot once it is answered, and a label unless the chart is compact', () => {
    const followed = { write: { at: 2 * ONE_SECOND_IN_US }, answeredAt: 2_004 * ONE_MS_IN_US };
    const narrative = { followed };
    expect(dotsOf({ narrative })).toEqual(['2004:4']);
    expect(labelsOf({ narrative })).toMatchObject([{ words: words.thisWrite(4 * ONE_MS_IN_US) }]);
    expect(labelsOf({ narrative, layout: { isCompact: true } })).toEqual([]);
    for (const change of [
      { isTest: true },
      { answeredAt: null },
      { answeredAt: 5 * ONE_SECOND_IN_US },
    ] as const)
      expect(dotsOf({ narrative: { followed: { ...followed, ...change } } })).toEqual([]);
  });
});

test('writes that are no longer kept are a band from their median to their 99th percentile', () => {
  const series = testSeries({ 'write-p50': [2, 3, 3, 3], 'write-p99': [4, 5, 5, 5] });
  const bandsOf = (keptFrom: number) =>
    plotLayersOfKind(plotOf({ state: { series, journal: testJournalWindow({ keptFrom }) } }), 'area').map(
      ({ samples, base }) => [
        formatSamplesInMs(samples),
        typeof base === 'number' ? base : formatSamplesInMs(base),
      ],
    );
  expect(bandsOf(1.2 * ONE_SECOND_IN_US)).toEqual([['500:4 1500:5', '500:2 1500:3']]);
  expect(bandsOf(0)).toEqual([]);
});

test('RawKV CDC, and no other design, has its baseline’s median in grey on a wider clearing', () => {
  const baseline = { series: testSeries({ 'write-p50': [1, 2] }) };
  const plotUnder = (design: 'rawkv-cdc' | 'ticdc') =>
    plotOf({ state: { comparison: { design, own: { frame: { at: 0 } }, baseline } } });
  const [, ...lines] = plotLayersOfKind(plotUnder('rawkv-cdc'), 'line');
  expect(lines.map(({ colour, width, samples }) => [colour, width, formatSamplesInMs(samples)])).toEqual([
    ['panel', 5.5, '0:1 1000:2'],
    ['ink3', 2.5, '0:1 1000:2'],
  ]);
  expect(textPositionsOf(plotUnder('rawkv-cdc').notes)[say.designs.medianWithoutCdc]).toEqual([108, 238]);
  expect(plotLayersOfKind(plotUnder('ticdc'), 'line')).toHaveLength(1);
  expect(textPositionsOf(plotUnder('ticdc').notes)).not.toHaveProperty([say.designs.medianWithoutCdc]);
});

test('dots grow with the page, from a radius of 1.5 px', () => {
  expect([0.5, 2].map((unit) => plotLayersOfKind(plotOf({ unit }), 'dots')[0]?.radius)).toEqual([1.5, 4.2]);
});
