import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { examplePdCtlOutput } from '../dump/example.ts';
import { changefeedText, clusterFromTexts, findingSentencesOf } from '../dump/testing.ts';
import { type InspectReport, sentenceInEnglish } from '../headless/inspect.ts';
import { nodeIo } from './node-io.ts';
import { cli } from './testing.ts';

const files = { dump: examplePdCtlOutput(), changefeed: changefeedText('warning', 900), prose: 'hello' };
const inspect = (...words: string[]) => cli(['inspect', ...words], { files });

test('prints every sentence of the page, as text and as JSON, and no sink address', async () => {
  const text = await inspect('changefeed', 'dump');
  const json = await inspect('changefeed', 'dump', '--json');
  expect([text.code, json.code]).toEqual([0, 0]);
  for (const words of findingSentencesOf(clusterFromTexts(files.dump, files.changefeed)).map(
    sentenceInEnglish,
  )) {
    expect(text.out.replaceAll(/\s+/g, ' ')).toContain(words);
    expect(json.out).toContain(words);
  }
  expect(JSON.parse(json.out)).toHaveProperty('sections.0.facts.0.regions', [64]);
  expect(text.out + json.out).not.toMatch(/hunter2|ledger/);
});

test('takes a price and a zone label', async () => {
  expect((await inspect('dump', '--json', '--price', '0.1')).out).toContain('$1,313 in 30 days');
  expect((await inspect('dump', '--zone-label', 'Host')).out).toContain('If machine-3 goes down');
});

test('a document has real names only when they are asked for', async () => {
  expect((await inspect('dump', '--document')).out).not.toMatch(/north|t108|r700000/);
  expect((await inspect('dump', '--document', '--keep-names')).out).toMatch(/north.*t108:r700000/s);
});

test.each([
  [['prose'], 'prose: nothing recognized; expected'],
  [['dump', '--price', 'low'], '--price: expected dollars'],
  [['dump', '--zone-label', 'rack'], '(host, zone), got "rack"'],
  [['changefeed', '--document'], 'changefeed: A simulation needs every store'],
])('refuses %j with one line', async (words, line) => {
  const { code, err } = await inspect(...words);
  expect([code, err.trim().split('\n')]).toEqual([2, [expect.stringContaining(line)]]);
});

test('a plan hides nothing that is broken or at risk already', async () => {
  const problems = async (...words: string[]): Promise<string[]> => {
    const { sections } = JSON.parse((await inspect('dump', '--json', ...words)).out) as InspectReport;
    return sections
      .flatMap(({ topic, facts }) => (topic === 'plan' ? [] : facts))
      .flatMap(({ state, words: said }) =>
        state === 'broken' || state === 'risk' ? `${state} ${said}` : [],
      );
  };
  const today = await problems();
  expect(today.filter((each) => each.startsWith('risk')).length).toBeGreaterThan(1);
  expect(await problems('--plan', 'restart')).toEqual(today);
});

test.each([undefined, '1970-01-01T00:00:00Z'])(
  'an Offline store whose heartbeat is %s counts as dead (pd#712)',
  async (heartbeat) => {
    const stores = [1, 2, 3, 4].map((id) => ({
      store: { id, address: `192.0.2.${id}:20160`, state_name: id === 4 ? 'Offline' : 'Up' },
      status: { region_count: 900, last_heartbeat_ts: id === 4 ? heartbeat : '2026-03-09T12:00:00Z' },
    }));
    const { out } = await cli(['inspect', 'stores'], {
      files: { stores: JSON.stringify({ count: 4, stores }) },
    });
    expect(out).toMatch(/broken +Store 4 is Offline/);
    expect(out).not.toMatch(/ fine |Keep\s+it\s+running/);
  },
);

test('reads the short changefeed query of releases up to 6.1', async () => {
  const query =
    '{"state": "error", "tso": 432537600000000001, "checkpoint": "2022-04-15 05:20:00.000", "error": null}';
  expect((await cli(['inspect', 'query'], { files: { query } })).out).toContain('in state `error`');
});

const MIB = 1_048_576;
const padded = (mib: number, start = '') => `${start}${files.dump}${' '.repeat(mib * MIB)}`;
/** Test options with a heap that has room for 1 MiB of text. */
const SMALL_HEAP = {
  heapBytes: 25 * MIB,
  files: { fits: padded(0.5), large: padded(1), '-': padded(1), chinese: padded(0.5, '中\n') },
};

test.each([
  ['inspect large', 'large'],
  ['inspect -', 'standard input'],
  ['inspect fits fits', 'fits with 1 other file'],
  ['inspect chinese', 'chinese'],
  ['inspect fits large --document', 'large with 1 other file'],
  ['sweep merge large', 'large'],
])('%s refuses in one line what the heap cannot hold', async (line, named) => {
  expect(await cli(line.split(' '), SMALL_HEAP)).toMatchObject({
    code: 2,
    out: '',
    err: `raftide: ${named}: too large for a heap of 25 MiB; pass less text, or set NODE_OPTIONS=--max-old-space-size=4096\n`,
  });
});

test('a text that may not fit is read on a thread, whose full heap is one line too', async () => {
  expect((await cli(['inspect', 'fits'], SMALL_HEAP)).out).toBe((await inspect('dump')).out);
  expect(await cli(['inspect', 'fits'], { ...SMALL_HEAP, fillsHeap: true })).toMatchObject({
    code: 2,
    err: expect.stringMatching(/^raftide: fits: too large for a heap of 25 MiB.*\n$/),
  });
});

test('a file is refused by its size, and a stream once it has passed the bound', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'raftide-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'sparse');
  writeFileSync(path, '');
  truncateSync(path, 200 * MIB);
  for (const name of [path, '/dev/zero'])
    expect(await nodeIo().readBytes(name, MIB)).toMatchObject({ isTooLarge: true });
});
