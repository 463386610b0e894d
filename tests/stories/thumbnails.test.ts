// @module-tag long

import { readFileSync, writeFileSync } from 'node:fs';
import { env } from 'node:process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { createEngine } from '../../src/engine/index.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { storyRowOf } from '../../src/scenario/library/catalogue.ts';
import { libraryDoc, libraryList } from '../../src/scenario/library/index.ts';
import { readRecordings } from '../../src/ui/course/gallery/thumbnails.ts';
import type { RecordingsByStoryId, StoryRecording } from '../../src/ui/course/gallery/thumbnails.ts';
import { authoredCaptionsSoFar } from '../../src/ui/narration/narrate.ts';
import { isStoryOver, storyProgressAt } from '../../src/ui/narration/reading.ts';
import { traceKindsToKeep, diagramSubjectFor } from '../../src/ui/subjects/for-story.ts';
import { pictureDataAt } from '../../src/ui/subjects/picture.ts';
import { fetchRecordsForDiagram } from '../../src/ui/subjects/subject.ts';
import { watchDurationUs } from '../narration/watch-duration.ts';

/** `UPDATE_GOLDEN=1 npx vitest run tests/stories/thumbnails.test.ts` records all stories anew; `STORIES=a,b` with it, only those. */
const FILE = fileURLToPath(new URL('../../src/ui/course/gallery/thumbnails.json', import.meta.url));

/** Serializes the recordings as JSON, with one story on each line. */
function writeRecordings(all: RecordingsByStoryId): string {
  const lines = Object.entries(all).map(([id, each]) => `"${id}":${JSON.stringify(each)}`);
  return `{\n${lines.join(',\n')}\n}\n`;
}

/** The decisive moment in seconds, where it is not shortly after the last caption but one. */
const MOMENTS: Readonly<Record<string, number>> = {
  'a-store-dies': 4.1,
  'ack-before-disk': 3.39,
  'address-reused': 6.3,
  'alerts-fire': 24.5,
  'async-commit': 2.8,
  'az-move': 2.5,
  'ckpt-backfill': 9,
  'ckpt-barrier-rpc': 7.2,
  'ckpt-two-databases': 5.3,
  'ckpt-upload-fails': 4.3,
  'ckpt-view-fails': 7.5,
  'capture-joins': 9,
  'cas-sent-twice': 5,
  'ddl-behind-index': 18,
  'target-says-no': 12,
  'ddl-by-name': 6.5,
  'ddl-column-first': 3.6,
  'ddl-every-kind': 3.8,
  'ddl-index-stops-checkpoint': 9,
  'ddl-job-lock': 5.5,
  'ddl-lost-alter': 7,
  'ddl-no-way-back': 9,
  'ddl-paused-midway': 6.5,
  'ddl-truncated-twice': 8.9,
  'deaf-leader': 4,
  'dr-flashback': 9,
  'dr-redo': 9,
  'dr-store-outage': 6.5,
  'dr-syncpoint': 5,
  'dr-syncpoint-race': 5,
  'dr-undo': 7,
  'former-owner': 5,
  'full-hands': 4.5,
  'h1-transfer-without-flush': 3.55,
  'h10-failed-flush': 4.5,
  'h12-clear-after-insert': 3.2,
  'h2-flush-too-late': 3.3,
  'h4a-stamped-before-elected': 3.04,
  'h4b-stamped-then-deposed': 5.2,
  'h5-merge-without-flush': 3.7,
  'h8-lock-after-ts': 3.95,
  'half-committed': 3.7,
  'hlc-merge': 3.6,
  'incomplete-log': 3.3,
  'late-feed': 3.2,
  'late-status': 8,
  'locks-before-feed': 4.5,
  'lost-lease': 5.4,
  'majority-lost': 4,
  'many-changefeeds': 8,
  'merge-crash-in-snapshot': 3,
  'merge-meets-transfer': 4.3,
  'merge-rollback-minority': 1.6,
  'one-lock-holds-all': 6,
  'one-write': 2.3,
  'rts-lock-free': 4.5,
  'split-vote': 3.6,
  'owner-switch': 6,
  'pd-leader-paused': 6.5,
  'rawkv-case-3-1-split': 1.9,
  'rawkv-case-3-2-merge': 2.1,
  'rawkv-case-3-3-transfer': 2.3,
  'three-streams': 5.35,
  'rts-before-init': 2.8,
  'silent-store': 5,
  'slow-capture': 3.9,
  'slow-sink-backpressure': 6.5,
  'span-hot-key': 11,
  'sql-sink': 11,
  'stale-leader': 6,
  'store-lost': 6,
  'stuck-lock': 4.6,
  'stuck-quorum': 6,
  'txn-deadlock': 2.4,
  'txn-follow': 2.2068,
  'txn-large-sink': 2.015,
  'txn-lock-holds-resolved-ts': 6.3,
  'txn-lock-lost': 2.6,
  'txn-locks-move': 6.3,
  'txn-long-or-large': 9.7,
  'write-without-pd': 2,
  'zombie-writer': 8.45,
};
const AFTER_CAPTION_US = 300_000;

