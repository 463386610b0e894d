import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { asRegionId, asStoreId } from '../model/ids.ts';
import type { Hold, RegionTrack, ServerTrack, Tracks } from '../model/tracks.ts';
import { ENGLISH_TRACK_WORDS as words } from './testing.ts';
import { layoutTracks } from './layout.ts';
import { briefly } from './format.ts';
import { eventsAmong, readAt } from './readings.ts';
import { LIGHT_TRACK_COLORS } from './shapes.ts';
import type { TextShape } from './shapes.ts';
import { tracksToSvg } from './svg.ts';

const S = 1_000_000;
const WHOLE = { from: 0, to: 10 * S };

function region(id: number, changes: Partial<RegionTrack> = {}): RegionTrack {
  const leaders = [{ ...WHOLE, store: 1, term: 6 }] as const;
  const keys = { startWords: 'a', endWords: 'b', splitFrom: null, mergedInto: null };
  return {
    id: `region:${id}`,
    region: asRegionId(id),
    ...WHOLE,
    ...keys,
    leaders,
    lines: [],
    late: [],
    events: [],
    ...changes,
  };
}

function store(id: number, health: 'up' | 'down' = 'up'): ServerTrack {
  const identity = { id: `store:${id}`, process: `store-${id}`, store: asStoreId(id), az: 'az-1' };
  const history = { states: [{ ...WHOLE, health, faults: [] }], clock: [], jumps: [] };
  return { ...identity, kind: 'store', cluster: 'upstream', ...history };
}

const TRACKS: Tracks = {
  ...WHOLE,
  form: 'tracks',
  until: WHOLE.to,
  zones: [{ id: 'az-1', name: 'AZ 1' }],
  marks: [],
  faults: [],
  writes: { quick: [], slow: [], failedAt: [] },
  lags: [],
  changefeed: 'cf-1',
  regions: [
    region(1, { startWords: '<i>&\u0000' }),
    region(2),
    region(3, {
      leaders: [
        { from: 0, to: 4 * S, store: 2, term: 6 },
        { from: 4 * S, to: 5_250_001, store: 0, term: 0 },
        { from: 5_250_001, to: 10 * S, store: 1, term: 7 },
      ],
      lines: [
        [
          { at: 4 * S, us: 0 },
          { at: 6 * S, us: 2 * S },
        ],
      ],
      late: [{ from: 5 * S, to: 6 * S }],
    }),
  ],
  regionCount: 3,
  map: null,
  servers: [store(1), store(2, 'down')],
  culprits: null,
};

test('a point reads as the band or the lag that is drawn there', () => {
  const layout = layoutTracks(TRACKS, { width: 1_000, words });
  const { y = NaN, h = NaN } = layout.rows.find(({ id }) => id === 'region:3') ?? {};
  const x = layout.xOfTime(4.5 * S);
  expect(readAt(layout, layout.body, x, y + h - 5)?.reading).toEqual({
    title: 'No leader',
    details: ['4.000000 s to 5.250001 s (1.25 s)'],
    at: 4 * S,
    track: 'region:3',
  });
  expect(readAt(layout, layout.body, x, y + 4)?.reading.title).toBe('Resolved-ts lag: 500 ms');
});

test('a narrower range has only its own events', () => {
  const layout = layoutTracks(TRACKS, { width: 1_000, range: { from: 7 * S, to: 8 * S }, words });
  const readings = eventsAmong(layout.body.spots).map((spot) => spot.read(spot.at, spot.y));
  expect(readings.filter((each) => each?.track === 'region:3').map((each) => each?.title)).toEqual([
    'Leader on store 1, term 7',
  ]);
});

test('without room for all tracks, the quiet ones are left out before the troubled and the highlighted', () => {
  const layout = layoutTracks(TRACKS, {
    width: 800,
    height: 220,
    overflow: 'omit',
    highlighted: ['region:2'],
    words,
  });
  expect(layout.rows.map(({ id }) => id)).toEqual(['writes', 'region:2', 'region:3', 'store:2']);
  expect(layout.height).toBeLessThanOrEqual(220);
  expect(tracksToSvg(layout, { title: '' })).toContain('>2 of 3 Regions<');
});

test('the healthy stores of a large cluster share a track, unless they are highlighted', () => {
  const servers = Array.from({ length: 9 }, (_, i) => store(i + 1, i === 4 ? 'down' : 'up'));
  const { rows } = layoutTracks({ ...TRACKS, servers }, { width: 800, highlighted: ['store:8'], words });
  expect(rows.slice(-3).map(({ name }) => name)).toEqual([
    'Store 5 AZ 1',
    'Store 8 AZ 1',
    '7 other stores AZ 1',
  ]);
});

test('long after its origin, the axis counts in minutes and seconds', () => {
  const layout = layoutTracks(TRACKS, { words, width: 860, origin: -1_796 * S });
  expect(tracksToSvg(layout, { title: '' })).toMatch(/>T\+29 min 58 s<.*>T\+30 min<.*>T\+30 min 2 s</s);
});

