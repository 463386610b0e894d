import { expect, test } from 'vitest';
import { Rng } from '../../src/base/rng.ts';
import type { Engine } from '../../src/engine/index.ts';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import { parseAction } from '../../src/scenario/actions/parse-action.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { CATALOGUE } from '../../src/scenario/library/catalogue.ts';
import { holdsUntil } from '../../src/ui/narration/script.ts';
import { toldOf } from '../../src/ui/narration/testing.ts';
import { GOLDEN_MS, readGolden, runDigestOf, THOROUGH } from '../goldens.ts';
import { partOf } from '../matrix.ts';

/** A story is played once with history, as on the page: a visitor acts, undoes that, and seeks. The fingerprint must not change. */

const GOLDEN_US = GOLDEN_MS * US_PER_MS;
const TOO_LARGE_TO_ACT_IN = ['large', 'huge'];

const stories = new Set([...partOf([...THOROUGH]), ...partOf(CATALOGUE, 24).map(({ id }) => id)]);

test.each([...stories])('%s is the same after undone actions and random seeks', (id) => {
  const scenario = storyOf(id);
  const engine = engineOf({ ...scenario, stopOnViolation: false });
  if (!TOO_LARGE_TO_ACT_IN.includes(id)) {
    const { commands } = engine.doc;
    expectKillToBeTold(engine, scenario);
    engine.rewrite(commands);
    expectSuggestionsToBePossible(engine);
  }
  seekAtRandom(engine, THOROUGH.includes(id) ? 4 : 1);
  engine.advance(GOLDEN_US);
  expect(runDigestOf(engine)).toEqual(runDigestOf(readGolden(id)));
});

/** Kills the store with the most leaders. The captions must give way to a sentence that is true of this run. */
function expectKillToBeTold(engine: Engine, scenario: ScenarioDoc): void {
  const at = Math.min(scenario.untilUs / 2, 2 * US_PER_S);
  engine.advance(at);
  const { stores, regions } = engine.frame();
  const led = (store: number) => regions.filter(({ leader }) => leader === store).length;
  const victim = stores
    .filter(({ cluster, health }) => cluster === 'upstream' && health === 'up')
    .sort((a, b) => led(b.id) - led(a.id))[0];
  if (victim === undefined || engine.ended) return;
  const done = engine.act({ do: 'kill', process: victim.process });
  expect(done.ok).toBe(true);
  const until = holdsUntil(scenario, engine.doc, engine.doc.commands);
  expect(until).toBe(engine.at);
  engine.advance(Math.min(scenario.untilUs, at + 1_500_000));
  const { plain } = toldOf(engine, scenario);
  expect(plain).toMatch(new RegExp(`^You killed store ${victim.id}\\.`));
  // What it says of leaders and of checks is counted again, in the frame and in the report.
  const leaderless = engine
    .frame()
    .regions.flatMap(({ id, leader, stores: on }) => (leader === 0 && on.includes(victim.id) ? [id] : []));
  const named = /Regions? ([\d, and]+) ha(?:s|ve) no leader/.exec(plain)?.[1]?.match(/\d+/g)?.map(Number);
  expect(named ?? leaderless).toEqual(leaderless);
  expect(plain.includes('It led no Region') ? led(victim.id) : 0).toBe(0);
  expect(plain.includes('A guarantee is broken')).toBe(
    engine.marks().some((mark) => mark.kind === 'violation' && mark.at >= at),
  );
}

/** What a caption suggests can be done as long as the page offers it. */
function expectSuggestionsToBePossible(engine: Engine): void {
  const { beats, commands, untilUs } = engine.doc;
  if (beats.every(({ tryNext }) => tryNext === undefined)) return;
  for (let at = 0; at <= untilUs && at < GOLDEN_US; at += US_PER_S) {
    engine.seek(at);
    const { tryNext } = engine.caption();
    const action = parseAction(tryNext);
    // Only an open-ended engine goes on after the end; `free-play.test.ts` clicks there.
    if (engine.ended || !action.ok || engine.impossible(action.value) !== null) continue;
    expect(engine.act(action.value), `${tryNext} at ${at} µs`).toEqual({ ok: true, value: null });
    engine.rewrite(commands);
  }
}

/** Advances in random portions before each seek. */
function seekAtRandom(engine: Engine, seeks: number): void {
  const rng = Rng.fromSeed(engine.doc.seed).fork(`golden/${engine.doc.id}`);
  for (let i = 0; i < seeks; i++) {
    const goal = rng.below(GOLDEN_US);
    while (!engine.ended && engine.at < goal) engine.advance(goal, rng.between(1, 3_000));
    engine.seek(rng.below(engine.newest + 1));
  }
}
