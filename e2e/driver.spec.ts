import { execFileSync } from 'node:child_process';
import { openDemo } from '../src/playwright/index.ts';
import { expect, inspector, freshTest as test } from './helpers.ts';
import { showPixels } from './cheap-page.ts';
import { lacksFfmpeg } from './ffmpeg.ts';
import { TOOL_PANEL_IDS } from '../src/scenario/link/viewpoint.ts';
import { exactly, say, startingWith, youKilled } from './strings.ts';

/** The driver on a page that it is given. `scripts/pack.test.mjs` has it start its own browser and server, and record. */
const QUICKLY = { url: './', pace: 0, rate: 5, timeout: '1m' } as const;

test('the driver clicks the verbs under a visible pointer, and stops at exact moments', async ({ page }) => {
  const demo = await openDemo('first-light', { ...QUICKLY, page, at: '2s', theme: 'dark' });
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await demo.caption('Watch [[region:2|this one]].');
  expect(await demo.sentence()).toBe('Watch this one.');

  expect(await demo.split({ region: 2, wait: false })).toMatch(/^You .*split Region 2/);
  const tip = await page.locator('[data-pointer]').boundingBox();
  const under = await page.evaluate(
    (at) => document.elementFromPoint(at?.x ?? 0, at?.y ?? 0)?.closest('button')?.textContent,
    tip,
  );
  expect(under).toMatch(/^Split/);
  expect(await demo.raftide.moment()).toMatchObject({ at: 2_000_000, playing: false });

  expect(await demo.waitFor('leader region=7')).toContain('Region 7');
  const { at } = await demo.raftide.moment();
  await demo.seek('2s');
  expect(await demo.raftide.runUntil('leader region=7')).toMatchObject({ value: { at } });

  await demo.seek('4s');
  await demo.play('250ms');
  const closing = await demo.moveLeader({ region: 1, store: 2 });
  expect(closing).toMatch(/^You transferred .*\. .*\d ms/);
  expect(await demo.sentence()).toBe(closing);
  await demo.choose('store:3', /^Kill/, { wait: false });
  expect(await demo.waitForSentence('store 3')).toMatch(/^You /);
  expect(await demo.raftide.commands()).toEqual([
    { at: 2, action: 'splitRegion region=2' },
    { at: 4.25, action: 'transferLeader region=1 store=2' },
    { at: expect.any(Number), action: 'kill process=store-3' },
  ]);
  // These were the words of Freeze up to release 0.5.
  await demo.choose('process:capture-b', exactly(say.offers.pause('capture B')), { wait: false });
  expect((await demo.raftide.commands()).at(-1)?.action).toBe('pause process=capture-b');
  expect(await page.evaluate(() => localStorage.getItem('raftide.theme'))).toBeNull();
});

test('with the dock open the driver uses the same verbs, menus and palette, and the script stays @full', async ({
  page,
}) => {
  const demo = await openDemo('#/first-light?t=2s&look=instruments', { ...QUICKLY, page });
  await demo.caption('Mine.');
  expect(await demo.sentence()).toBe('Mine.');
  await demo.merge({ region: 2, wait: false });
  await demo.killCapture({ capture: 'capture-b', wait: false });
  await demo.do('put key=a value=b', { wait: false });
  await demo.do({ do: 'scan' }, { wait: false });
  expect((await demo.raftide.commands()).slice(0, 4).map(({ action }) => action)).toEqual([
    'mergeRegion region=2 target=3',
    'kill process=capture-b',
    'put key=a value=b',
    'scan',
  ]);
  await expect(page.getByRole('tabpanel')).toBeVisible();
  const before = await demo.raftide.commands();
  expect(before.filter(({ at }) => at > 2)).not.toEqual([]);
  await demo.split({ region: 5, wait: false });
  expect(await demo.raftide.commands()).toHaveLength(before.length + 1);
  await demo.show({ look: 'story' });
  await expect(page.getByRole('tabpanel')).toHaveCount(0);
  await demo.select('store:2');
  await demo.show({ view: 'inspector' });
  await expect(inspector(page)).toContainText('Store 2');
});