async function recorded(id: string): Promise<StoryRecording> {
  const scenario = must(libraryDoc(id), 'a story');
  const built = createEngine(scenario, { history: true, keptKinds: traceKindsToKeep(scenario) });
  if (!built.ok) throw new Error(built.error);
  const engine = built.value;
  while (
    !engine.ended &&
    !isStoryOver(scenario, storyProgressAt(scenario, engine.marks(), engine.at), engine.at)
  )
    engine.advance(engine.at + US_PER_S / 2);
  const seconds = Math.round(watchDurationUs(scenario, engine.marks(), engine.at) / US_PER_S);
  const subject = diagramSubjectFor(scenario);
  const captions = authoredCaptionsSoFar(scenario, engine.marks(), engine.at, Infinity);
  // These pictures keep what happened, so they show most at the end.
  const accumulates = subject.is === 'clocks' || subject.is === 'sink';
  const usual = accumulates
    ? engine.at
    : (captions.at(captions.length > 2 ? -2 : -1)?.at ?? 0) + AFTER_CAPTION_US;
  const at = Math.min(engine.at, Math.round((MOMENTS[id] ?? usual / US_PER_S) * US_PER_S));
  engine.seek(at);
  const records = await fetchRecordsForDiagram(subject, at, (filter) =>
    Promise.resolve(engine.trace(filter)),
  );
  return { seconds, at, picture: pictureDataAt(subject, engine.frame(), records) };
}

const stories = libraryList().map(({ id }) => id);
const known = () => readRecordings(readFileSync(FILE, 'utf8'));

test('every story has a thumbnail of its subject', async () => {
  if (env['UPDATE_GOLDEN'] === '1') {
    const all = { ...known() };
    for (const id of env['STORIES']?.split(',') ?? stories) all[id] = await recorded(id);
    writeFileSync(
      FILE,
      writeRecordings(Object.fromEntries(Object.entries(all).filter(([id]) => stories.includes(id)))),
    );
  }
  const subjects = new Map(libraryList().map(({ id }) => [id, storyRowOf(id)?.subject]));
  expect(new Map(Object.entries(known()).map(([id, { picture }]) => [id, picture.is]))).toEqual(subjects);
}, 1_200_000);

test('no thumbnail serves more than three stories', () => {
  const served = new Map<string, string[]>();
  for (const [id, each] of Object.entries(known())) {
    // Figures that differ by less than an eye can see count as equal.
    const seen = writeRecordings({ any: { ...each, at: 0, seconds: 0 } }).replaceAll(/\d{3,}/g, (digits) =>
      Number(digits).toPrecision(1),
    );
    served.set(seen, [...(served.get(seen) ?? []), id]);
  }
  expect([...served.values()].filter((ids) => ids.length > 3)).toEqual([]);
});

test.each(['hlc-transfer', 'incomplete-log', 'one-lock-holds-all'])(
  'the thumbnail of %s is what its run shows',
  async (id) => {
    const again = readRecordings(writeRecordings({ [id]: await recorded(id) }));
    expect(again[id], 'record the thumbnails anew').toEqual(known()[id]);
  },
);
