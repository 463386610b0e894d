import { describe, expect, it } from 'vitest';
import { must } from '../../base/assert.ts';
import { libraryDoc } from '../library/index.ts';
import { ruleHolds } from '../rules/index.ts';
import {
  formatChanges,
  NO_VARIANT_CHANGES,
  parseChanges,
  splitWords,
  applyVariantChanges,
} from './variant.ts';

const scenario = must(libraryDoc('first-light'), 'story');

describe('changes as text', () => {
  it.each([
    '--off R-SORT',
    '--set workload.threads=8 --set title="two words"',
    `--do 'at=5s put key=a value="it is"'`,
    '--on R-FENCE --off R-SORT,R-OBS',
  ])('%s reads as itself', (text) => {
    const changes = parseChanges(text);
    if (!changes.ok) throw new Error(changes.error);
    expect(parseChanges(formatChanges(changes.value))).toEqual(changes);
  });

  it('keeps words with both kinds of quotes together', () => {
    const value = `title=it's "so"`;
    const text = formatChanges({ ...NO_VARIANT_CHANGES, set: [value] });
    expect(splitWords(text)).toEqual({ ok: true, value: ['--set', value] });
  });

  it.each([
    ['--seed 5', 'expected --set, --on, --off or --do, got "--seed"'],
    ['--off', '--off: its value is missing'],
    [`--set 'a`, `a closing ' is missing`],
  ])('%s is refused: %s', (text, error) => {
    expect(parseChanges(text)).toEqual({ ok: false, error });
  });
});

describe('applyVariantChanges', () => {
  it('switches rules, sets fields and adds commands in order', () => {
    const changed = applyVariantChanges(scenario, {
      set: ['workload.threads=3'],
      on: [],
      off: ['R-SORT'],
      do: ['at=0.5s kill process=store-2'],
    });
    if (!changed.ok) throw new Error(changed.error);
    expect(ruleHolds(changed.value.rules, 'R-SORT')).toBe(false);
    expect(changed.value.workload[0]?.threads).toBe(3);
    expect(changed.value.commands[0]).toEqual({ at: 500_000, do: 'kill', process: 'store-2' });
    expect(changed.value.seed).toBe(scenario.seed);
  });

  it.each([
    [{ off: ['R-NONE'] }, '--off R-NONE: '],
    [{ set: ['workload.threads=-1'] }, '--set workload.threads=-1: '],
    [{ do: ['at=1s explode'] }, '--do "at=1s explode": no action'],
  ])('names the change that cannot be: %j', (changes, start) => {
    const failed = applyVariantChanges(scenario, { ...NO_VARIANT_CHANGES, ...changes });
    expect(failed.ok ? '' : failed.error).toContain(start);
  });
});
