// @module-tag long

import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import { drawingAreaOf } from '../../src/ui/base/drawing-area.ts';
import { statusNotesInFrame } from '../../src/ui/causes/status-notes.ts';
import { orderOrProgressEvidence } from '../../src/ui/causes/evidence-order.ts';
import { effectText } from '../../src/ui/narration/effect.ts';
import { storyResultText } from '../../src/ui/narration/result.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';
import { ReplicatedKeysPicture } from '../../src/ui/pictures/replicated-keys-picture.tsx';
import { ReplicationRouteDiagram } from '../../src/ui/pictures/replication-route-diagram.tsx';
import { replicationRoutePictureAt } from '../../src/ui/subjects/replication-route.ts';
import { cellsOf } from '../stories/cells.ts';
import { measured } from './moment.ts';

/** What the page does not know stays blank. */

const area = drawingAreaOf({ w: 900, h: 400 }, true);
const scripted = (story: string, ...lines: string[]) =>
  changedScenario({ ...storyOf(story), commands: [] }, lines);

test('keys that were not compared are not counted', async () => {
  const run = measured(storyOf('rawkv-case-1'), 0, 2e6);
  const picture = { is: 'copies', keys: run.frame.downstream } as const;
  expect(picture.keys).toBeNull();
  expect(renderToStaticMarkup(createElement(ReplicatedKeysPicture, { picture, area }))).not.toMatch(
    /\d keys/,
  );
  const engine = engineOf(run.scenario, true);
  engine.advance(2e6);
  const result = await storyResultText(run, null, (filter) => Promise.resolve(engine.trace(filter)));
  expect(result).toMatch(/keys have the value v.\+.1/);
  expect(result).not.toContain('same value');
});

test('traffic that was not measured has no bill', () => {
  const { frame } = measured(storyOf('fr-vs-leader'), 0, 1e6);
  const [known, unknown] = [frame, { ...frame, replication: null }].map((each) =>
    renderToStaticMarkup(
      createElement(ReplicationRouteDiagram, { picture: replicationRoutePictureAt(each), area }),
    ),
  );
  expect(known).toMatch(/cross-AZ copies, \$\d/);
  expect(unknown).not.toMatch(/\$|cross-AZ cop/);
});

test.each([
  ['session', 'lost-lease', 5.5e6],
  ['lock', 'stuck-lock', 5e6],
])('a %s that is overdue has no countdown', (what, story, at) => {
  const engine = engineOf(storyOf(story), false);
  engine.advance(at);
  expect(engine.frame().timers).toContainEqual(expect.objectContaining({ what, leftUs: 0 }));
  expect(JSON.stringify([statusNotesInFrame(engine.frame()), cellsOf(engine.frame())])).not.toMatch(
    /\b0\.00.s/,
  );
});

test('a changefeed that was removed has not caught up', () => {
  const story = { ...scripted('a-store-dies', '1s pauseChangefeed changefeed=cf-1'), beats: [] };
  const engine = engineOf(story, true);
  engine.advance(4e6);
  engine.act({ do: 'removeChangefeed', changefeed: 'cf-1' });
  engine.advance(8e6);
  const experiment = must(narrateRun(engine, story).experiment, 'an experiment');
  // Where another click keeps the experiment open, the lag of the other run grows into an effect.
  const effects = [{ figure: 'lag', subject: 'cf-1', a: 7_000, b: 3_000 }] as const;
  const circumstances = { tookUs: null, clientZone: null, isMine: true, design: null };
  expect(effectText({ ...experiment, effects }, engine.frame(), circumstances)).toBe('');
  const receipt = orderOrProgressEvidence(
    ['resolved-ts-progress.stands-still', 1, 1, 0],
    4e6,
    engine.frame(),
    [],
  );
  expect([receipt?.found.value, receipt?.waitUs]).toEqual(['–', undefined]);
});
