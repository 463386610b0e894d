import { withoutSecretsInText } from '../../model/secrets.ts';
import type { TimeAxisMark } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import type { Tracks } from '../../model/tracks.ts';
import type { TrackWords } from '../../tracks/labels.ts';
import { layoutTracks } from '../../tracks/layout.ts';
import { LIGHT_TRACK_COLORS, type Color, type TrackColors } from '../../tracks/shapes.ts';
import { tracksToSvg } from '../../tracks/svg.ts';
import type { Block } from './blocks.ts';
import type { Phrases } from './phrases.ts';

/** The sizes of a picture on a desktop and on a phone. Scaled down, the wide one would be unreadable. */
const SIZES = { wide: { width: 860, height: 560 }, narrow: { width: 358, height: 560 } };

/** The colors of the page's dark theme. */
export const DARK_TRACK_COLORS: TrackColors = {
  panel: '#111d2c',
  ink: '#e8eef6',
  ink2: '#adbbcb',
  ink3: '#8797ab',
  onInk: '#0b1420',
  line: '#26374c',
  hairline: '#1b2a3b',
  deep: '#9bd4f7',
  accent: '#ea74c2',
  s1: '#5ab8ec',
  s2: '#b79cf0',
  s3: '#e5b04f',
  s4: '#5cc39a',
  s5: '#f4835a',
  s6: '#9df0f0',
  warn: '#e5b04f',
  bad: '#ff5d4d',
  ok: '#5cc39a',
};

/** The light colors, unless the report's style sheet sets the variables for a dark page. */
const COLORS = Object.fromEntries(
  Object.entries(LIGHT_TRACK_COLORS).map(([name, color]) => [name, `var(--${name}, ${color})`]),
) as Record<Color, string>;

/** Returns the Timeline's pictures in order, with a note wherever a skipped wait lies between two. */
export function pictureBlocksOf(say: Phrases): Block[] {
  const { pictures, skips } = say.source.postmortem;
  const words = say.words.timeline;
  return pictures.flatMap((tracks, i): Block[] => {
    const skipped = skips.filter(({ from, to }) => {
      const middle = (from + to) / 2;
      return middle > tracks.from && middle <= (pictures[i + 1]?.from ?? Infinity);
    });
    const caption = say.sentences([
      words.picture(say.time(tracks.from), say.time(tracks.to)),
      ...skipped.map(({ from, to }) => words.pictureSkip(say.duration(to - from), say.time(from))),
    ]);
    const draw = (size: keyof typeof SIZES) => () => svgOf(tracks, SIZES[size], caption, say);
    return [{ is: 'picture', caption, wide: draw('wide'), narrow: draw('narrow') }];
  });
}

function svgOf(
  picture: Tracks,
  size: { width: number; height: number },
  title: string,
  say: Phrases,
): string {
  const { language, postmortem } = say.source;
  // Every clock is slightly off, which matters only with a clock fault or a violation.
  const showsClocks =
    postmortem.data.violations.length > 0 ||
    picture.faults.some(({ says }) => says[0] === 'fault.clock-skewed');
  const tracks: Tracks = {
    ...picture,
    marks: [...picture.marks, ...ownMarksOf(picture, say)].sort((a, b) => a.at - b.at),
    servers: showsClocks
      ? picture.servers
      : picture.servers.map((each) => ({ ...each, clock: [], jumps: [] })),
  };
  const textOf: TrackWords['say'] = (statement) => {
    if (typeof statement === 'string') return statement;
    return statement[0] === 'mark.healed' ? say.repair(statement[1]) : say.tell(statement);
  };
  const words: TrackWords = {
    labels: { ...language.trackLabels, ...(!showsClocks && { storesNote: '', clock: '' }) },
    say: (statement) => withoutSecretsInText(textOf(statement)),
    event: (event) => withoutSecretsInText(say.tellEvent(event)),
    zone: ({ id }) => say.names.bareZone(id),
  };
  const options = { words, origin: postmortem.origin, footnote: say.words.notice.label, width: size.width };
  const natural = layoutTracks(tracks, options);
  const layout =
    natural.height <= size.height ? natural : layoutTracks(tracks, { ...options, ...size, overflow: 'omit' });
  return tracksToSvg(layout, { title, colors: COLORS });
}

/** Returns the marks that the page's Timeline lacks: the edges of skips, PD's verdict on a store, and the end of PD's repair. */
function ownMarksOf({ marks }: Tracks, say: Phrases): TimeAxisMark[] {
  const { timeline, until } = say.source.postmortem;
  const words = say.words.timeline;
  const mark = (at: SimTime, kind: TimeAxisMark['kind'], says: string) => ({ at, kind, says, command: null });
  return timeline.flatMap((entry) => {
    const { at } = entry;
    if (entry.is === 'skip')
      return [
        mark(at, 'command', words.skipStarts),
        ...(entry.until < until ? [mark(entry.until, 'command', words.skipEnds)] : []),
      ];
    if (entry.is === 'store-state' && entry.state === 'Down')
      return mark(at, 'fault', words.declaredDown(say.stores(entry.stores)));
    const isRebuilt = entry.is === 'shortage-ended' && marks.every((each) => each.at !== at);
    return isRebuilt ? mark(at, 'heal', words.replicated) : [];
  });
}
