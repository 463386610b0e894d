// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import { performClickedAction } from '../../src/engine/free-play.ts';
import { createEngine, type Engine } from '../../src/engine/index.ts';
import { storyOf } from '../../src/engine/testing.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import { parseAction } from '../../src/scenario/actions/parse-action.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { CATALOGUE } from '../../src/scenario/library/catalogue.ts';
import { rewindTargetOf } from '../../src/ui/base/playable.ts';
import { captionsValidUntil } from '../../src/ui/narration/caption-validity.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';
import { actionTargetRegion, defaultActionButtonVerbs } from '../../src/ui/narration/verbs.ts';
import { GOLDEN_MS, readGolden, runDigestOf, THOROUGH } from '../goldens.ts';
import { partOf, TEST_ALL } from '../matrix.ts';

/** A story is played once with history, as on the page: a visitor acts, undoes that, and seeks. The fingerprint must not change. Then the visitor plays on. */

const GOLDEN_US = GOLDEN_MS * US_PER_MS;
const TOO_LARGE_TO_ACT_IN = ['large', 'huge'];

/** Their upstream cluster is lost for good, so the verb goes back to before the disaster. */
const CANNOT_GO_ON = [
  'ddl-no-way-back',
  'dr-nothing',
  'dr-syncpoint',
  'dr-undo',
  'dr-redo',
  'dr-flashback',
  'dr-gc-too-short',
];

/** At their end PD cannot give an order: it is cut off from a leader, or has just restarted. The page offers the way out. */
const NEED_A_WAY_OUT = ['hlc-transfer', 'hlc-unapplied', 'write-without-pd'];

/** A story is gone over many times here, so the plain run takes its part from the short half of them. */
const EVENTS_MAX = 14_000;
const SHORT = CATALOGUE.map(({ id }): string => id).filter(
  (id) => TEST_ALL || readGolden(id).end.events <= EVENTS_MAX,
);
const playedOn = partOf(SHORT, 24);
const stories = new Set([...partOf([...THOROUGH]), ...partOf(SHORT, 12)]);

test.each([...stories])(
  '%s is the same after undone actions and random seeks',
  (id) => {
    const scenario = storyOf(id);
    const built = createEngine({ ...scenario, stopOnViolation: false }, { history: true, isOpenEnded: true });
    const engine = must(built.ok ? built.value : null, 'an engine');
    if (!TOO_LARGE_TO_ACT_IN.includes(id)) {
      const { commands } = engine.doc;
      expectKillDescribed(engine, scenario);
      engine.rewrite(commands);
      expectSuggestionsToBePossible(engine);
    }
    seekAtRandom(engine, THOROUGH.includes(id) ? 4 : 1);
    engine.advance(GOLDEN_US);
    expect(runDigestOf(engine)).toEqual(runDigestOf(readGolden(id)));
    if (playedOn.includes(id)) expectVerbAtEndToBeMeasured(engine, scenario);
  },
  300_000,
);

/** Kills the store with the most leaders. The captions must give way to a sentence that is true of this run. */
function expectKillDescribed(engine: Engine, scenario: ScenarioDoc): void {
  const at = Math.min(scenario.untilUs / 2, 2 * US_PER_S);
  engine.advance(at);
  const { stores, regions } = engine.frame();
  const led = (store: number) => regions.filter(({ leader }) => leader === store).length;
  const victim = stores
    .filter(({ cluster, health }) => cluster === 'upstream' && health === 'up')
    .sort((a, b) => led(b.id) - led(a.id))[0];
  if (victim === undefined || engine.ended) return;
  const done = performClickedAction(
    engine,
    { do: 'kill', process: victim.process },
    { keeps: 'nothing', continues: 'if-ended' },
  );
  expect(done.ok).toBe(true);
  const until = captionsValidUntil(scenario, engine.doc, engine.doc.commands);
  expect(until).toBe(engine.at);
  engine.advance(Math.min(scenario.untilUs, at + 1_500_000));
  const { plain } = narrateRun(engine, scenario);
  expect(plain).toMatch(new RegExp(`^You killed store ${victim.id}\\.`));
  // What it says of leaders and of checks is counted again, in the frame and in the report.
  const leaderless = engine
    .frame()
    .regions.flatMap(({ id, leader, stores: on }) => (leader === 0 && on.includes(victim.id) ? [id] : []));
  const named = /Regions? ([\d, and]+) ha(?:s|ve) no leader/.exec(plain)?.[1]?.match(/\d+/g)?.map(Number);
  expect(named ?? leaderless).toEqual(leaderless);
  expect(plain.includes('It had no leaders') ? led(victim.id) : 0).toBe(0);
  expect(plain.includes('An invariant is violated')).toBe(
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
    // After the end, only a click goes on.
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

/** A verb at the story's end continues the run, and is measured under load. */
function expectVerbAtEndToBeMeasured(engine: Engine, story: ScenarioDoc): void {
  const { id } = story;
  const nth = CATALOGUE.findIndex((each) => each.id === id);
  engine.advance(story.untilUs);
  const wayBack = rewindTargetOf(engine.frame());
  expect(wayBack?.why).toBe(CANNOT_GO_ON.includes(id) ? 'disaster' : undefined);
  if (wayBack !== null) engine.seek(wayBack.to);
  if (NEED_A_WAY_OUT.includes(id)) {
    engine.act({ do: 'continueRun' });
    for (const fault of engine.frame().faults) engine.act({ do: 'heal', id: fault.id });
    engine.advance(engine.at + story.config.store.regionHeartbeatUs);
  }

  const frame = engine.frame();
  const past = engine.linkFingerprint(frame.at - 1);
  const actions = defaultActionButtonVerbs(
    frame,
    actionTargetRegion(frame, null, null),
    null,
    undefined,
  ).flatMap(({ action }) => action ?? []);
  const action = must(actions[nth % actions.length], 'a verb that is possible');
  expect(performClickedAction(engine, action, { keeps: 'nothing', continues: 'always' })).toEqual({
    ok: true,
    value: null,
  });
  engine.advance(must(narrateRun(engine, story, Infinity).experiment?.closedAt, 'a close'));

  const { plain, opening, experiment } = narrateRun(engine, story);
  // A merge needs every replica, so it cannot finish in a scenario that leaves one of their stores down.
  const isMergeBlocked = /^You asked PD to merge .* but store \d+ is down\.$/.test(plain);
  if (!isMergeBlocked)
    expect(opening).toMatch(/^You (split|merged|transferred|killed|isolated|reconnected) /);
  expect(plain).not.toMatch(/too soon|did not settle|no writes at the time|keep the run/i);
  expect(experiment?.pair.without.writes).toBeGreaterThan(0);
  expect([engine.state, engine.violations]).toEqual(['running', []]);
  expect(engine.linkFingerprint(frame.at - 1)).toEqual(past);
  // A replay throws where it differs from the first pass.
  const { at, fingerprint } = engine;
  engine.seek(frame.at - 1);
  engine.advance(at);
  expect(engine.fingerprint).toBe(fingerprint);
}
