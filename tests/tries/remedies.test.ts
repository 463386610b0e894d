// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { engineOf } from '../../src/engine/testing.ts';
import { triesComparison } from '../../src/headless/tries.ts';
import { orThrow } from '../../src/model/arguments.ts';
import { currentWaitsOf } from '../../src/model/cause.ts';
import type { TimerPreset } from '../../src/model/timers.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { decodeLink } from '../../src/scenario/link/codec.ts';
import { TEST_ALL } from '../matrix.ts';
import { incidentOn, type IncidentName } from './incidents.ts';

/** Tests that the search for remedies picks the ones that operators use in practice. */

const MS = 1_000;
const WINNERS: Record<IncidentName, RegExp> = {
  'cut link': /^evictLeader store=3$/,
  'slow disk': /^evictLeader store=2$/,
  'dead store': /^restart process=store-2$/,
  'starved scan': /^(pauseChangefeed changefeed=cf-new|storeConfig name=cdc.incremental-scan-)/,
  'slow sink': /^splitSpans changefeed=cf-1$/,
};
const TIMERS: readonly TimerPreset[] = TEST_ALL ? ['watchable', 'real'] : ['watchable'];
const CASES = TIMERS.flatMap((timers) =>
  (Object.keys(WINNERS) as IncidentName[]).map((name) => ({ name, timers })),
);

async function helpFor(scenario: ScenarioDoc, at: number) {
  return orThrow(await triesComparison({ scenario, at, tries: [], until: null, base: null })).report;
}

test.each(CASES)(
  '$name on $timers timers: the winner’s link replays a run that recovers when the table says',
  async ({ name, timers }) => {
    const { scenario, at } = incidentOn(name, timers);
    const { tries, untilMs } = await helpFor(scenario, at);
    const winner = must(tries[0], 'a winner');
    expect(winner.name).toMatch(WINNERS[name]);
    expect(tries.length).toBeLessThanOrEqual(9);
    for (const each of tries.filter(({ commands }) => commands.length > 0)) {
      expect(each.name).not.toMatch(/heal|setLoad|removeChangefeed|pauseChangefeed changefeed=cf-1$/);
      expect(each.realCommand, each.name).not.toBeNull();
    }
    const { doc } = orThrow(await decodeLink(must(winner.link, 'a link').replace(/^[^#]*/, '')));
    const engine = engineOf(doc, false);
    const lookAt = (moment: number) => {
      engine.advance(moment);
      const { outcome } = engine.frame();
      const waits = currentWaitsOf(outcome).filter(({ what }) => what[1] !== 'cf-new');
      return {
        waits,
        lagMs: outcome.delivery.find(({ id }) => id === 'cf-1')?.lagMs ?? 0,
        outageMs: outcome.service.withoutServiceMs,
      };
    };
    const electionUs = scenario.config.raft.electionTicks * scenario.config.raft.tickUs;
    const usualMs = lookAt(2.5 * electionUs).lagMs;
    const recoveredAt = at + must(winner.recoveredAfterMs, 'a recovery') * MS;
    const { outageMs } = lookAt(recoveredAt);
    for (let moment = recoveredAt; moment <= untilMs * MS; moment += electionUs)
      expect(lookAt(moment).lagMs, `at ${moment}`).toBeLessThan(2 * usualMs + (0.3 * electionUs) / MS);
    expect(lookAt(untilMs * MS)).toMatchObject({ waits: [], outageMs });
    expect(engine.frame().fingerprint).toBe(winner.fingerprint);
  },
  300_000,
);

test('where only a repair helps, the verdict names it, also behind a failure that a remedy has mended', async () => {
  const { scenario } = incidentOn('dead store');
  const script = [
    '3s kill process=capture-a',
    '3s kill process=capture-b',
    '3s fault id=disk fault=stall-disk process=kafka-1',
  ];
  const { verdict, tries } = await helpFor(changedScenario({ ...scenario, commands: [] }, script), 4_000_000);
  expect(tries.map(({ name }) => name)).toContain('restart process=capture-a; restart process=capture-b');
  expect(verdict).toMatch(
    /^No mitigation achieves a full recovery.* is waiting for a fault to be healed: the disk on kafka-1 is stalled\.$/,
  );
});

test('a growing backlog needs somebody, and is dated from its start; one that drains does not', () => {
  const engine = engineOf(changedScenario(incidentOn('slow sink').scenario, ['9s setLoad times=0']), false);
  const causeAt = (at: number) => {
    engine.advance(at);
    return engine.frame().outcome.delivery[0]?.cause;
  };
  const isAtStart = expect.toSatisfy((ms: number) => ms > 2_000 && ms < 5_000) as unknown;
  expect(causeAt(9_000_000)).toMatchObject({
    says: ['cause.sink-too-slow', 'capture-a'],
    end: 'capacity',
    sinceMs: isAtStart,
  });
  expect(causeAt(13_000_000)?.end ?? 'step').toBe('step');
});
