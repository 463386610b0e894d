import * as fc from 'fast-check';
import { must } from '../../src/base/assert.ts';
import { createEngineCore } from '../../src/engine/core.ts';
import type { EngineCore } from '../../src/engine/core.ts';
import { performClickedAction } from '../../src/engine/free-play.ts';
import { storyOf } from '../../src/engine/testing.ts';
import type { Action } from '../../src/model/command.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { withTimers } from '../../src/scenario/document/with-timers.ts';
import { rewindTargetOf } from '../../src/ui/base/playable.ts';
import { refTo } from '../../src/ui/base/refs.ts';
import { clientActionButtonVerb } from '../../src/ui/narration/client-verb.ts';
import { actionButtonVerbsForDesign } from '../../src/ui/narration/design-verbs/table.ts';
import { actionTargetRegion, defaultActionButtonVerbs } from '../../src/ui/narration/verbs.ts';
import { offeredPdBalancingActions } from '../../src/ui/offers/store-offers.ts';
import { publishedDesignOf } from '../../src/scenario/library/design-of.ts';
import { traceKindsToKeep } from '../../src/ui/subjects/for-story.ts';
import { isImportedScenario } from '../../src/scenario/document/imported.ts';
import { PUBLISHED_DESIGN_IDS } from '../../src/scenario/library/designs.ts';
import { libraryList } from '../../src/scenario/library/index.ts';
import { scenarioOfLesson } from '../../src/scenario/library/path-runs.ts';
import { stepsOfLearningPath } from '../../src/scenario/library/paths.ts';
import { readGolden } from '../goldens.ts';
import { withLightLoad } from '../light.ts';
import { quickButtons } from '../offers.ts';

/** A cheap story has at most this many events in its first ten seconds. */
const EVENTS_MAX = 33_000;
/** Hibernating Regions cause few events, but take over a minute once PD balances them. */
const REGIONS_MAX = 500;

/** A moment is played about six times, so no drawn story has more load than the first screen. Production timers run for longer. */
const REQUESTS_PER_S = { watchable: 30, real: 10 };

/** The seeds of past failures select a scenario by its index, so the scenario without a script, which has its own tests, stays out. */
const CHEAP = libraryList()
  .filter(({ id }) => id !== 'healthy-cluster')
  .map(({ id }) => storyOf(id))
  .filter((story) => !isImportedScenario(story) && readGolden(story.id).events <= EVENTS_MAX)
  .filter(({ cluster }) => cluster.splitKeys.length < REGIONS_MAX);
const PATHS = PUBLISHED_DESIGN_IDS.flatMap((design) =>
  stepsOfLearningPath(design).map((place) => must(scenarioOfLesson(place), 'a step')),
);
/** The introductory scenario is drawn as often as all the paths. */
const STORIES = [...CHEAP, ...PATHS, ...PATHS.map(() => storyOf('a-store-dies'))];

const PLAN = fc.record({
  drawnStory: fc.constantFrom(...STORIES),
  isOnProductionTimers: fc.constantFrom(false, false, false, true),
  clicks: fc.array(
    fc.record({ afterMs: fc.integer({ min: 200, max: 4_000 }), isVerb: fc.boolean(), which: fc.nat() }),
    { minLength: 1, maxLength: 3 },
  ),
  lookAfterMs: fc.integer({ min: 300, max: 8_000 }),
  touch: fc.constantFrom(null, null, null, 'write', 'write', 'drop', 'delay', 'balance'),
});

export function engineOf(story: ScenarioDoc): EngineCore {
  const built = createEngineCore(story, {
    history: true,
    isOpenEnded: true,
    checks: [],
    keptKinds: traceKindsToKeep(story),
  });
  if (!built.ok) throw new Error(built.error);
  return built.value;
}

/** A side of a design's table, with its records. */
export function measured(scenario: ScenarioDoc, from: number, to: number) {
  const engine = engineOf(scenario);
  const records: TraceRecord[] = [];
  engine.observe({ onRecord: (record) => void records.push(record) });
  engine.advance(to, Infinity, true);
  return {
    scenario,
    records,
    frame: engine.frame(),
    summary: engine.summary(from, to),
    series: engine.series(from, to, 1),
  };
}

