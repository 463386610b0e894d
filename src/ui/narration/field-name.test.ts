import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { nameOfField } from './field-name.ts';

test('a field of a command is named by the command’s words', () => {
  const scenario: ScenarioDoc = {
    ...must(libraryDoc('first-light'), 'a story'),
    commands: [
      { at: 1, do: 'evictLeader', store: 3 },
      { at: 2, do: 'fault', id: 'f', fault: 'slow-disk', with: { process: 'store-1', addUs: 5_000 } },
    ],
  };
  expect(
    ['commands.0.at', 'commands[1].with.addUs', 'commands.2.at'].map((path) => nameOfField(scenario, path)),
  ).toEqual([
    'the time of “evict leaders from store 3”',
    expect.stringMatching(/^“[A-Z][a-z ]+” of “[A-Z][a-z ]+disk”$/),
    '',
  ]);
});
