import { RuleTester } from 'oxlint/plugins-dev';
import { describe, test } from 'vitest';
import plugin from '../lint-rules.ts';

RuleTester.describe = describe;
RuleTester.it = test;
const tester = new RuleTester({ languageOptions: { parserOptions: { lang: 'tsx' } } });

/** @param {keyof typeof plugin.rules} name @param {string[]} valid @param {[code: string, message: RegExp][]} invalid */
function testRule(name, valid, invalid) {
  const rule = /** @type {Parameters<RuleTester['run']>[1]} */ (/** @type {unknown} */ (plugin.rules[name]));
  tester.run(name, rule, {
    valid,
    invalid: invalid.map(([code, message]) => ({ code, errors: [{ message }] })),
  });
}

testRule(
  'style-in-one-place',
  [
    '<p className="flex gap-2 max-tablet:hidden @max-[640px]:invisible @2xl:grid" />',
    '<p className="btn px-2" />',
    '<p className="btn story-head only-a-hook" />',
    "<p className={isLast ? 'story-head' : 'contents'} />",
    "<p className={`story-head ${kind === 'flex' ? 'num' : ''}`} />",
  ],
  [
    ['<p className="story-head flex text-ink-2" />', /`story-head`, so move `flex text-ink-2`/],
    ['<p className="flex dock" />', /`dock`, so move `flex`/],
    ["<p className={`dock ${isWide ? 'max-tablet:px-[3px]' : ''}`} />", /move `max-tablet:px-\[3px\]`/],
    ["const BY_SIZE = { a: 'dock', b: '' }; <Menu className={`grid ${BY_SIZE[size]}`} />", /move `grid`/],
    ['<p className="max-[700px]:hidden" />', /use a breakpoint/],
    ['<p className="hover:md:flex" />', /use a breakpoint/],
  ],
);

testRule(
  'no-story-id-checks',
  ["column.name === 'balance'", 'scenario.id === other.id', "scenario.id === ''", 'open(aStoreDiesStory.id)'],
  [
    "scenario?.id === 'a-store-dies'",
    'aStoreDiesStory.id !== scenario?.id',
    "scenario.id === ('txn-fair-queue' satisfies StoryId)",
    "switch (story) { case 'ycsb-a': }",
    "['ycsb-a', 'balance'].includes(id)",
  ].map((code) => [code, /story's id/]),
);
