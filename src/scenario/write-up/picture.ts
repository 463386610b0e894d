import { withoutSecretsInText } from '../../model/secrets.ts';
import type { TimeAxisMark } from '../../model/series.ts';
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

function svgOf(tracks: Tracks, size: { width: number; height: number }, title: string, say: Phrases): string {
  const { language, postmortem } = say.source;
  const words: TrackWords = {
    labels: language.trackLabels,
    say: (statement) => withoutSecretsInText(typeof statement === 'string' ? statement : say.tell(statement)),
    event: (event) => withoutSecretsInText(say.named(language.tellEvent(event))),
    zone: ({ id }) => language.nameOfZone(id),
  };
  const { skipStarts, skipEnds } = say.words.timeline;
  const skipMarks = postmortem.skips.flatMap(({ from, to }): TimeAxisMark[] => [
    { at: from, kind: 'command', says: skipStarts, command: null },
    ...(to < postmortem.until ? [{ at: to, kind: 'command', says: skipEnds, command: null } as const] : []),
  ]);
  const marks = [...tracks.marks, ...skipMarks].sort((a, b) => a.at - b.at);
  const options = { words, origin: postmortem.origin, footnote: say.words.notice.label, width: size.width };
  const natural = layoutTracks({ ...tracks, marks }, options);
  const layout =
    natural.height <= size.height
      ? natural
      : layoutTracks({ ...tracks, marks }, { ...options, ...size, overflow: 'omit' });
  return tracksToSvg(layout, { title, colors: COLORS });
}
