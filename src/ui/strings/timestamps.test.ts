import { afterEach, expect, test } from 'vitest';
import { composeTs, formatShortTs } from '../../model/ts.ts';
import { english } from '../../model/words/index.ts';
import type { Statement } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';
import { loadLanguage, tell, eventLogText, namesOf } from './index.ts';

const TS = composeTs(2_464, 7);

afterEach(() => loadLanguage('en'));

test.each(['en', 'zh'] as const)(
  'answers and log lines spell a timestamp as the stage does: %s',
  async (language) => {
    await loadLanguage(language);
    const answers: Statement[] = [
      ['answer.written', TS],
      ['answer.read', 'v', TS],
      ['answer.not-found', TS],
      ['answer.swapped', TS],
      ['answer.all-read', [['row.version', 'k', 'v', TS]], 0],
      ['answer.txn-begun', TS],
    ];
    const texts = [
      ...answers.map((each) => tell(each, namesOf(null))),
      eventLogText({ kind: 'ts.flushed', store: 1, ts: TS }, namesOf(null)),
    ];
    expect(texts.filter((text) => !text.includes(formatShortTs(TS)))).toEqual([]);
  },
);

test('the wording that scripts get stays as it is', () => {
  expect(formatStatement(['answer.written', TS], english)).toBe('ok, version 645922823');
  expect(formatStatement(['answer.txn-begun', TS], english)).toBe('begun at 2,464 ms, logical 7');
  expect(formatStatement(['inspect.label', 'nothingToDo'], english)).toBe('nothing to do');
  expect(tell(['inspect.label', 'nothingToDo'], namesOf(null))).toBe('idle PD schedulers');
});
