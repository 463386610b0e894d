import { describe, expect, test } from 'vitest';
import { CHECKS } from '../../src/checks/index.ts';
import { COMMANDS } from '../../src/cli/commands.ts';
import { FAULTS } from '../../src/faults/index.ts';
import { LIMIT_IDS } from '../../src/model/server-limits.ts';
import { SETTINGS } from '../../src/model/settings/index.ts';
import { ACTIONS } from '../../src/scenario/actions/index.ts';
import { libraryList } from '../../src/scenario/library/index.ts';
import { RULE_IDS } from '../../src/scenario/rules/index.ts';
import { TERMS } from '../../src/ui/strings/terms.ts';
import { readSource } from '../sources.mjs';
import { declared, meaningOf, propertyOf } from './declarations.ts';
import { prose, table } from './markdown.ts';
import { PAGES } from './pages.ts';
import { amount } from './units.ts';

const read = (name: string) => readSource(`docs/reference/${name}.md`);
const headings = (ids: readonly string[]) => ids.map((id) => `# \`${id}\`\n`);
const rows = (ids: readonly string[]) => ids.map((id) => `\n| \`${id}\` `);
const idsOf = (list: readonly { readonly id: string }[]) => list.map(({ id }) => id);

test.each(PAGES)('$file is up to date', async ({ file, text }) => {
  expect(readSource(file) === (await text()), `${file} is stale: run \`npm run docs\``).toBe(true);
});

describe('the reference names', () => {
  const settings = Object.entries(SETTINGS).flatMap(([server, own]) =>
    Object.keys(own).map((name) => `${server}.${name}`),
  );

  test.each([
    ['command', 'commands', headings([...COMMANDS.map(({ name }) => name), 'help', '--version'])],
    ['action', 'actions', headings(idsOf(ACTIONS))],
    ['fault', 'faults', headings(idsOf(FAULTS))],
    ['rule', 'rules', headings(RULE_IDS)],
    ['check', 'checks', headings(idsOf(CHECKS))],
    ['story', 'stories', headings(idsOf(libraryList()))],
    ['setting', 'settings', rows(settings)],
    ['limit', 'settings', rows(LIMIT_IDS)],
    ['term', 'glossary', TERMS.map(({ names }) => `\n**${names[0]}**`)],
  ])('every %s', (_what, name, wanted) => {
    const text = read(name);
    expect(wanted.length).toBeGreaterThan(5);
    expect(wanted.filter((each) => !text.includes(each))).toEqual([]);
  });

  test('every flag, under its command, with its meaning there or among the common flags', () => {
    const sections = read('commands').split('\n## ');
    const sectionOf = (heading: string) => sections.find((each) => each.startsWith(`${heading}\n`)) ?? '';
    const explainedIn = (section: string): string[] => section.match(/(?<=^\| `)--[\w-]+/gm) ?? [];
    const explainedOnce = explainedIn(sectionOf('Common flags'));
    expect(explainedOnce).toEqual([...new Set(explainedOnce)]);
    for (const { name, flags } of COMMANDS) {
      const section = sectionOf(`\`${name}\``);
      const common: string[] = /^\[Common flags].*/m.exec(section)?.[0].match(/--[\w-]+/g) ?? [];
      expect([...explainedIn(section), ...common].toSorted(), name).toEqual(Object.keys(flags).toSorted());
      expect(explainedOnce, name).toEqual(expect.arrayContaining(common));
    }
  });
});

test('a property without a doc comment is refused in one line, and does not borrow its neighbour’s', () => {
  const file = 'src/model/settings/setting.ts';
  expect(() => meaningOf(propertyOf(declared(file, 'Setting'), 'kind'))).toThrow(
    `${file}: Setting.kind needs a doc comment, which the reference prints`,
  );
});

test('a cell keeps what Markdown would take for its own', () => {
  const cell = prose('a|b <c> *d* _e f_g `h|*`');
  expect(table(['x'], [[cell]]).split('\n')[2]).toBe('| a\\|b \\<c> \\*d\\* \\_e f_g `h\\|*` |');
});

test.each([
  ['tickUs', 10_000_000, '10 s'],
  ['keepaliveTimeoutUs', 1_300_000, '1,300 ms'],
  ['regionSplitBytes', 268_435_456, '256 MiB'],
  ['bytesPerS', 500_000_000, '500 MB/s'],
  ['batchMax', 8_192, '8,192'],
])('%s of %d reads as %s', (name, value, text) => {
  expect(amount(name, value)).toBe(text);
});
