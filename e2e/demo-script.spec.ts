import { compileFunction } from 'node:vm';
import type { Page } from '@playwright/test';
import { Rng } from '../src/base/rng.ts';
import { libraryDoc, withTimers } from '../src/package/index.ts';
import { DemoError, openDemo } from '../src/playwright/index.ts';
import type { Demo, runDemo } from '../src/playwright/index.ts';
import { decodeLink } from '../src/scenario/link/codec.ts';
import { partOf } from '../tests/matrix.ts';
import { demoOn } from './demo.ts';
import { chooseInTimers, expect, momentOf, open, test } from './helpers.ts';
import { say } from './strings.ts';

/** Share's Playwright script must repeat what a visitor did. `scripts/pack.test.mjs` runs one from the installed package. */

const AWKWARD = 'it\'s `${1}` "a" \\\n';
const OWN = {
  v: 1,
  id: 'mine',
  title: AWKWARD.trim(),
  cluster: { splitKeys: ['h', 'p'] },
  workload: [{ kind: 'mixed', id: 'load', threads: 2, thinkUs: '50ms' }],
  commands: [{ at: '3s', do: 'put', key: 'k', value: 'scripted' }],
};
const RUNS = { 'a story': 'a-store-dies', 'a design': 'dr-undo', 'a scenario of one’s own': OWN };
const SEEDS = partOf([1, 2, 3, 4], 4);
const MOVES = 6;

/** One thing that a visitor might do. */
async function move(demo: Demo, rng: Rng): Promise<unknown> {
  const pick = <T>(items: readonly T[]) => items[rng.below(items.length)];
  const regions = (await demo.raftide.frame())?.regions.filter(({ cluster }) => cluster === 'upstream') ?? [];
  const verb = () => demo.verb(pick(['split', 'merge', 'move', 'kill']) ?? '', `region:${pick(regions)?.id}`);
  const moves = [
    verb,
    verb,
    verb,
    verb,
    () => demo.choose(`region:${pick(regions)?.id}`, /^(Split|Merge)/),
    () => demo.choose(`store:${1 + rng.below(3)}`, /^Freeze/),
    () => demo.do({ do: 'put', key: `k'"\`${rng.below(9)}`, value: AWKWARD }),
    () => demo.show({ look: pick(['story', 'instruments'] as const) ?? 'story' }),
    () => demo.raftide.undo(),
  ];
  // A refused action changes nothing, as for a visitor.
  return pick(moves)?.().catch((error: unknown) =>
    error instanceof DemoError ? null : Promise.reject(error),
  );
}

async function sharedScript(page: Page): Promise<string> {
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox', { name: say.palette.title }).fill('video');
  await page.keyboard.press('Enter');
  const source = page.getByRole('textbox', { name: say.sharing.demo });
  await expect(source).toHaveValue(/runDemo/);
  await expect(page.getByRole('button', { name: say.sharing.saveScript('demo.mjs') })).toBeInViewport();
  const script = await source.inputValue();
  await page.keyboard.press('Escape');
  return script;
}

/** Runs a script on the test's page, fast and without its video. */
async function runOn(page: Page, script: string): Promise<void> {
  await open(page, '#/one-write?t=0s');
  const onPage: typeof runDemo = async (run, options, steps) => {
    const demo = await openDemo(run, { ...options, page, pace: 0, rate: 50 });
    demo.record = async () => undefined;
    await steps(demo);
  };
  const body = `return (async () => {${script.replaceAll(/^import .*$/gm, '')}})()`;
  await compileFunction(body, ['runDemo', 'libraryDoc', 'withTimers'])(onPage, libraryDoc, withTimers);
}

/** What the page's link holds, and the run's fingerprint at that moment. */
async function linkedRun(page: Page) {
  const link = await page.evaluate(() => window.raftide.link());
  const decoded = link.ok ? await decodeLink(link.value) : link;
  if (!decoded.ok) throw new Error(decoded.error);
  const { commands, rules, config } = decoded.value.doc;
  return { commands, rules, config, ...(await momentOf(page)) };
}

