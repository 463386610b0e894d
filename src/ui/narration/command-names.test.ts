import { afterAll, expect, test } from 'vitest';
import { FAULTS } from '../../faults/index.ts';
import { ACTION_KINDS } from '../../model/actions/index.ts';
import type { Action } from '../../model/command.ts';
import { say, speak } from '../strings/index.ts';
import { shortNamesOf } from './command-names.ts';

afterAll(() => speak('en'));

test('a command is named as its button is', () => {
  const actions: Action[] = [
    { do: 'pause', process: 'capture-b' },
    { do: 'fault', id: 'cut', fault: 'partition-az', with: { az: 'east' } },
    { do: 'heal', id: 'cut' },
    { do: 'fault', id: 'slow', fault: 'slow-disk', with: { process: 'store-2' } },
    { do: 'heal', id: 'slow' },
    { do: 'heal', id: 'unknown' },
    { do: 'slowView', view: 'rich', rowUs: 20 },
  ];
  expect(actions.map((action) => shortNamesOf(action, actions, { azs: [] }))).toEqual([
    ['Freeze capture B', 'Freeze'],
    ['Cut off east', 'Cut off'],
    ['Reconnect'],
    ['Slow down store 2', 'Slow down'],
    ['Speed up'],
    ['Heal'],
    ['Restore speed'],
  ]);
});

test.each(['en', 'zh'] as const)('every action and fault has one name in %s', async (language) => {
  await speak(language);
  const { verbs, whole } = say.commandNames;
  const kinds = [...ACTION_KINDS.filter((kind) => kind !== 'continueRun'), ...FAULTS.map(({ id }) => id)];
  expect([...Object.keys(verbs), ...Object.keys(whole)].sort()).toEqual(kinds.sort());
});
