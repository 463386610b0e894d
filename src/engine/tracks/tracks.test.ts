// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { orThrow } from '../../model/arguments.ts';
import type { TimeRange } from '../../model/range.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { LagLines, Tracks } from '../../model/tracks.ts';
import { changedScenario } from '../outcome/testing.ts';
import { startRun } from '../run/start.ts';
import { engineAt, engineOf, storyOf } from '../testing.ts';
import { TrackRecorder } from './recorder.ts';
import { RegionSamples } from './region-samples.ts';

const S = 1_000_000;
const TOUR = changedScenario(
  storyOf('a-store-dies', { commands: [], untilUs: 14 * S }),
  [
    '2s splitRegion region=4 key=o',
    '3s mergeRegion region=5 target=6',
    '5s kill process=capture-b',
    '10s kill process=store-3',
  ],
  ['config.causalTs.generation=hlc'],
);

const highestOf = (lines: LagLines) => Math.max(...lines.flat().map(({ us }) => us));
const regionOf = ({ regions }: Tracks, id: number) =>
  must(
    regions.find(({ region }) => region === id),
    `Region ${id}`,
  );

describe('a run with a split, a merge, a dead capture and a dead store', () => {
  const engine = engineOf(TOUR);
  const records: TraceRecord[] = [];
  engine.observe({ onRecord: (record) => void records.push(record) });
  engine.advance(14 * S);
  const tracksOf = (range: TimeRange) =>
    engine.tracks({ ...range, columns: 1_000, lag: engine.worstLag(range.from, range.to, null) });
  const firstAt = (matches: (event: TraceRecord['event']) => boolean, after = 0) =>
    records.find(({ at, event }) => at >= after && matches(event))?.at;

  test('the Regions fork and join when the first store applies the change', () => {
    const tracks = tracksOf({ from: 0, to: 4 * S });
    expect(tracks.regions.map(({ region }) => region)).toEqual([1, 2, 3, 7, 4, 5, 6]);
    expect(regionOf(tracks, 7)).toMatchObject({
      splitFrom: 4,
      from: firstAt((event) => event.kind === 'region.updated' && event.region === 7),
      startWords: 'm',
      endWords: 'o',
    });
    expect(regionOf(tracks, 5)).toMatchObject({
      mergedInto: 6,
      to: firstAt(({ kind }) => kind === 'region.merge-committed'),
    });
  });

  test('a dead capture stalls every Region that it read a part of, although the stores keep publishing', () => {
    const tracks = tracksOf({ from: 5 * S, to: 9 * S });
    // Capture B had the spans [g, n) and [t, +∞). Capture A still reads parts of Regions 2, 7 and 6.
    const stalled = tracks.regions.filter(({ late, lines }) => late.length > 0 && highestOf(lines) > 2.5 * S);
    expect(stalled.map(({ region }) => region)).toEqual([2, 3, 7, 6]);
    expect(
      firstAt((event) => event.kind === 'cdc.resolved' && event.regions.includes(6), 6 * S),
    ).toBeLessThan(6.5 * S);
    expect(tracks.culprits?.tracks).toEqual(expect.arrayContaining(['capture:capture-b', 'region:6']));
    expect(tracks.culprits?.tracks).not.toContain('region:1');
    const states = tracks.servers.find(({ process }) => process === 'capture-b')?.states;
    expect(states?.map(({ health, capture, from }) => [health, capture?.hasLease, from])).toEqual([
      ['down', true, 5 * S],
      ['down', false, firstAt(({ kind }) => kind === 'etcd.lease-expired')],
    ]);
  });

  test('an election and the scan after it have the times of the trace', () => {
    const tracks = tracksOf({ from: 10 * S, to: 14 * S });
    const { leaders, events } = regionOf(tracks, 3);
    const ofRegion = (kind: string) => (event: TraceRecord['event']) =>
      event.kind === kind && 'region' in event && event.region === 3;
    const electedAt = firstAt(
      (event) => event.kind === 'raft.role-changed' && event.region === 3 && event.role === 'leader',
      10 * S,
    );
    expect(leaders[0]).toEqual({ store: 0, term: 0, from: 10 * S, to: electedAt });
    expect(events.findLast(({ event }) => event.kind === 'cdc.subscribed')?.scanEndsAt).toBe(
      firstAt(ofRegion('cdc.initialized'), 10 * S),
    );
    expect(tracks.lags[0]?.holds[0]).toMatchObject({ says: ['cause.down', 'store-3'], isFailure: true });
  });

  test('a Region’s lag drops when its resolved ts arrives, not at the next sample', () => {
    const [line = []] = regionOf(tracksOf({ from: 3.5 * S, to: 4.9 * S }), 1).lines;
    const drops = line.filter(
      ({ at, us }, i) => line[i + 1]?.at === at && us > (line[i + 1]?.us ?? 0) + 1_000,
    );
    expect(drops.length).toBeGreaterThan(1);
    for (const { at } of drops) {
      const sentAt = firstAt(
        (event) => event.kind === 'cdc.resolved' && event.regions.includes(1),
        at - 50_000,
      );
      expect(at - (sentAt ?? 0)).toBeGreaterThan(0);
      expect(at - (sentAt ?? 0)).toBeLessThan(3_000);
    }
  });

  test('the map has every applied write once, and shows where there was no leader', () => {
    const { columnUs, writes, regions, leaders } = must(
      engine.tracks({ from: 0, to: 14 * S, columns: 200, form: 'map' }).map,
      'a map',
    );
    const mapped = (writes.reduce((sum, rate) => sum + rate, 0) * columnUs) / S;
    const proposed = records.filter(
      ({ event }) => event.kind === 'raw.proposed' && event.cluster === 'upstream',
    );
    expect(Math.abs(mapped - proposed.length)).toBeLessThanOrEqual(3);
    expect(new Set(regions.filter((_, cell) => leaders[cell] === 0 && cell > regions.length / 2))).toEqual(
      new Set([3, 6]),
    );
  });
});

