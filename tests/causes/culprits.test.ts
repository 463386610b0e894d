// @module-tag long

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { createEngineCore } from '../../src/engine/core.ts';
import type { EngineCore } from '../../src/engine/core.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { engineAt, storyOf } from '../../src/engine/testing.ts';
import { rootCausesOf } from '../../src/model/cause.ts';
import { worstDisruptionsFirst } from '../../src/model/disruption.ts';
import type { Disruption } from '../../src/model/disruption.ts';
import type { Frame } from '../../src/model/frame.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import type { SimTime } from '../../src/model/time.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { withTimers } from '../../src/scenario/document/with-timers.ts';
import { PUBLISHED_DESIGN_IDS, PUBLISHED_DESIGNS } from '../../src/scenario/library/designs.ts';
import { withLightLoad } from '../light.ts';
import { drawsOf, TEST_ALL } from '../matrix.ts';

/** The culprit is found by leaving each command out, so nothing here trusts `engine/causes`. */

const STORIES = ['a-store-dies', ...PUBLISHED_DESIGN_IDS.map((id) => PUBLISHED_DESIGNS[id].stories[0])];
/** In seconds: when the first command comes, and how long the run goes on from then. `perS` requests of each workload are enough to meet an outage. */
const TIMES = { watchable: { from: 2, lasts: 8, perS: 15 }, real: { from: 9, lasts: 22, perS: 5 } } as const;
/** Leaving the culprit out saves at least this much, and this many times what any other command saves. */
const CLEAR = { us: 700_000, times: 3 };

interface Drawn {
  readonly text: string;
  /** What a cause says of it. A harmless command has none. */
  readonly cause?: RegExp;
}

function commandsFor({ processes, regions, stores, changefeeds }: Frame): Drawn[] {
  const servers = processes.filter(
    ({ kind, cluster }) => cluster === 'upstream' && (kind === 'store' || kind === 'capture'),
  );
  const nodes = processes.filter(({ id }) => id.includes('-compute-'));
  const zones = [...new Set(servers.map(({ az }) => az))];
  const harmless = regions
    .filter(({ cluster }) => cluster === 'upstream')
    .flatMap(({ id }) => [
      `splitRegion region=${id}`,
      `transferLeader region=${id} store=${stores[id % 3]?.id ?? 1}`,
    ]);
  return [
    ...[...servers, ...nodes.slice(0, 2)].flatMap(({ id }) => [
      { text: `kill process=${id}`, cause: new RegExp(`^cause.down .*${id}`) },
      { text: `pause process=${id}`, cause: new RegExp(`^cause.paused .*${id}`) },
    ]),
    ...zones.map((az) => ({
      text: `fault id=${az} fault=partition-az az=${az}`,
      cause: new RegExp(`^cause.zone-cut-off ${az}`),
    })),
    ...changefeeds.map(({ id }) => ({
      text: `pauseChangefeed changefeed=${id}`,
      cause: /^cause.changefeed-paused/,
    })),
    ...harmless.slice(0, 8).map((text) => ({ text })),
  ];
}

function coreOf(scenario: ScenarioDoc, history: boolean): EngineCore {
  const built = createEngineCore(scenario, { history, isOpenEnded: true });
  if (!built.ok) throw new Error(built.error);
  return built.value;
}

/** Plays a run, and reads its worst lag and its time without service as the command line would. */
function measured(core: EngineCore, from: SimTime, until: SimTime) {
  let worstUs = 0;
  for (let at = from; at <= until; at += US_PER_S / 10) {
    core.advance(at);
    worstUs = Math.max(worstUs, core.runAtCursor.watch.lags.checkpointUs);
  }
  return { changefeed: worstUs, writes: core.frame().outcome.service.withoutServiceMs * US_PER_MS };
}

const causesIn = (costs: readonly Disruption[]) =>
  costs.flatMap(({ causes }) => causes.flatMap(rootCausesOf));

const CASES = STORIES.flatMap((id, i) =>
  (['watchable', 'real'] as const).flatMap((timers, j) =>
    TEST_ALL || (i + j) % 2 === 0 ? { id, timers, seed: 2 * i + j } : [],
  ),
);

test.each(CASES)(
  'a cost in $id on $timers timers names the command without which it is gone',
  async ({ id, timers, seed }) => {
    const { from, lasts, perS } = TIMES[timers];
    const story = withLightLoad(withTimers(storyOf(id, { commands: [], beats: [] }), timers), perS);
    const draw = fc.tuple(
      fc
        .shuffledSubarray(commandsFor(engineAt(story, US_PER_S).frame()), { minLength: 2, maxLength: 3 })
        .filter((drawn) => drawn.some(({ cause }) => cause !== undefined)),
      fc.integer({ min: 2, max: 9 }),
    );
    // No lag is measured before the first checkpoint, so `measured` would miss a fault that delays it.
    const calm = coreOf(changedScenario(story, [`${from}s continueRun`]), false);
    calm.advance(from * US_PER_S);
    if (story.cluster.changefeeds.length > 0)
      expect(calm.runAtCursor.watch.lags.checkpointUs).toBeGreaterThanOrEqual(0);
    let judged = 0;
    for (const [drawn, tenths] of await fc.sample(fc.noBias(draw), { seed, numRuns: 30 })) {
      if (judged >= drawsOf(3)) break;
      const script = drawn.map(({ text }, i) => `${(from + (i * tenths) / 10).toFixed(1)}s ${text}`);
      const stretch = [from * US_PER_S, (from + lasts) * US_PER_S] as const;
      const runOf = (lines: readonly string[]) =>
        coreOf(changedScenario(story, [`${from}s continueRun`, ...lines]), lines === script);
      const core = runOf(script);
      const whole = measured(core, ...stretch);
      if (core.refusals.length > 0) continue;
      const without = script.map((_, i) => measured(runOf(script.toSpliced(i, 1)), ...stretch));
      const { costs } = core.journal(...stretch);
      for (const of of ['changefeed', 'writes'] as const) {
        const [first, second] = without
          .map((each, i) => ({ i, us: whole[of] - each[of] }))
          .sort((a, b) => b.us - a.us);
        if (first === undefined || first.us < Math.max(CLEAR.us, CLEAR.times * (second?.us ?? 0))) continue;
        judged++;
        const about = `${of} after ${script.join('; ')}`;
        const culprit = must(drawn[first.i]?.cause, `a command that can do harm to ${about}`);
        const named = causesIn(worstDisruptionsFirst(costs.filter((cost) => cost.of === of)).slice(0, 1));
        expect
          .soft(
            named.map((says) => says.join(' ')),
            about,
          )
          .toContainEqual(expect.stringMatching(culprit));
      }
    }
    expect(judged).toBeGreaterThanOrEqual(drawsOf(3));
  },
  240_000,
);
