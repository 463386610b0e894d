import { describe, expect, test } from 'vitest';
import { orThrow } from '../../model/arguments.ts';
import { RELEASE_NAME } from '../../model/release.ts';
import { presetLayout } from '../layouts/presets.ts';
import { aStoreDiesStory } from '../library/a-store-dies.ts';
import { libraryDoc } from '../library/index.ts';
import { readAddress, runAddress, writeAddress } from './address.ts';
import type { PageAddress } from './address.ts';
import { SCREEN_ROUTES } from './route.ts';

const VIEWPOINT = { at: 1_000, selection: null, clicks: [] };
const OWN = runAddress({ ...aStoreDiesStory, id: 'mine' }, { ...VIEWPOINT, clicks: [1], opens: 'edit' });
const LAYOUT = { ...presetLayout('standby'), id: 'mine', title: 'Mine, too' };

describe.each<PageAddress>([
  runAddress(aStoreDiesStory, { ...VIEWPOINT, versus: "--set 'seed=2'" }),
  OWN,
  { kind: 'home' },
  { kind: 'course' },
  { kind: 'new' },
  { kind: 'path', design: 'basics', step: 1, viewpoint: { at: null, selection: null }, isQuestion: true },
  { kind: 'path', design: 'undo', step: 3, viewpoint: { at: 7, selection: null, stop: 2 } },
  runAddress(aStoreDiesStory, {
    ...VIEWPOINT,
    stageView: 'sorter',
    changefeed: 'cf-2',
    pinnedLog: 3,
    brokenRule: 'R-SORT',
  }),
  { kind: 'hunt', rule: null },
  { kind: 'hunt', rule: 'R-VOTE-LOG-CHECK' },
  { kind: 'layouts', request: { of: [LAYOUT, 'three-zones'], load: 'raw' } },
])('an address of the kind $kind', (address) => {
  test('names its release, and opens as people paste it', async () => {
    const link = `https://example.org/raftide/?embed=v1${orThrow(await writeAddress(address))}`;
    const pasted = [
      link,
      `(${link}).`,
      `[here](${link})`,
      link.replaceAll('&', '&amp;'),
      link.replaceAll(/.{20}/g, '$&\r\n> '),
    ];
    for (const text of pasted)
      expect(orThrow(await readAddress(text)), text).toEqual({
        address,
        ignored: [],
        origin: { linkFingerprint: null, mayDiffer: false, release: RELEASE_NAME },
      });
  });

  test.each(['', '0.2', 'latest', '../0.2.0', '0.2.0/x', '0.2.0%0A'])(
    'opens without r=%s, and says so',
    async (bad) => {
      const link = orThrow(await writeAddress(address)).replace(`r=${RELEASE_NAME}`, `r=${bad}`);
      const read = orThrow(await readAddress(link));
      expect([read.address.kind, read.origin.release, read.ignored]).toEqual([
        address.kind,
        undefined,
        ['r'],
      ]);
    },
  );
});

test.each([
  ['#/layouts.', 'layouts'],
  ['#/layouts/?of=three-zones%2Cstandby).', 'layouts'],
  ['#/course/', 'course'],
  ['#/course/3,', 'path'],
  ['#/hunt!', 'hunt'],
  ['<#/new>', 'new'],
])('%s opens without a release', async (text, kind) => {
  expect(orThrow(await readAddress(text))).toMatchObject({ address: { kind }, ignored: [] });
});

test.each([
  ['#/layouts?of=three-zone', 'the presets are'],
  ['#/layouts?of=hunt', 'no topology "hunt"'],
  ['#/course/11', 'a chapter from 1 to 10'],
  ['#/hunt/R-NONE', 'a rule such as'],
  ['#/new/one', 'nothing after #/new/'],
  ['#/a-later-story?r=99.0.0', `made with Raftide 99.0.0, and this is ${RELEASE_NAME}`],
])('%s is refused', async (text, words) => {
  expect(await readAddress(text)).toEqual({ ok: false, error: expect.stringContaining(words) });
});

test('a payload can carry the release and the clicks', async () => {
  const link = orThrow(await writeAddress(OWN, { packsOrigin: true }));
  expect(link).toMatch(/\?t=0\.001s&edit$/);
  expect(orThrow(await readAddress(link))).toMatchObject({ address: OWN, origin: { release: RELEASE_NAME } });
});

test('no link is made that would not open', async () => {
  const link = await writeAddress(runAddress({ ...aStoreDiesStory, title: 'x'.repeat(200) }));
  expect(link).toEqual({ ok: false, error: expect.stringContaining('title: expected') });
});

test('no story is hidden by a screen of its name', () => {
  expect(SCREEN_ROUTES.filter((word) => libraryDoc(word) !== null)).toEqual([]);
});
