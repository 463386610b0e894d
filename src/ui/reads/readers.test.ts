import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ReadClientRow, ReadRow } from '../../model/read-rows.ts';
import { TS_ZERO } from '../../model/ts.ts';
import { overlaps } from '../base/geometry.ts';
import { upstreamRegions } from '../base/lookup.ts';
import { testFrame } from '../base/testing.ts';
import { keyAxisOf } from '../stage/key-axis.ts';
import { layoutStage } from '../stage/layout.ts';
import { layoutReadClients } from './layout-readers.ts';
import { readClientsAt } from './readers.ts';
import { readToDraw } from './read-path.ts';

const NOW = 30_000_000;

function read(agoUs: number, change: Partial<ReadRow> = {}): ReadRow {
  const until = NOW - agoUs;
  return {
    at: until - 1_000,
    stampedAt: until - 500,
    until,
    key: 't1_r0',
    region: 1,
    store: 1,
    refusedBy: 0,
    isOfPast: false,
    way: 'lease',
    bytes: 60,
    ageUs: 0,
    trouble: null,
    ...change,
  };
}

function readersOf(...changes: Partial<ReadClientRow>[]) {
  const readers = changes.map((change, i): ReadClientRow => ({
    id: `r${i}`,
    process: `reader-r${i}`,
    az: 'az-3',
    replicaRead: 'leader',
    stalenessUs: 0,
    bounded: false,
    firstKey: '',
    lastKey: '',
    gcSafePoint: TS_ZERO,
    startsAt: null,
    silentSince: null,
    open: null,
    ended: [],
    ...change,
  }));
  return readClientsAt({ ...testFrame(), reads: { readers, replicas: [], roundUs: 500_000 } }, null, NOW);
}

const OPEN = read(0, { at: NOW - 900_000, until: null, way: null });
const GIVEN_UP = { trouble: ['failure.no-timestamp'], way: null } as const;

test.each<[string, Partial<ReadClientRow>]>([
  ['silent', { ended: [read(950_000)], open: OPEN, silentSince: OPEN.at }],
  ['silent', { ended: [read(1_000, { ...GIVEN_UP, at: 1 })], silentSince: 1 }],
  ['failing', { ended: [read(90_000), read(1_000, GIVEN_UP)], silentSince: NOW - 2_000 }],
  ['idle', { ended: [read(5_000_000)] }],
  ['idle', {}],
  ['early', { startsAt: NOW + 1, ended: [read(1_000)] }],
])('a reader that is %s has no latency to show', (state, row) => {
  expect(readersOf(row)).toMatchObject([{ state, typical: null }]);
});

test('the read that is drawn is one that waits, else one that went wrong, else the newest nearby', () => {
  const [near, refused, far] = [
    read(9_000),
    read(5_000, { refusedBy: 3, region: 3 }),
    read(0, { region: 2 }),
  ];
  const drawn = (row: Partial<ReadClientRow>) =>
    readersOf(row).map((each) => readToDraw(each, [1], NOW, 50_000));
  expect(drawn({ ended: [near, far] })).toEqual([near]);
  expect(drawn({ ended: [near, refused, far] })).toEqual([refused]);
  expect(drawn({ ended: [near, refused], open: OPEN })).toEqual([OPEN]);
  expect(drawn({ ended: [read(5_000_000)] })).toEqual([undefined]);
});

test('pills lie in their zones, below the stores and apart, at any size', async () => {
  const frame = testFrame();
  const zones = [...frame.azs, { id: 'edge', name: 'edge' }];
  const places = fc.array(fc.constantFrom(...zones.map(({ id }) => id)), { minLength: 1, maxLength: 6 });
  const sizes = [fc.integer({ min: 340, max: 2_400 }), fc.integer({ min: 100, max: 1_200 })] as const;
  await fc.assert(
    fc.property(...sizes, places, fc.boolean(), (w, h, readerZones, hasChangefeed) => {
      const unit = w <= 700 ? 0.8 : Math.max(0.66, Math.min(w / 1_376, h / 640));
      const parts = {
        hasChangefeed,
        captures: 2,
        hasPd: false,
        hasSubject: false,
        switchLabels: ['Reads', 'Writes'],
      };
      const layout = layoutStage({ zones, stores: frame.stores }, { w, h }, w <= 700, unit, {
        ...parts,
        readerZones,
        showsReads: true,
        openZone: null,
        only: null,
      });
      const axis = keyAxisOf(
        upstreamRegions(frame.regions),
        { firstKeys: [], splitKeys: [] },
        layout.header,
        0,
      );
      const placed = layoutReadClients(readersOf(...readerZones.map((az) => ({ az }))), { layout, axis });
      expect(placed).toHaveLength(readerZones.length);
      for (const [i, { pill, zone, reader }] of placed.entries()) {
        const line = layout.bands.find((band) => band.zone.id === reader.az)?.lines.at(-1);
        expect(pill.y).toBeGreaterThan(line === undefined ? zone.y : line.cellY + line.cellH + 10);
        expect(pill.y + pill.h).toBeLessThan(zone.y + zone.h);
        expect(placed.slice(0, i).filter((other) => overlaps(other.pill, pill))).toEqual([]);
      }
      const { tide } = layout;
      expect(tide?.h).toBeGreaterThanOrEqual(90);
      expect((tide?.y ?? 0) + (tide?.h ?? 0)).toBeLessThanOrEqual(layout.height + 1);
    }),
    { seed: 55, numRuns: 200 },
  );
});
