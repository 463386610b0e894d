import { expect, test } from 'vitest';
import { ms, violationOf } from '../../model/fork-testing.ts';
import type { ReceiptQuery } from '../causes/receipt.ts';
import type { Subject } from '../subjects/subject.ts';
import { illustrationOf } from './illustration.ts';

const VIOLATION = violationOf(20, 'causality.earlier');
const CLOCKS: Subject = { is: 'clocks', key: 'first' };
const HISTORIES = { is: 'histories' } as Subject;
const question = (is: ReceiptQuery['is']) => ({ is, key: 'asked' }) as ReceiptQuery;
const picture = (subject: object, time = 20) => ({ is: 'picture', subject, at: ms(time) });

test("a violation is illustrated by the story's own picture, if that can show one", () => {
  expect(illustrationOf(CLOCKS, VIOLATION, question('promise'), [VIOLATION])).toEqual(picture(CLOCKS));
  expect(illustrationOf(HISTORIES, VIOLATION, question('read'), [])).toBeNull();
});

test('a wrong read is illustrated with its own key, and a wrong sum with the accounts', () => {
  expect(illustrationOf(CLOCKS, VIOLATION, question('read'), [])).toEqual(
    picture({ is: 'clocks', key: 'asked' }),
  );
  expect(illustrationOf(CLOCKS, VIOLATION, question('sum'), [])).toEqual(picture({ is: 'accounts' }));
});

test('logs that diverged earlier are illustrated at that entry and time', () => {
  const before = [violationOf(10, 'state-machine-safety.other-command', 1, 2, 8), VIOLATION];
  expect(illustrationOf(CLOCKS, VIOLATION, question('read'), before)).toEqual(
    picture({ is: 'log', region: 1, line: 8 }, 10),
  );
});

test('a stalled changefeed is illustrated by what it waits for', () => {
  expect(
    illustrationOf(CLOCKS, violationOf(20, 'resolved-ts-progress.stands-still'), question('promise'), []),
  ).toEqual({ is: 'line' });
});

test('wrong rows have no picture, except those of a syncpoint in the histories', () => {
  expect(illustrationOf(CLOCKS, VIOLATION, question('rows'), [], 'R-SYNCPOINT-KEEP')).toBeNull();
  expect(illustrationOf(HISTORIES, VIOLATION, question('rows'), [], 'R-FLUSH-LEADER')).toBeNull();
  expect(illustrationOf(HISTORIES, VIOLATION, question('rows'), [], 'R-SYNCPOINT-KEEP')).toEqual(
    picture(HISTORIES),
  );
});

test('two leaders have no picture, nor has a rule whose subject no picture shows', () => {
  expect(
    illustrationOf(CLOCKS, VIOLATION, question('promise'), [
      violationOf(10, 'lease-disjoint.later-term'),
      VIOLATION,
    ]),
  ).toBeNull();
  expect(illustrationOf(CLOCKS, VIOLATION, question('promise'), [], 'R-TSO-POSTCHECK')).toBeNull();
});
