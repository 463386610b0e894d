import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { libraryDoc } from '../library/index.ts';
import { decodeLink, encodeLink } from './codec.ts';
import { FORMER_WORDS } from './former-words.ts';

test('a link with a story’s former caption opens with today’s, and keeps what its sender wrote', async () => {
  const story = must(libraryDoc('ycsb-a'), 'the story');
  const withCaptions = (captions: Readonly<Record<string, string>>) => ({
    ...story,
    beats: story.beats.map((beat) => ({ ...beat, caption: captions[beat.id] ?? beat.caption })),
  });
  const link = await encodeLink(
    withCaptions({
      load: 'Mine.',
      drained: 'Both clusters hold the same records. The report has the figures.',
    }),
  );
  const opened = await decodeLink(link.ok ? link.value : '');
  expect(opened.ok && opened.value.doc.beats).toEqual(withCaptions({ load: 'Mine.' }).beats);
});

test('former words belong to stories of the library', () => {
  expect(Object.keys(FORMER_WORDS).filter((id) => libraryDoc(id) === null)).toEqual([]);
});
