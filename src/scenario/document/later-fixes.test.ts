import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { orThrow } from '../../model/arguments.ts';
import { US_PER_S } from '../../model/time.ts';
import { libraryDoc } from '../library/index.ts';
import { laterFixesOf } from './later-fixes.ts';
import { applyVariantChanges, NO_VARIANT_CHANGES } from './variant.ts';

const EMPTY = { ...must(libraryDoc('a-store-dies'), 'a scenario'), commands: [], beats: [] };
const CUT = '1s fault id=cut fault=cut-link from=capture-a to=store-1';

/** Returns the times, in seconds, of the commands of `script` that a comparison at 2.5 s leaves out. */
function omittedFrom(script: readonly string[], clicks: readonly number[] = []): number[] {
  const document = orThrow(
    applyVariantChanges(EMPTY, { ...NO_VARIANT_CHANGES, do: script.map((line) => `at=${line}`) }),
  );
  return laterFixesOf({ document, clicks, captioned: [] }, 2.5 * US_PER_S).map(({ at }) => at / US_PER_S);
}

test.each<[string, string[], number[]]>([
  ['a repair is left out', [CUT, '3s heal id=cut'], [3]],
  ['a mitigation is left out', [CUT, '3s evictLeader store=1'], [3]],
  [
    'a restart is left out with its kill',
    [CUT, '3s kill process=capture-a', '4s restart process=capture-a'],
    [3, 4],
  ],
  ['routine commands stay', [CUT, '3s splitRegion region=1', '4s put key=a value=1'], []],
  [
    'a further fault stays with its end',
    [CUT, '3s pause process=store-2', '4s resume process=store-2', '5s heal id=cut'],
    [5],
  ],
  ['a further crash stays', [CUT, '3s kill process=store-2'], []],
  [
    'an incident that has not started stays whole',
    ['3s kill process=store-1', '4s restart process=store-1'],
    [],
  ],
  [
    'a crash loop stays whole',
    [
      '2s kill process=store-1',
      '3s restart process=store-1',
      '4s kill process=store-1',
      '5s restart process=store-1',
    ],
    [],
  ],
])('%s', (_, script, omitted) => {
  expect(omittedFrom(script)).toEqual(omitted);
});

test('a fix that the user added stays', () => {
  expect(omittedFrom([CUT, '3s heal id=cut', '4s evictLeader store=1'], [1])).toEqual([4]);
});

test('a script stays whole while a safety rule is disabled, since it may be what exposes the violation', () => {
  const story = must(libraryDoc('ack-before-disk'), 'a scenario');
  const at = must(story.commands[0], 'a command').at;
  const omitted = (off: readonly string[]) =>
    laterFixesOf({ document: { ...story, rules: { ...story.rules, off } }, clicks: [], captioned: [] }, at);
  expect([omitted([]).length > 0, omitted(['R-ACK-AFTER-PERSIST'])]).toEqual([true, []]);
});
