import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { orThrow } from '../../model/arguments.ts';
import { parseTry } from '../actions/parse-try.ts';
import { aStoreDiesStory } from '../library/a-store-dies.ts';
import { decodeLink, encodeLink } from './codec.ts';
import { formatTries, parseTries } from './tries.ts';

const TEXT = '{"at":5500000,"timers":"fast","kept":[["Drain","at=5.5s drainCapture process=capture-b"]]}';

test('the tries of a link keep their format', () => {
  const tries = parseTries(TEXT);
  expect(tries?.kept).toEqual([
    { name: 'Drain', commands: [{ at: 5_500_000, do: 'drainCapture', process: 'capture-b' }] },
  ]);
  expect(tries && formatTries(tries)).toBe(TEXT);
});

test.each([
  ['no JSON', TEXT.slice(1)],
  ['a command before the fork', TEXT.replace('5.5s', '5s')],
  ['an unknown action', TEXT.replace('drainCapture', 'drain')],
  ['a try without commands', TEXT.replace(/,"at=.*b"/, '')],
  ['an end before the fork', TEXT.replace('"timers"', '"until":1,"timers"')],
])('%s is left out', (_, text) => expect(parseTries(text)).toBeNull());

test('any name comes back from a link', async () => {
  const name = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.string({ unit: fc.constantFrom(' ', '>', '&', '%', '"', '#', ';', ')', '=') }),
  );
  const tries = must(parseTries(TEXT), 'tries');
  await fc.assert(
    fc.property(name, async (text) => {
      const view = {
        at: null,
        selection: null,
        tries: { ...tries, kept: tries.kept.map((each) => ({ ...each, name: text })) },
      };
      expect(orThrow(await decodeLink(orThrow(await encodeLink(aStoreDiesStory, view)))).view).toEqual(view);
    }),
  );
});

test('a typed try has several commands, and a semicolon in quotes is text', () => {
  expect(parseTry('at=6s restart process=store-1; put key=a value="x;y"', 5_000_000)).toMatchObject({
    value: {
      commands: [
        { at: 5_000_000, value: 'x;y' },
        { at: 6_000_000, do: 'restart' },
      ],
    },
  });
  expect(parseTry('at=1s kill process=store-1', 5_000_000)).toEqual({
    ok: false,
    error: 'mitigation "at=1s kill process=store-1": expected no command before the mitigations start at 5s',
  });
});
