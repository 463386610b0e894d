import fc from 'fast-check';
import { afterEach, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import type { Fork } from '../../src/model/fork.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { overlaps } from '../../src/ui/base/geometry.ts';
import { layoutHistory } from '../../src/ui/breaking/fork/history/layout.ts';
import { tellFork } from '../../src/ui/breaking/fork/tell-fork.ts';
import { tellHistory } from '../../src/ui/breaking/fork/history/tell-history.ts';
import { runBoth, type Both } from '../../src/ui/breaking/run-both.ts';
import { ruleById } from '../../src/ui/state/rules.ts';
import { speak } from '../../src/ui/strings/index.ts';
import { partOf } from '../matrix.ts';
import { bothOf, forkOf, startEngine } from './broken.ts';
import { falsehoodsIn } from './history-judge.ts';
import { RACES } from './races.ts';

afterEach(() => speak('en'));

async function raceOf(rule: string) {
  const both = await bothOf(rule);
  const fork = await forkOf(both);
  return { both, fork, history: must(fork.history, 'a history') };
}

/** Labels that lie on another, leave the picture, or found no place. */
async function badLabelsIn(both: Both, fork: Fork): Promise<string[]> {
  const bad: string[] = [];
  for (const language of ['zh', 'en'] as const) {
    await speak(language);
    const told = tellHistory(fork, must(fork.history, 'a history'), tellFork(fork, both).names);
    for (const width of [870, 1320, 1870]) {
      const { bars, marks, flights, overlaps: shaded, saved } = layoutHistory(told, width, 280);
      const labels = [...bars, ...marks, ...flights, ...shaded, ...(saved?.marks ?? [])].flatMap(
        ({ text }) => (text === null || text.words === '' ? [] : text),
      );
      for (const [i, { words, box }] of labels.entries()) {
        const isOutside = box.x < 0 || box.x + box.w > width;
        const isCovered = labels.slice(0, i).some((other) => overlaps(other.box, box));
        if (isOutside || isCovered || /undefined|NaN/.test(words)) bad.push(`${words} at ${width}`);
      }
      const placed = labels.map(({ words }) => words);
      for (const { label } of [...told.flights, ...told.overlaps])
        if (label !== '' && !placed.includes(label) && width > 1000) bad.push(`no place for ${label}`);
    }
  }
  return bad;
}

test.each(partOf(RACES, 8))(
  '%s: every bar and arrow is in its run, and no label covers another',
  async (rule) => {
    const { both, fork, history } = await raceOf(rule);
    expect(history.bars.length).toBeGreaterThan(0);
    expect(falsehoodsIn(both.scenario, history, fork.origin.at)).toEqual([]);
    expect(await badLabelsIn(both, fork)).toEqual([]);
  },
  120_000,
);

/** Another seed, and each moment of the script up to 40 ms later. */
function varied(story: ScenarioDoc, seed: number): ScenarioDoc {
  const moments = [...new Set(story.commands.map(({ at }) => at))];
  const delays = fc.sample(fc.nat(40_000), { seed, numRuns: moments.length });
  let last = 0;
  const later = moments.map((at, i) => (last = Math.max(last, at + (delays[i] ?? 0))));
  const commands = story.commands.map((each) => ({ ...each, at: later[moments.indexOf(each.at)] ?? 0 }));
  return { ...story, seed, commands };
}

test.each(partOf(RACES.toReversed(), 10))(
  '%s: so they are in a variation of its run',
  async (id) => {
    const rule = must(ruleById(id), 'the rule');
    const story = must(libraryDoc(rule.story), 'the story');
    // Some races are lost by chance, so this takes the first seed on which it is one.
    for (let seed = 101; seed <= 112; seed++) {
      const both = await runBoth(startEngine, rule, varied(story, seed));
      if (!both.ok || both.value === null) continue;
      const { history, origin } = await forkOf(both.value);
      if (history === null) continue;
      expect(falsehoodsIn(both.value.scenario, history, origin.at), `seed ${seed}`).toEqual([]);
      return;
    }
    expect.unreachable('no variation is a race');
  },
  180_000,
);

test('the judge notices a bar that is moved, and an arrow from another sender', async () => {
  const { both, fork, history } = await raceOf('R-READ-CTX-UNIQUE');
  const judge = (change: Partial<typeof history>) =>
    falsehoodsIn(both.scenario, { ...history, flights: [], bars: [], ...change }, fork.origin.at);
  for (const bar of history.bars) {
    const other = bar.lane === 'store-3' ? 'store-1' : 'store-3';
    expect(judge({ bars: [{ ...bar, lane: other }] }), `${bar.state} on ${other}`).not.toEqual([]);
    expect(judge({ bars: [{ ...bar, from: bar.from + 7 }] }), `${bar.state} later`).not.toEqual([]);
    const to = bar.to === null ? fork.origin.at - 7 : null;
    expect(judge({ bars: [{ ...bar, to }] }), `${bar.state} ends otherwise`).not.toEqual([]);
  }
  for (const flight of history.flights)
    expect(judge({ flights: [{ ...flight, from: 'pd-1' }] })).not.toEqual([]);
}, 120_000);

test('a late reply restores the lease of a leader that was replaced', async () => {
  const { history } = await raceOf('R-READ-CTX-UNIQUE');
  const reply = must(
    history.flights.find(({ at, sentAt }) => at - sentAt > 3_000_000),
    'the late reply',
  );
  expect(history.bars).toContainEqual(
    expect.objectContaining({
      state: 'lease',
      lane: reply.to,
      from: expect.closeTo(reply.at, -3) as number,
      to: null,
    }),
  );
  expect(history.overlaps.map(({ bars }) => bars.map((i) => history.bars[i]?.lane))).toEqual([
    ['store-1', 'store-2'],
  ]);
});

test('with the rule, a lease ends when its leader starts a merge', async () => {
  const { history } = await raceOf('R-LEASE-SUSPECT-EARLY');
  const bar = history.bars.findIndex(({ state }) => state === 'lease');
  expect(history.bars[bar]).toMatchObject({ lane: 'store-1', to: null });
  // The merge begins at 2.2 s.
  expect(history.differences).toContainEqual({ is: 'end', bar, at: expect.closeTo(2_230_000, -5) as number });
});

test('a lost lock stays as a bar while its transaction runs', async () => {
  const { history } = await raceOf('R-LOCKS-TRANSFER');
  const held = history.bars.find(({ state }) => state === 'lock');
  expect(history.bars).toContainEqual(
    expect.objectContaining({ state: 'lost-lock', lane: held?.lane, from: held?.to, to: null }),
  );
});
