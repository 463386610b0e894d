// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import type { Result } from '../../src/base/result.ts';
import { createEngine } from '../../src/engine/index.ts';
import { applyEdit, type ScenarioEdit } from '../../src/scenario/builder/edits.ts';
import { editableCopy } from '../../src/scenario/builder/presets.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { CATALOGUE } from '../../src/scenario/library/catalogue.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { withStoryDiagramKept } from '../../src/scenario/library/subject-of.ts';
import { decodeLink, encodeLink } from '../../src/scenario/link/codec.ts';
import { actionButtonVerbsByPlace } from '../../src/ui/actions/action-button-verbs.ts';
import { chooseStoryViewContents } from '../../src/ui/state/story-view-contents.ts';
import { INITIAL_UI_STATE } from '../../src/ui/state/store.ts';
import { pictureDataAt } from '../../src/ui/subjects/picture.ts';

const story = (id: string) => must(libraryDoc(id), id);

function valueOf<T>(result: Result<T, unknown>): T {
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

function edited(scenario: ScenarioDoc, edit: ScenarioEdit): ScenarioDoc {
  return withStoryDiagramKept(scenario, valueOf(applyEdit(editableCopy(scenario, 'Mine'), edit)));
}

function stageOf(scenario: ScenarioDoc) {
  const { subject, own, design, hasLocks, staging } = chooseStoryViewContents(scenario, null, {
    ...INITIAL_UI_STATE,
    scenario,
  });
  return { subject, own, design, hasLocks, view: staging.view, showsLoad: staging.showsLoad };
}

test('every story keeps its picture through two edits and their link', async () => {
  for (const { id } of CATALOGUE) {
    const edit: ScenarioEdit = { do: 'length', us: story(id).untilUs };
    const link = valueOf(await encodeLink(edited(edited(story(id), edit), edit)));
    const { doc } = valueOf(await decodeLink(link));
    expect(doc.id).not.toBe(id);
    expect({ id, ...stageOf(doc) }).toEqual({ id, ...stageOf(story(id)) });
  }
});

test('an edit that removes what the picture draws gives the picture up', () => {
  const without = edited(story('capture-joins'), { do: 'removeChangefeed', changefeed: 'cf-1' });
  expect(stageOf(without).subject.is).not.toBe('spans');
});

/** A story at 4 s, with a second changefeed that has been paused since 2 s. */
function withPausedChangefeed(id: string) {
  const sink = 'kafka://kafka-2:9092/t?protocol=canal-json';
  const base = story(id);
  const scenario: ScenarioDoc = {
    ...base,
    cluster: {
      ...base.cluster,
      changefeeds: [
        ...base.cluster.changefeeds,
        { id: 'cf-2', atUs: 0, startKey: '', endKey: '', spans: 1, sink },
      ],
    },
    commands: [{ at: 2_000_000, do: 'pauseChangefeed', changefeed: 'cf-2' }],
  };
  const engine = valueOf(createEngine(scenario, { history: false }));
  engine.advance(4_000_000);
  const frame = engine.frame();
  return (changefeed: string) => {
    const state = { ...INITIAL_UI_STATE, scenario, frame, changefeed };
    const composed = chooseStoryViewContents(scenario, frame, state);
    const picture = pictureDataAt(composed.subject, frame, [], composed.changefeed);
    return { ...composed, picture, verbs: actionButtonVerbsByPlace(state, undefined).shown };
  };
}

test('spans and their verb follow the chosen changefeed', () => {
  const choose = withPausedChangefeed('capture-joins');
  expect(JSON.stringify(choose('cf-1').picture)).toContain('"writes"');
  expect(JSON.stringify(choose('cf-2').picture)).not.toContain('"writes"');
  expect(JSON.stringify(choose('cf-1').verbs)).not.toContain('paused');
  expect(JSON.stringify(choose('cf-2').verbs)).toContain('paused');
});

test('the gate follows the chosen changefeed', () => {
  const choose = withPausedChangefeed('ddl-every-kind');
  expect([choose('cf-1').picture, choose('cf-2').picture]).toMatchObject([
    { isPaused: false },
    { isPaused: true },
  ]);
});

test('a picture of the downstream cluster gives way to the tide of a changefeed that writes elsewhere', () => {
  const choose = withPausedChangefeed('dr-syncpoint');
  expect([choose('cf-1').shown, choose('cf-2').shown]).toEqual(['picture', 'plain']);
});