test('samples beyond their memory limit are merged, and keep every peak and every write', () => {
  const [small, whole] = [new TrackRecorder(new RegionSamples(12_000)), new TrackRecorder()];
  const run = orThrow(startRun(TOUR, true));
  run.observe(small);
  run.observe(whole);
  run.observe({ onSample: () => expect(small.samples.bytes).toBeLessThanOrEqual(12_000) });
  run.advance(14 * S, Infinity);
  const summaryOf = ({ samples }: TrackRecorder) => {
    const cells = samples
      .between({ from: 0, to: 14 * S })
      .flatMap((column) =>
        column.regions.map(({ id }, i) => ({ id, peakUs: column.peakUs(0, i), writes: column.writes(i) })),
      );
    const peakOf = (region: number) =>
      Math.max(...cells.flatMap(({ id, peakUs }) => (id === region ? peakUs : [])));
    return {
      peaks: [1, 2, 3, 6, 7].map(peakOf),
      writes: Math.round(cells.reduce((sum, { writes }) => sum + writes, 0)),
    };
  };
  expect(whole.samples.bytes).toBeGreaterThan(50_000);
  expect(summaryOf(small)).toEqual(summaryOf(whole));
});

test('a large cluster becomes a map, with tracks for the Regions that lost their leader and for a selected one', () => {
  const engine = engineAt(storyOf('large'), 3 * S);
  const { regions, regionCount, map } = engine.tracks({
    from: 0,
    to: 3 * S,
    columns: 500,
    pinned: ['region:1'],
  });
  expect([regionCount, map?.bands.length, regions.length]).toEqual([100, 100, 5]);
  // The script kills store 5.
  expect(regions.map(({ region, leaders }) => region === 1 || leaders[1]?.store === 5)).not.toContain(false);
  expect(regions[0]?.region).toBe(1);
});
