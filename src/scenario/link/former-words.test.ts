import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { withTimers } from '../document/with-timers.ts';
import { libraryDoc } from '../library/index.ts';
import { originalScenarioOf } from '../library/original.ts';
import { decodeLink, encodeLink } from './codec.ts';
import {
  FORMER_CAPTION_TIMING_CHECKSUMS,
  FORMER_TEXT_CHECKSUMS,
  withCurrentWording,
} from './former-words.ts';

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

const today = (id: string) => must(libraryDoc(id), id);

/** Two stories as release 0.3.0 saved them. Since then, one has had a caption moved and reworded, and the other has gained a caption. */
const SAVED: readonly ScenarioDoc[] = [
  {
    ...today('late-status'),
    beats: [
      ...today('late-status').beats.slice(0, -1),
      { id: 'late', on: { at: 9_000_000 }, caption: 'The last checkpoint of the former owner reaches etcd.' },
    ],
  },
  { ...today('hlc-split'), beats: today('hlc-split').beats.slice(0, -1) },
];

test.each(SAVED)('$id with its former captions opens as the story, on either timers', async (saved) => {
  for (const timers of ['watchable', 'real'] as const) {
    const scenario = withTimers(saved, timers);
    const link = await encodeLink(scenario);
    const opened = await decodeLink(link.ok ? link.value : '');
    expect(opened.ok && opened.value.doc).toEqual(withTimers(today(saved.id), timers));
    expect(originalScenarioOf(scenario).beats).toEqual(today(saved.id).beats);
  }
});

test.each(SAVED)('$id keeps the moments of its captions once one was edited', (saved) => {
  for (const edit of [{ caption: 'Mine.' }, { on: { at: 1 } }]) {
    const beats = saved.beats.map((beat, i) => (i === 0 ? { ...beat, ...edit } : beat));
    expect(withCurrentWording({ ...saved, beats }).beats.map(({ on }) => on)).toEqual(
      beats.map(({ on }) => on),
    );
  }
});

test('former words belong to stories of the library', () => {
  expect(
    Object.keys({ ...FORMER_TEXT_CHECKSUMS, ...FORMER_CAPTION_TIMING_CHECKSUMS }).filter(
      (id) => libraryDoc(id) === null,
    ),
  ).toEqual([]);
});
