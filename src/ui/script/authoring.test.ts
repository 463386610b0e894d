import { describe, expect, it } from 'vitest';
import { fail, ok } from '../../base/result.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { decodeLink, encodeLink } from '../../scenario/link/codec.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import type { TraceFilter, TraceWindow } from '../../worker/protocol.ts';
import {
  moveCaptionsBeforeUserActions,
  captionAnchorsAtPlayhead,
  editableCaptionsOf,
  withScenarioTexts,
  insertCaption,
  withCaptionTriggerChanged,
} from './authoring.ts';
import { historyOf } from '../state/history.ts';
import { INITIAL_UI_STATE } from '../state/store.ts';

const RECORDS: readonly TraceRecord[] = ([2, 3, 2, 3, 2] as const).map((region, n) => ({
  n,
  at: (n + 1) * 1_000,
  item: n,
  cause: -1,
  by: 'store-1',
  event: { kind: 'region.split-proposed', region, store: 1, splitKey: 'm', newRegion: 9 },
}));

/** A fake engine that answers trace queries from a few records. */
function engine(oldestKept = 0) {
  return {
    trace: (query: TraceFilter): Promise<TraceWindow> => {
      const found = RECORDS.filter(
        ({ at, event }) =>
          at <= query.before &&
          (query.kinds === null || query.kinds.includes(event.kind)) &&
          (query.region === null || ('region' in event && event.region === query.region)),
      );
      const records = found.slice(-query.limit);
      return Promise.resolve({ records, matched: found.length, oldestKept });
    },
  };
}

const at = (selection: string | null, cursor: number) => ({
  ...INITIAL_UI_STATE,
  scenario: libraryDoc('first-light'),
  selection,
  cursor,
});

describe('binding a caption to an event', () => {
  it('counts which one it was of those that concern the selection', async () => {
    expect(await captionAnchorsAtPlayhead(engine(), at('region:2', 3_500))).toEqual(
      ok([
        {
          on: { kind: 'region.split-proposed', nth: 2, region: 2 },
          at: 3_000,
          event: RECORDS[2]?.event,
        },
      ]),
    );
    expect(await captionAnchorsAtPlayhead(engine(), at('region:3', 9_000))).toMatchObject(
      ok([{ on: { nth: 2, region: 3 } }]),
    );
  });

  it('is not offered without a selection, before anything happened, or when the beginning was forgotten', async () => {
    expect(await captionAnchorsAtPlayhead(engine(), at(null, 9_000))).toEqual(fail('unselected'));
    expect(await captionAnchorsAtPlayhead(engine(), at('region:2', 500))).toEqual(fail('eventless'));
    expect(await captionAnchorsAtPlayhead(engine(7), at('region:2', 9_000))).toEqual(fail('forgotten'));
  });
});

describe('captions', () => {
  const early = { id: 'a', caption: 'early', on: { at: 1_000 } };
  const bound = { id: 'b', caption: 'bound', on: { kind: 'raft.role-changed', nth: 1 } as const };
  const late = { id: 'caption-3', caption: 'late', on: { at: 9_000 } };

  it('stand in the order of their moments, with ids of their own', () => {
    const marks = [{ at: 5_000, kind: 'caption', says: 'bound', beat: 'b', command: null } as const];
    const reported = insertCaption([early, bound], { caption: 'between', on: { at: 3_000 } }, 3_000, marks);
    expect(reported.map(({ caption }) => caption)).toEqual(['early', 'between', 'bound']);
    const more = insertCaption([early, late], { caption: 'last', on: { at: 9_500 } }, 9_500, marks);
    expect(more.map(({ id }) => id)).toEqual(['a', 'caption-3', 'caption-4']);
  });

  it('keep their words when they are rebound, and take the place of their new moment', () => {
    const texts = { title: '', shows: '', beats: [early, bound, late] };
    const on = { at: 500 };
    expect(withCaptionTriggerChanged(texts, 'b', { on, at: 500 }, []).beats).toEqual([
      { ...bound, on },
      early,
      late,
    ]);
  });

  it('of a library story are dropped from the first click on, and an author’s are kept', () => {
    const story = libraryDoc('first-light');
    if (story === null) throw new Error('no story');
    const scenario = { ...story, beats: [...story.beats, late] };
    const listed = (document: typeof scenario, clicks: number[] = []) =>
      editableCaptionsOf({
        history: historyOf({ document, clicks, captioned: [] }),
        marks: [],
        newest: 9_000,
      });
    expect(listed(scenario)).toEqual(scenario.beats);
    const clicked = { ...scenario, commands: [{ at: 9_000, do: 'kill', process: 'store-1' } as const] };
    expect(listed(clicked, [0])).toEqual([story.beats[0], late]);
    const after = { ...late, id: 'written-after-the-click' };
    expect(
      moveCaptionsBeforeUserActions([late, after], { document: clicked, clicks: [0], captioned: [] }),
    ).toEqual([{ ...late, on: { at: 8_999 } }, after]);
  });

  it('survive in a link, with the library’s story they were written over', async () => {
    const story = libraryDoc('first-light');
    if (story === null) throw new Error('no story');
    const reported = withScenarioTexts(story, { title: 'Mine', shows: 'What I did.', beats: [early, bound] });
    if (!reported.ok) throw new Error(reported.error);
    const link = await encodeLink(reported.value);
    const read = await decodeLink(link.ok ? link.value : '');
    expect(read).toMatchObject({ ok: true, value: { doc: { title: 'Mine', beats: [early, bound] } } });
  });

  it('that no document can carry are refused in one line', () => {
    const story = libraryDoc('first-light');
    if (story === null) throw new Error('no story');
    const long = withScenarioTexts(story, {
      title: 'Mine',
      shows: '',
      beats: [{ ...early, caption: 'x'.repeat(3_000) }],
    });
    expect(long).toMatchObject({
      ok: false,
      error: 'A caption can have at most 2000 characters, but this one has 3000.',
    });
  });
});
