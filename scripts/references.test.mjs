import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { deadReferences, projectOf } from './references.mjs';
import { listFiles, readSource, root } from './sources.mjs';
import { deadLinks } from './links.mjs';
import { CATALOGUE } from '../src/scenario/library/catalogue.ts';

const atRoot = readdirSync(root, { withFileTypes: true })
  .filter((entry) => entry.isFile())
  .map((entry) => entry.name);
const files = [
  ...atRoot,
  ...['src', 'docs', 'scripts', 'tests', 'e2e', 'examples', 'public'].flatMap((folder) =>
    listFiles(folder, /./),
  ),
];
const pages = Object.fromEntries(
  ['README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', ...listFiles('docs', /\.md$/)].map((file) => [
    file,
    readSource(file),
  ]),
);
const protocols = listFiles('docs/protocols', /\.md$/).map(readSource).join('');
const project = projectOf(files, pages);

describe('references', () => {
  test('lead a reader somewhere, in code and in documents', () => {
    const texts = files.filter((file) => /\.(tsx?|mjs|md)$/.test(file));
    expect(texts.length).toBeGreaterThan(500);
    expect(texts.flatMap((file) => deadReferences(file, readSource(file), project))).toEqual([]);
  });

  test('that are links of a page lead to a file and a heading', () => {
    expect(files.filter((file) => file.endsWith('.md')).flatMap((file) => deadLinks(root, file))).toEqual([]);
  });

  test('to the command line work with the installed package, outside the pages for contributors', () => {
    const lines = Object.entries(pages)
      .filter(([file]) => !file.startsWith('docs/internals/'))
      .flatMap(([file, text]) => text.split('\n').map((line) => `${file}: ${line}`));
    expect(lines.filter((line) => /npm run (-s )?raftide -- +[a-z-]/.test(line))).toEqual([]);
  });

  test('from docs/protocols/ to stories name stories of the library', () => {
    const stories = [...protocols.matchAll(/^\|.*\| ((?:`[a-z\d-]+`(?:, )?)+) +\|$/gm)].flatMap(
      ([, cell = '']) => cell.replaceAll('`', '').split(', '),
    );
    expect(stories.length).toBeGreaterThan(30);
    expect(stories.filter((id) => !CATALOGUE.some((story) => story.id === id))).toEqual([]);
  });
});

const small = projectOf(
  [
    'docs/protocols/regions.md',
    'src/raft/log.ts',
    'src/raft/script/format.ts',
    'src/sim/world.ts',
    'scripts/import-rules.mjs',
  ],
  { 'docs/protocols/regions.md': '# Regions\n\n## Region epoch\n\n| H4a | a history | `h4a` |\n' },
);

describe('a reference', () => {
  // In two pieces, so that this file passes the first test.
  test.each([
    ['to notes that no reader has', '// As in fac' + 'ts 3.8.\n'],
    ['to a section of them', '// (fac' + 'ts §8)\n'],
    ['to a design that no reader has', '// DES' + 'IGN §1.7\n'],
    ['to a numbered bug', 'it("sends nothing (B' + '-21)", go);\n'],
    ['to a numbered invariant', '// I' + '-C1\n'],
    ['to an entry that is not there', '// docs/protocols/regions.md#' + 'epochs\n'],
    ['to a history that is not there', '// H' + '9\n'],
    ['to a file that is not there', '/** See `former' + '.ts`. */\n'],
    ['to a file of another folder by its name alone', '/** See world' + '.ts. */\n'],
    ['to a path that is not there', 'go(); // script/text' + '.ts\n'],
    ['to a folder that is not there', '// src/att' + 'ic/\n'],
  ])('%s is dead', (_what, source) => {
    expect(deadReferences('src/raft/a.ts', source, small)).toHaveLength(1);
  });

  test.each([
    '// docs/protocols/regions.md#region-epoch, H4a; what is known: facts, figures',
    '// log.ts, script/format.ts, sim/world.ts, scripts/import-rules.mjs and src/raft/',
    '// tikv: src/storage/mod.rs, tikv#12156, Raft thesis, 3.6; *.test.ts',
    'const path = "gone.ts";',
  ])('is alive: %s', (source) => {
    expect(deadReferences('src/raft/a.ts', source, small)).toEqual([]);
  });

  test('to a folder counts in Markdown, where it stands in backquotes', () => {
    expect(deadReferences('docs/a.md', 'See `raft/script/`.\n', small)).toEqual([]);
    expect(deadReferences('docs/a.md', 'See `raft/scr' + 'ipts/`.\n', small)).toEqual([
      'docs/a.md:1: there is no raft/scripts',
    ]);
  });
});