test('a mistake in a demo is one line, and the demo can go on @full', async ({ page }) => {
  const demo = await openDemo('first-light', { ...QUICKLY, page, at: '2s' });
  const mistakes: [() => Promise<unknown>, RegExp][] = [
    [
      () => demo.open('first-lihgt'),
      /^open: there is no built-in scenario "first-lihgt" \(did you mean first-light\?\)$/,
    ],
    [() => demo.open({ v: 1, id: 'mine', sed: 3 }), /^open: .*sed.*$/],
    [() => demo.select('store-1'), /^select: "store-1" does not match anything \(did you mean store:1.*$/],
    [() => demo.split(2 as never), /^split: expected { region, wait, keepScript }, got 2$/],
    [() => demo.split({ region: 99 }), /^split: "region:99" does not match anything.*$/],
    [() => demo.moveLeader({ region: 1, store: 1 }), /^moveLeader: refused: .*lead.*$/],
    [
      () => demo.choose('store:1', 'Explode'),
      /^choose: store:1 does not offer "Explode"; it offers: .*Kill.*$/,
    ],
    [() => demo.choose('store:1', say.offers.labels.restart), /^choose: refused: store 1 is running$/],
    [() => demo.do('kil process=store-1'), /^do: .*did you mean kill.*$/],
    [() => demo.do('restart process=store-1'), /^do: .*store-1.*$/],
    [() => demo.seek(2 as never), /^seek: expected a time with a unit, such as "1.5s", got 2$/],
    [() => demo.waitFor('leeder'), /^waitFor "leeder": .*$/],
    [() => demo.show({ theme: 'blue' as never }), /^theme: expected one of system, light, dark, contrast.*$/],
    [() => demo.record('talk.avi'), /^record: expected a file that ends in .mp4.*$/],
  ];
  for (const [mistake, line] of mistakes) await expect(mistake()).rejects.toThrow(line);
  expect(await demo.raftide.moment()).toMatchObject({ at: 2_000_000 });

  await demo.open({ v: 1, id: 'short', untilUs: '300ms' });
  await expect(demo.killCapture()).rejects.toThrow('killCapture: refused: none here');
  await expect(demo.waitFor('violation')).rejects.toThrow(say.until.never);
  await expect(demo.waitForSentence('never')).rejects.toThrow(/: the run has stopped; the page says ".*"$/);

  const hasty = await openDemo('first-light', { page, pace: 0, rate: 0.001, timeout: '300ms' });
  await expect(hasty.waitFor('violation')).rejects.toThrow(
    /: not within the timeout of 0.3 s; the run is at/,
  );
  await expect(hasty.waitForSentence('never')).rejects.toThrow('not within 0.3 s');
});

test("an action is answered with its own sentence, though the script's next command comes first @full", async ({
  page,
}) => {
  const demo = await openDemo('first-light', { ...QUICKLY, page, at: '4.9s' });
  const sentence = await demo.do('kill process=capture-b');
  expect(sentence).toMatch(/^You killed capture B\. .* behind/);
  expect((await demo.raftide.moment()).at).toBeGreaterThan(8_000_000);
  expect(await demo.sentence()).toBe(sentence);
  // The script moved a leader at 8 s, which is no step of the capture's death.
  await expect(page.locator('.story-steps')).toContainText(say.story.steps.leaseRunsOut);
  await expect(page.locator('.story-steps')).not.toContainText('times out');
  await demo.seek('16.1s');
  expect(await demo.sentence()).toMatch(/^The script /);

  await demo.open('first-light');
  await demo.show({ rate: 20, look: 'instruments' });
  await demo.seek('3s');
  expect(await demo.do('kill process=store-1', { wait: false })).toMatch(startingWith(youKilled('store 1')));
  expect(await demo.raftide.sentence()).toBe(await demo.sentence());
  await demo.raftide.undo();
  expect(await demo.do('pauseChangefeed changefeed=cf-1')).toMatch(/^You paused /);
});

test("the driver opens one's own document with any tool @full", async ({ page }) => {
  const demo = await openDemo({ v: 1, id: 'mine' }, { ...QUICKLY, page, look: 'instruments' });
  await expect(page.getByRole('tabpanel')).toBeVisible();
  for (const view of TOOL_PANEL_IDS) {
    await demo.show({ view });
    await expect.poll(() => page.url()).toContain(`tool=${view}`);
    expect(await demo.sentence()).not.toBe('');
  }
});

test('two simulated seconds at rate 1 are two seconds of video, however slow the machine is @full', async ({
  page,
}, info) => {
  test.skip(lacksFfmpeg(), 'no ffmpeg');
  const size = { width: 720, height: 480 };
  const demo = await openDemo('first-light', { ...QUICKLY, page, at: '0.5s', rate: 1, pace: 1, size });
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: 3 });
  const file = info.outputPath('two.mp4');
  await showPixels(page);
  await demo.record(file);
  await demo.play('2s');
  await demo.hold('1s');
  await demo.stopRecording();

  const framesOf = (filter: string) =>
    execFileSync('ffmpeg', ['-v', 'error', '-i', file, '-vf', filter, '-f', 'framecrc', '-'], {
      encoding: 'utf8',
    }).match(/^0,/gm)?.length ?? 0;
  expect(Math.abs(framesOf('null') - 90)).toBeLessThanOrEqual(1);
  // Of frames that look alike, `mpdecimate` keeps the first.
  expect(framesOf('trim=end=2,mpdecimate')).toBeGreaterThanOrEqual(59);
  expect(framesOf('trim=start=2.4,mpdecimate')).toBe(1);

  // The page's clock runs again.
  await demo.play('100ms');
  expect(await demo.raftide.moment()).toMatchObject({ at: 2_600_000 });
});
