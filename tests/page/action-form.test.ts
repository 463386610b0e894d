import { afterEach, describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { engineAt, storyOf } from '../../src/engine/testing.ts';
import { FAULTS } from '../../src/faults/index.ts';
import type { Action } from '../../src/model/command.ts';
import { ACTIONS, type DraftAction } from '../../src/scenario/actions/index.ts';
import { libraryList } from '../../src/scenario/library/index.ts';
import {
  type CommandPaletteRow,
  paletteRowsForActionKinds,
  searchTextOfPaletteRow,
} from '../../src/ui/actions/palette-rows.ts';
import {
  actionFromFieldTexts,
  type FieldTexts,
  initialFieldTexts,
  parseTypedAction,
} from '../../src/ui/actions/form/field-texts.ts';
import {
  EMPTY_ACTION_DRAFTS,
  formFieldsForAction,
  actionOrFaultKind,
  actionKindStrings,
} from '../../src/ui/actions/form/fields.ts';
import { paletteMatchScore } from '../../src/ui/actions/palette-rank.ts';
import { COMMON_ACTION_KINDS } from '../../src/ui/offers/common-offers.ts';
import { allOfferedActions } from '../../src/ui/offers/offers.ts';
import { isRedundantAction } from '../../src/ui/offers/redundant.ts';
import { say, loadLanguage } from '../../src/ui/strings/index.ts';
import { judgedBy } from '../offers.ts';
import { parseFieldValue } from '../../src/ui/actions/form/values.ts';

const engine = engineAt(storyOf('a-store-dies'), 5_000_000);
engine.act({ do: 'fault', id: 'cut', fault: 'partition-az', with: { az: 'az-3' } });
engine.act({ do: 'fault', id: 'slow', fault: 'slow-disk', with: { process: 'store-3' } });
const frame = engine.frame();

const ignore = () => undefined;
const declared = () => paletteRowsForActionKinds(ignore, ignore);
const found = (words: string, choices: readonly CommandPaletteRow[] = declared()) =>
  choices
    .filter((choice) => paletteMatchScore(searchTextOfPaletteRow(choice), words) > 0)
    .map(({ hint }) => hint);
const filled = (draft: DraftAction, typed: FieldTexts = {}) =>
  actionFromFieldTexts(draft, { ...initialFieldTexts(draft, frame), ...typed }, frame);
const fault = (kind: string): DraftAction => ({ do: 'fault', id: 'f', fault: kind });

afterEach(() => loadLanguage('en'));

describe.each(['en', 'zh'] as const)('in %s', (language) => {
  test('the palette has every action and fault, each with its own title and a label for each parameter', async () => {
    await loadLanguage(language);
    for (const { id } of [...ACTIONS.filter((each) => each.id !== 'fault'), ...FAULTS])
      expect(found(id)).toContain(id);
    const titles = [...EMPTY_ACTION_DRAFTS, fault('unknown')].map((draft) => actionKindStrings(draft)[0]);
    expect(new Set(titles).size).toBe(titles.length);
    for (const draft of EMPTY_ACTION_DRAFTS) {
      const [title, labels] = actionKindStrings(draft);
      const fields = formFieldsForAction(draft);
      expect(/\p{Script=Han}/u.test(title), title).toBe(language === 'zh');
      expect(Object.keys(labels), title).toEqual(fields.map(({ name }) => name));
      expect(
        fields.filter(({ optional, ifEmpty }) => optional === (ifEmpty === '')),
        title,
      ).toEqual([]);
    }
  });

  test('the palette uses the label of every button beside a clicked thing', async () => {
    await loadLanguage(language);
    const rows = [...allOfferedActions(frame), ...declared()].map(({ words }) => words).join();
    for (const kind of COMMON_ACTION_KINDS) expect(rows).toContain(say.offers.labels[kind]);
  });
});

test.each([
  ['skew', 'clock-skew'],
  ['backup', 'backup'],
  ['create changefeed', 'createChangefeed'],
  ['hotspot', 'hotRegion'],
  ['packet loss', 'lossy-link'],
])('"%s" finds %s', (words, id) => {
  expect(found(words)).toContain(id);
});

test('menus omit only what the engine refuses', () => {
  const omitted = judgedBy(
    engine,
    allOfferedActions(frame).filter((offer) => isRedundantAction(offer, frame)),
  );
  expect(omitted.map(({ words }) => words)).toEqual(
    expect.arrayContaining(['Restart store 1', 'Kill store 3']),
  );
  expect(omitted.filter(({ impossible }) => impossible === '')).toEqual([]);
});

test('a form that is saved untouched leaves every command of the library as it is', () => {
  // A fault's durations may be written as text, and come back as numbers.
  const meaning = (action: Action) =>
    action.do === 'fault'
      ? [action.id, FAULTS.find(({ id }) => id === action.fault)?.check(action.with)]
      : action;
  for (const { id } of libraryList())
    for (const { at: _at, ...action } of storyOf(id).commands) {
      const saved = filled(action);
      expect(saved.ok ? meaning(saved.value) : saved.error, id).toEqual(meaning(action));
    }
});

test('a new form is valid as it opens, unless the run has nothing to choose', () => {
  for (const draft of EMPTY_ACTION_DRAFTS) {
    const action = filled(draft.do === 'fault' ? fault(actionOrFaultKind(draft)) : draft);
    for (const problem of Object.values(action.ok ? {} : action.error))
      expect(problem, actionOrFaultKind(draft)).toContain('nothing to choose');
  }
});

test.each(['200', '200ms', ' 0.2 s', '２００毫秒'])('"%s" is 200 ms', (addUs) => {
  expect(filled(fault('slow-link'), { addUs })).toMatchObject({ value: { with: { addUs: 200_000 } } });
});

test.each(['', 'soon', '-5', '0', '2 h', '1e3'])('"%s" is refused beside the delay', (addUs) => {
  expect(filled(fault('slow-link'), { addUs })).toEqual({
    ok: false,
    error: { addUs: 'Enter a value from 0.001 ms to 3600 s.' },
  });
});

test('defaults are shown in milliseconds and per cent', () => {
  expect(initialFieldTexts(fault('slow-link'), frame)).toMatchObject({ addUs: '20' });
  expect(initialFieldTexts(fault('lossy-link'), frame)).toMatchObject({ lossPpm: '1' });
});

test('a typed fault must have its own parameters', () => {
  const read = parseTypedAction('fault id=f fault=slow-link from=store-1 to=store-2 delay=200ms');
  expect(must(read.ok ? null : read.error, 'the refusal')).toContain('no parameter "delay"');
});

test('a list of keys or pairs drops the spaces around its parts', () => {
  const typed = (type: 'pairs' | 'keys', text: string) =>
    parseFieldValue({ type, unit: '', min: 0, max: 0 } as Parameters<typeof parseFieldValue>[0], text);
  expect(typed('pairs', ' a=1, b = x = y ')).toEqual({ ok: true, value: 'a=1,b=x = y' });
  expect(typed('keys', 'a, b c ,d')).toEqual({ ok: true, value: 'a,b c,d' });
});

test('an empty key field is refused, unless the command’s text gave the empty key', () => {
  const entries = { key: '', value: 'v' };
  expect(actionFromFieldTexts({ do: 'put' }, entries, frame)).toMatchObject({
    error: { key: expect.stringContaining('Enter a key') },
  });
  expect(actionFromFieldTexts({ do: 'put', ...entries }, entries, frame).ok).toBe(true);
  expect(actionFromFieldTexts({ do: 'scan' }, { from: '', to: '' }, frame).ok).toBe(true);
});
