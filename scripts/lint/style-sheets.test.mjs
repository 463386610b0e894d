import { expect, test } from 'vitest';
import { FEATURE_SHEETS } from './class-names.ts';

test('the page has feature sheets to check', () => {
  expect(FEATURE_SHEETS.length).toBeGreaterThan(0);
});

test.each(FEATURE_SHEETS)('%s is in the features layer, and uses only named breakpoints', (_, css) => {
  // The formatter indents everything inside a block, so the unindented lines are the sheet's top level.
  const topLevel = css.replaceAll(/\/\*[^]*?\*\//g, '').match(/^\S.*/gm);
  expect(topLevel).toEqual([
    expect.stringMatching(/^@import '[./]+theme\/cascade\.css';$/),
    '@layer features {',
    '}',
  ]);
  const conditions = (css.match(/@media[^{]*/g) ?? []).flatMap((query) => query.split(/,|\band\b/));
  const unnamed = conditions.filter(
    (condition) =>
      condition.includes('width') && !/\(width (<|>=) theme\(--breakpoint-[a-z-]+\)\)/.test(condition),
  );
  expect(unnamed).toEqual([]);
});