async function expectReplay(page: Page): Promise<string> {
  const visited = await linkedRun(page);
  const script = await sharedScript(page);
  await test.step(script, () => runOn(page, script));
  expect(await linkedRun(page), script).toEqual(visited);
  return script;
}

for (const [name, run] of Object.entries(RUNS))
  for (const seed of SEEDS)
    test(`the script of random clicks in ${name} ends with the link's commands and fingerprint, seed ${seed}`, async ({
      page,
    }) => {
      const rng = Rng.fromSeed(seed).fork(name);
      const demo = await demoOn(page, run, { wait: false });
      let atMs = 1_500;
      const commands = async () => JSON.stringify(await demo.raftide.commands());
      const scripted = await commands();
      // The moves may undo each other, and a script without a click would prove little.
      for (let moves = 0; moves < MOVES || (await commands()) === scripted; moves++) {
        await demo.seek(`${atMs}ms`);
        await move(demo, rng);
        atMs += rng.below(4) === 0 ? 0 : 20 + rng.below(500);
      }
      await demo.seek(`${atMs + 100}ms`);
      expect(await expectReplay(page)).toMatch(/demo\.(split|merge|moveLeader|killCapture|verb|do)\(/);
    });

const DESIGN_CLICKS = [
  ['fr-vs-leader', 1, [['kill-agent', 'store:3'], ['kill-agent'], ['cut-agent'], ['cut-agent']]],
  ['capture-joins', 4.3, [['move-span'], ['add-capture']]],
  ['dr-undo', 5.7, [['disaster'], ['roll-back']]],
  ['ckpt-global-vs-partial', 2.2, [['slow-view', 'view:partial/rich'], ['query'], ['kill-node']]],
] as const;

for (const [story, fromS, clicks] of DESIGN_CLICKS)
  test(`the script clicks the buttons of ${story}`, async ({ page }) => {
    const demo = await demoOn(page, story, { wait: false });
    const seekTo = (step: number) => demo.seek(`${Math.round(1_000 * fromS) + 100 * step}ms`);
    for (const [step, [id, ref]] of clicks.entries()) {
      await seekTo(step);
      await demo.verb(id, ref);
    }
    await seekTo(clicks.length);
    const script = await expectReplay(page);
    expect(script.match(/(?<=demo\.(verb|do)\(')[^']+/g)).toEqual(clicks.map(([id]) => id));
  });

test('a switched rule, production timers and a caption come with the script', async ({ page }) => {
  const demo = await demoOn(page, 'a-store-dies', { at: '1s', wait: false });
  await demo.moveLeader({ region: 1, store: 2 });
  await demo.seek('1.1s');
  await demo.merge({ region: 4 });
  await demo.seek('1.2s');
  // It has too few keys for the button, but its menu sends the request.
  await demo.split({ region: 2 });
  await demo.seek('1.25s');
  await demo.show({ view: 'rules' });
  await page.getByRole('searchbox', { name: say.rules.filter }).fill('R-SORT');
  await page.getByRole('switch', { name: 'R-SORT', exact: true }).click();
  await chooseInTimers(page, say.timers.names.real);
  await expect.poll(async () => (await momentOf(page)).at).toBe(12_500_000);
  await demo.show({ view: 'script' });
  await page.getByRole('textbox', { name: say.author.newCaption }).fill('It\'s **`${this}`** "one"');
  await page.getByRole('button', { name: say.author.addButton }).click();

  const script = await expectReplay(page);
  expect(script).toContain("withTimers('a-store-dies', 'production')");
  expect(script).toContain('demo.moveLeader({ region: 1, store: 2');
  expect(await demo.sentence()).toBe('It\'s `${this}` "one"');
});

test('typed actions leave the run where it is, so that the next one keeps the script', async ({ page }) => {
  const demo = await demoOn(page, OWN, { at: '1s', wait: false, rate: 50 });
  for (const key of ['a', 'b', 'c']) await demo.do({ do: 'put', key, value: '1' });
  expect((await demo.raftide.commands()).map(({ at }) => at)).toEqual([1, 1, 1, 3]);
});