/** A story some time after one to three offered clicks. `refused` has what was offered on the way, but cannot be done. */
export async function drawMoment(seed: number, mayTouch = true, id?: string) {
  const {
    drawnStory,
    isOnProductionTimers,
    clicks,
    lookAfterMs,
    touch: drawn,
  } = must((await fc.sample(fc.noBias(PLAN), { seed, numRuns: 1 }))[0], 'a plan');
  const perS = REQUESTS_PER_S[isOnProductionTimers ? 'real' : 'watchable'];
  const plain = id === undefined ? withLightLoad(drawnStory, perS) : storyOf(id);
  const story = isOnProductionTimers ? withTimers(plain, 'real') : plain;
  const engine = engineOf(story);
  const wait = (ms: number) =>
    engine.advance(engine.at + ms * US_PER_MS * (isOnProductionTimers ? 2 : 1), Infinity, true);
  const refused: Action[] = [];
  for (const { afterMs, isVerb, which } of clicks) {
    wait(afterMs);
    const [verbs, likely] = [verbClicks(engine), likelyClicks(engine)];
    refused.push(...verbs.flat().filter((action) => engine.impossible(action) !== null));
    const offered = isVerb && verbs.length > 0 ? verbs : likely;
    for (const action of offered[which % offered.length] ?? [])
      performClickedAction(engine, action, { keeps: 'nothing', continues: 'always' });
  }
  const touch = mayTouch ? drawn : null;
  if (touch !== null) wait(lookAfterMs % 700);
  for (const action of touchOf(touch, engine)) {
    if (engine.impossible(action) !== null) refused.push(action);
    performClickedAction(engine, action, { keeps: 'nothing', continues: 'always' });
  }
  wait(lookAfterMs);
  return { story, engine, refused };
}

/** A click on the client, on PD, or on the newest arrow, for which the run goes back. */
function touchOf(touch: string | null, engine: EngineCore): readonly Action[] {
  const [scenario, frame] = [engine.doc, engine.frame()];
  if (touch === null || rewindTargetOf(frame) !== null) return [];
  if (touch === 'balance')
    return offeredPdBalancingActions(frame).flatMap(({ action, also = [] }) => [action, ...also]);
  if (touch === 'write') {
    const verb = clientActionButtonVerb(
      scenario,
      scenario.commands,
      frame,
      actionTargetRegion(frame, null, null),
    );
    return verb.action === null ? [] : [verb.action, ...(verb.also ?? [])];
  }
  const since = scenario.commands.findLast(({ at }) => at <= frame.at)?.at ?? 0;
  const row = engine.delivered(since, 0).findLast(({ doomed, sentAt }) => !doomed && sentAt > since);
  if (row === undefined) return [];
  engine.seek(row.sentAt);
  return [
    touch === 'drop'
      ? { do: 'dropMessage', message: row.seq }
      : { do: 'delayMessage', message: row.seq, byUs: 2 * US_PER_S },
  ];
}

export function verbClicks(engine: EngineCore): Action[][] {
  const [scenario, frame] = [engine.doc, engine.frame()];
  const region = actionTargetRegion(frame, null, null);
  const usual = defaultActionButtonVerbs(frame, region, null, undefined);
  return actionButtonVerbsForDesign(publishedDesignOf(scenario), {
    scenario,
    frame,
    selection: null,
    region,
    usual,
  }).flatMap((verb) => (verb.action === null ? [] : [[verb.action, ...(verb.also ?? [])]]));
}

function likelyClicks(engine: EngineCore): Action[][] {
  const frame = engine.frame();
  const servers = frame.processes.filter(
    ({ kind }) => kind === 'store' || kind === 'pd' || kind === 'capture',
  );
  return [...servers.map(({ id }) => refTo.process(id)), ...frame.azs.map(({ id }) => refTo.zone(id))]
    .flatMap((ref) => quickButtons(engine, ref, frame))
    .map(({ action }) => [action]);
}
