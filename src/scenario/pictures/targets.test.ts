import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { PICTURE_IDS, type CaptionPicture } from '../../model/picture.ts';
import type { CaptionSpec } from '../document/document.ts';
import { omitDefaults } from '../document/omit-defaults.ts';
import { parseScenario } from '../document/parse.ts';
import { parsePicture } from '../document/schema-picture.ts';
import { withTimers } from '../document/with-timers.ts';
import { libraryDoc, libraryList } from '../library/index.ts';
import { SCREEN_TOUR_LESSON } from '../library/lessons/this-screen.ts';
import { learningStepAt, scenarioOfLesson } from '../library/path-runs.ts';
import { LEARNING_PATH_IDS, stepsOfLearningPath } from '../library/paths.ts';
import { storyDiagramIdOf } from '../library/subject-of.ts';
import { decodeLink, encodeLink } from '../link/codec.ts';
import { PICTURES, withPane } from './catalog.ts';
import { pictureProblemOf, pictureShowing, picturesOfCaptions } from './targets.ts';

const story = (id: string) => must(libraryDoc(id), id);
const RUN = story('healthy-cluster');
const CLOCKS: CaptionPicture = { show: 'clocks' };

const captions = (...rows: Pick<CaptionSpec, 'picture' | 'points'>[]): CaptionSpec[] =>
  rows.map((row, i) => ({ id: `caption-${i}`, caption: 'Look.', on: { at: i }, ...row }));

test('a picture stays until a later caption chooses another', () => {
  const beats = captions({}, { picture: CLOCKS }, {}, { picture: { show: 'tide' } }, {});
  const shown = picturesOfCaptions(beats, RUN, 'own').map((picture) => picture?.show);
  expect(shown).toEqual([undefined, 'clocks', 'clocks', 'tide', 'tide']);
});

test('a caption without a picture brings one for its target, for itself alone', () => {
  const beats = captions({ points: 'clock:store-2' }, {}, { picture: CLOCKS }, { points: 'tide:2' }, {});
  const shown = picturesOfCaptions(beats, RUN, 'own').map((picture) => picture?.show);
  expect(shown).toEqual(['clocks', undefined, 'clocks', 'tide', 'clocks']);
});

test.each<[string, CaptionPicture, CaptionPicture]>([
  ['store:2', CLOCKS, CLOCKS],
  ['region:3', CLOCKS, { show: 'clocks', with: ['region-list'] }],
  ['peer:3@1', { show: 'tide' }, { show: 'tide', with: ['cluster', 'regions'] }],
  ['peer:3@1', { show: 'messages' }, { show: 'stage' }],
  ['sorter:sent', CLOCKS, { show: 'sorter' }],
  ['accounts:sum', CLOCKS, CLOCKS],
])('%s with %j is shown by %j', (points, picture, showing) => {
  expect(pictureShowing(points, picture, RUN)).toEqual(showing);
});

test.each<[Pick<CaptionSpec, 'picture' | 'points'>, string | null]>([
  [{ picture: CLOCKS, points: 'tide:checkpoint' }, 'target-not-shown'],
  [{ picture: CLOCKS, points: 'peer:1@2' }, 'target-not-shown'],
  [{ points: 'accounts:sum' }, 'target-not-shown'],
  [{ picture: { show: 'histories' } }, 'unavailable'],
  [{ picture: CLOCKS, points: 'stage:chart' }, null],
  [{ picture: { show: 'tide' }, points: 'store:1' }, null],
  [{ points: 'clock:store-1' }, null],
])('the problem of %j is %s', (caption, problem) => {
  const [shown = null] = picturesOfCaptions(captions(caption), RUN, 'own');
  expect(pictureProblemOf(caption, shown, RUN)).toBe(problem);
});

test('the range of a Timeline is scaled with the script’s times', () => {
  const beats = captions({ picture: { show: 'tracks', from: 1_000_000, to: 2_000_000 } });
  expect(withTimers({ ...RUN, beats }, 'real').beats[0]?.picture).toMatchObject({
    from: 10_000_000,
    to: 20_000_000,
  });
});

test('a pane that is added and removed again leaves the picture as it was', () => {
  expect(withPane(withPane({ show: 'tide' }, 'chart', true), 'chart', false)).toEqual({ show: 'tide' });
});

test('every picture fits a built-in scenario, except a pasted cluster’s, and each scenario fits its own', () => {
  const stories = libraryList().map(({ id }) => story(id));
  const unfit = stories.filter(
    (each) => storyDiagramIdOf(each) !== 'tide' && !PICTURES[storyDiagramIdOf(each)].fits(each),
  );
  expect(unfit.map(({ id }) => id)).toEqual([]);
  expect(PICTURE_IDS.filter((id) => !stories.some(PICTURES[id].fits))).toEqual(['stores']);
});

test('the built-in lessons choose their pictures as a document can, and each shows what its caption points at', () => {
  const steps = LEARNING_PATH_IDS.flatMap(stepsOfLearningPath).map((place) => ({
    run: must(scenarioOfLesson(place), 'a run'),
    stops: must(learningStepAt(place), 'a step').stops,
  }));
  for (const { run, stops } of [...steps, SCREEN_TOUR_LESSON])
    for (const [i, shown] of picturesOfCaptions(stops, run, 'own').entries()) {
      const stop = must(stops[i], 'a stop');
      expect([stop.id, pictureProblemOf(stop, shown, run)]).toEqual([stop.id, null]);
      expect(parsePicture(shown)).toEqual({ ok: true, value: shown });
    }
});

test('a link keeps the pictures and the slow motion of its captions', async () => {
  const pictures: CaptionPicture[] = [
    { show: 'clocks', key: 'a', with: [], conceals: ['pd'] },
    { show: 'rule', rule: 'R-FLUSH-LEADER' },
    { show: 'tracks', from: 5, to: 9, tracks: ['writes', 'region:2'] },
    { show: 'stage', region: 2, changefeed: 'cf-1', scale: 1.25 },
  ];
  const beats = captions(...pictures.map((picture) => ({ picture, slowMotion: { from: 1, to: 2 } })));
  const link = await encodeLink({ ...RUN, beats });
  expect(await decodeLink(link.ok ? link.value : '')).toMatchObject({ value: { doc: { beats } } });
});

test.each<[unknown, string]>([
  [{ show: 'clock' }, 'beats[0].picture.show: expected one of stage, cluster, tide, clocks'],
  [{ show: 'rule' }, 'beats[0].picture.rule: required, but missing'],
  [{ show: 'rule', rule: 'R-FLUSH-LEADR' }, 'did you mean R-FLUSH-LEADER'],
  [{ show: 'clocks', rule: 'R-SORT' }, 'beats[0].picture.rule: the picture "clocks" has no such field'],
  [
    { show: 'messages', with: ['chart'] },
    'beats[0].picture.with: expected nothing for the picture "messages"',
  ],
  [{ show: 'tracks', from: '2s' }, 'beats[0].picture.to: required, but missing'],
  [{ show: 'tracks', from: '2s', to: '1s' }, 'beats[0].picture.to: expected a time after from'],
  ['clocks', 'beats[0].picture: expected an object'],
])('a document with the picture %j is refused', (picture, error) => {
  const beats = [{ id: 'a', caption: 'Look.', on: { at: 0 }, picture }];
  expect(parseScenario({ ...omitDefaults(RUN), beats })).toEqual({
    ok: false,
    error: expect.stringContaining(error),
  });
});