/** Returns the texts that a drawing has, after some changes to the tracks. */
function textsWith(changes: Partial<Tracks>): TextShape[] {
  const { head, body, foot } = layoutTracks({ ...TRACKS, ...changes }, { width: 1_200, words });
  return [head, body, foot].flatMap(({ shapes }) => shapes.filter((shape) => shape.is === 'text'));
}

const wordsWith = (changes: Partial<Tracks>) => textsWith(changes).map(({ text }) => text);

function heldBy(changes: Partial<Hold>): Partial<Tracks> {
  const down: Hold = {
    from: S,
    to: 2 * S,
    says: ['cause.down', 'store-3'],
    blocked: null,
    regions: [],
    isFailure: true,
  };
  const lag = { id: 'changefeed:cf-1', name: 'cf-1', lines: [], spikes: [], epochs: [] };
  return { lags: [{ ...lag, of: 'changefeed', holds: [{ ...down, ...changes }] }] };
}

test.each<[Partial<Hold>, string]>([
  [{ regions: [3, 6] }, 'store 3 is down, blocking Regions 3 and 6'],
  [{ regions: [1, 2, 3, 4, 5] }, 'store 3 is down, blocking Regions 1, 2, 3 and 2 more'],
  [
    { blocked: ['via.lock', 'x', 4, 1, 0], regions: [1, 4] },
    'store 3 is down, so store 1 keeps the lock on “x” (Region 4), blocking Regions 1 and 4',
  ],
  [
    { says: ['cause.down', 'capture-b'], blocked: ['via.span', '[g, n)', 'capture-b'] },
    'capture B is down, blocking its spans',
  ],
])('a cause says all that it blocked: %j', (hold, text) => {
  expect(wordsWith(heldBy(hold))).toContain(text);
});

test('the label of a recovery step ends with its bar', () => {
  const changes = heldBy({ isFailure: false, regions: [3, 6], to: 1.6 * S });
  const { x = NaN, w = NaN } = textsWith(changes).find(({ text }) => text.startsWith('store 3 ')) ?? {};
  expect(x + w).toBeLessThanOrEqual(layoutTracks(TRACKS, { width: 1_200, words }).xOfTime(1.6 * S));
});

test('simultaneous actions are all named, and one without room on its right is named on its left', () => {
  const actions = [
    [1, 'kill pd-2'],
    [1, 'kill pd-3'],
    [6, 'first'],
    [6.1, 'second action'],
    [6.2, 'third action'],
    [6.3, 'fourth action'],
  ] as const;
  const marks = actions.map(([at, says]) => ({ at: at * S, kind: 'command' as const, says, command: null }));
  expect(wordsWith({ marks })).toEqual(
    expect.arrayContaining([
      'kill pd-2; kill pd-3',
      'first',
      'second action',
      'third action',
      'fourth action',
    ]),
  );
});

test('a moved boundary, a clock jump and a color with two meanings explain themselves', () => {
  const regions = [...TRACKS.regions, region(4, { before: { startWords: '0', endWords: 'b' } })];
  const servers = [
    { ...store(1), jumps: [{ at: S, clock: 'hybrid' as const, byUs: 3 * S }] },
    store(2, 'down'),
  ];
  expect(wordsWith({ regions, servers })).toEqual(
    expect.arrayContaining(['[0→a, b)', 'store 1’s HLC jumps +3 s', 'no leader / down']),
  );
});

test('a leader is marked while its store is paused', () => {
  const states = [{ from: S, to: 2 * S, health: 'paused' as const, faults: [] }];
  const { body } = layoutTracks({ ...TRACKS, servers: [{ ...store(2), states }] }, { width: 1_000, words });
  const readings = eventsAmong(body.spots).map((spot) => spot.read(spot.at, spot.y));
  expect(readings.filter((each) => each?.title === 'Store 2 is still the leader: paused')).toMatchObject([
    { track: 'region:3', at: S },
  ]);
});

test('keys and titles stay text in the SVG', () => {
  const svg = tracksToSvg(layoutTracks(TRACKS, { width: 1_000, words }), { title: '</title>' });
  expect(svg).toContain('<title>&lt;/title></title>');
  expect(svg).toContain('[&lt;i>&amp;\\u0000, b)');
});

test('durations have two or three digits', () => {
  const texts = [800, 2_460, 240_400, 999_600, 3_440_000, 45_600_000, 750 * S].map(briefly);
  expect(texts).toEqual(['800 µs', '2.5 ms', '240 ms', '1 s', '3.4 s', '45.6 s', '12.5 min']);
});

test('the colors outside the page are those of its light theme', () => {
  const css = readFileSync(new URL('../ui/theme/tokens.css', import.meta.url), 'utf8');
  for (const [name, color] of Object.entries(LIGHT_TRACK_COLORS)) {
    const token = name.replace(/[A-Z\d]/, (char) => `-${char.toLowerCase()}`);
    expect(new RegExp(`--${token}: (.*);`).exec(css)?.[1], name).toBe(color);
  }
});
