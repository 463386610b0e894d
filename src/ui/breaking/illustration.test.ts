import { expect, test } from 'vitest';
import { ms, testViolation } from '../../model/fork-testing.ts';
import type { EvidenceQuery } from '../causes/evidence-query.ts';
import type { StoryDiagramSubject } from '../subjects/subject.ts';
import { chooseIllustration } from './illustration.ts';

const VIOLATION = testViolation(20, 'causality.earlier');
const CLOCKS: StoryDiagramSubject = { is: 'clocks', key: 'first' };
const HISTORIES = { is: 'histories' } as StoryDiagramSubject;
const question = (is: EvidenceQuery['is']) => ({ is, key: 'asked' }) as EvidenceQuery;
const picture = (subject: object, time = 20) => ({ is: 'picture', subject, at: ms(time) });

test("a violation is illustrated by the story's own picture, if that can show one", () => {
  expect(chooseIllustration(CLOCKS, VIOLATION, question('promise'), [VIOLATION])).toEqual(picture(CLOCKS));
  expect(chooseIllustration(HISTORIES, VIOLATION, question('read'), [])).toBeNull();
});

test('a wrong read is illustrated with its own key, and a wrong sum with the accounts', () => {
  expect(chooseIllustration(CLOCKS, VIOLATION, question('read'), [])).toEqual(
    picture({ is: 'clocks', key: 'asked' }),
  );
  expect(chooseIllustration(CLOCKS, VIOLATION, question('sum'), [])).toEqual(picture({ is: 'accounts' }));
});

test('logs that diverged earlier are illustrated at that entry and time', () => {
  const before = [testViolation(10, 'state-machine-safety.other-command', 1, 2, 8), VIOLATION];
  expect(chooseIllustration(CLOCKS, VIOLATION, question('read'), before)).toEqual(
    picture({ is: 'log', region: 1, line: 8 }, 10),
  );
});

test('a stalled changefeed is illustrated by what it waits for', () => {
  expect(
    chooseIllustration(
      CLOCKS,
      testViolation(20, 'resolved-ts-progress.stands-still'),
      question('promise'),
      [],
    ),
  ).toEqual({ is: 'line' });
});

test('wrong rows have no picture, except those of a syncpoint in the histories', () => {
  expect(chooseIllustration(CLOCKS, VIOLATION, question('rows'), [], 'R-SYNCPOINT-KEEP')).toBeNull();
  expect(chooseIllustration(HISTORIES, VIOLATION, question('rows'), [], 'R-FLUSH-LEADER')).toBeNull();
  expect(chooseIllustration(HISTORIES, VIOLATION, question('rows'), [], 'R-SYNCPOINT-KEEP')).toEqual(
    picture(HISTORIES),
  );
});

test('two leaders have no picture, nor has a rule whose subject no picture shows', () => {
  expect(
    chooseIllustration(CLOCKS, VIOLATION, question('promise'), [
      testViolation(10, 'lease-disjoint.later-term'),
      VIOLATION,
    ]),
  ).toBeNull();
  expect(chooseIllustration(CLOCKS, VIOLATION, question('promise'), [], 'R-TSO-POSTCHECK')).toBeNull();
});
