// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import { Rng } from '../../../base/rng.ts';
import { FAULTS } from '../../../faults/index.ts';
import { asRegionId } from '../../../model/ids.ts';
import { US_PER_MS, US_PER_S } from '../../../model/time.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { parseScenario } from '../../../scenario/document/parse.ts';
import { engineOf, storyOf } from '../../testing.ts';
import { runTrial } from '../trial.ts';
import { completeNemesisTarget } from './target.ts';
import { drawFault } from './faults.ts';
import { Nemesis } from './index.ts';
import { nemesisFaultKindsOf } from './fault-kinds.ts';

const drawn = (scenario: ScenarioDoc, count: number, asGiven = false) =>
  Array.from({ length: count }, (_, seed) => new Nemesis({ ...scenario, seed }, asGiven));

test('the parameters of faults are valid, name Regions that exist, and span what matters', () => {
  const engine = engineOf(storyOf('nemesis-tikv'), false);
  engine.advance(US_PER_S / 2);
  const [frame, rng] = [engine.frame(), Rng.fromSeed(1)];
  const values = (id: string, name: string) =>
    Array.from({ length: 200 }, () => {
      const kind = must(
        FAULTS.find((each) => each.id === id),
        id,
      );
      const fault = drawFault(kind, 'f', {
        frame,
        rng,
        aim: completeNemesisTarget({}, frame, rng),
        electionUs: US_PER_S,
      });
      expect(kind.check(fault.with).ok).toBe(true);
      return Number(fault.with[name]);
    });
  const regions = frame.regions.filter(({ cluster }) => cluster === 'upstream').map(({ id }) => id);
  const stalled = values('stall-lane', 'region').map(asRegionId);
  expect(stalled.filter((id) => !regions.includes(id))).toEqual(stalled.filter((id) => id === 0));
  expect(new Set(stalled).size).toBeGreaterThan(3);
  expect(Math.min(...values('lossy-link', 'lossPpm'))).toBeGreaterThanOrEqual(10_000);
  expect(new Set(values('clock-skew', 'driftPpm').map(Math.sign))).toEqual(new Set([-1, 0, 1]));
  const delays = values('slow-link', 'addUs');
  expect(Math.min(...delays)).toBeLessThan(10 * US_PER_MS);
  expect(Math.max(...delays)).toBeGreaterThan(3 * US_PER_S);
});

test.each(['nemesis-tikv', 'both-directions', 'fr-trouble'])(
  '%s: seeds differ in load and settings, and each is a valid document',
  (id) => {
    const all = drawn(storyOf(id), 40);
    for (const { scenario } of all) expect(parseScenario(scenario)).toEqual({ ok: true, value: scenario });
    for (const part of ['workload', 'config'] as const)
      expect(new Set(all.map(({ scenario }) => JSON.stringify(scenario[part]))).size).toBeGreaterThan(20);
  },
);

test('on about half of the seeds nothing waits behind a cut, so that short cuts break connections too', () => {
  const seeds = drawn(storyOf('nemesis-tikv'), 40).filter(
    ({ scenario }) => scenario.config.net.backlogMessages === 0,
  );
  expect(seeds.length).toSatisfy((count: number) => count > 12 && count < 28);
});

test('a setting that the document has chosen stays, and on request everything does', () => {
  const story = storyOf('nemesis-tikv');
  const chosen = {
    ...story,
    config: { ...story.config, raft: { ...story.config.raft, logGcCountLimit: 77 } },
  };
  const limits = (scenario: ScenarioDoc) =>
    new Set(drawn(scenario, 40).map((each) => each.scenario.config.raft.logGcCountLimit));
  expect(limits(story).size).toBeGreaterThan(2);
  expect(limits(chosen)).toEqual(new Set([77]));
  for (const { scenario } of drawn(story, 10, true)) expect({ ...scenario, seed: story.seed }).toEqual(story);
});

test('most trouble is short, and none goes beyond half of the run', () => {
  const ends = (untilUs: number) =>
    drawn(storyOf('nemesis-tikv', { untilUs }), 60).map((each) => each.untilUs);
  expect(Math.max(...ends(6 * US_PER_S))).toBe(3 * US_PER_S);
  expect(Math.max(...ends(60 * US_PER_S))).toBeGreaterThan(20 * US_PER_S);
  expect(ends(60 * US_PER_S).filter((end) => end < 9 * US_PER_S).length).toBeGreaterThan(45);
});

test('any twelve seeds in a row have every theme, and a theme mostly gets the load that it needs', () => {
  const story = storyOf('nemesis-tikv');
  const all = drawn(story, 160);
  const themes = nemesisFaultKindsOf(story).filter(
    ({ asTheme, isDownstream }) => asTheme !== undefined && isDownstream !== true,
  );
  expect(themes.length).toBeGreaterThan(5);
  for (const from of [0, 37])
    expect(all.slice(from, from + 12).map(({ names }) => names[0])).toEqual(
      expect.arrayContaining(themes.map(({ name }) => name)),
    );
  const scans = all.filter(({ names }) => names[0] === 'stalled scan + resubscribe');
  expect(scans.filter(({ names }) => names.includes('transactions only')).length).toBeGreaterThan(
    0.6 * scans.length,
  );
});

test('it strikes in the very moment of a transfer, and the document replays that', () => {
  const story = storyOf('nemesis-tikv', { untilUs: 6 * US_PER_S });
  const aimed = drawn(story, 200).filter(({ names }) => names.includes('at transfer'));
  const hits = ({ scenario: { seed } }: Nemesis): boolean => {
    const trial = runTrial({ ...story, seed }, { nemesis: true, keepScenario: true });
    if (!trial.ok) throw new Error(trial.error);
    const scenario = must(trial.value.scenario, 'its document');
    const [engine, moments] = [engineOf(scenario, false), new Set<number>()];
    engine.observe({
      onRecord: ({ at, event }) => {
        if (event.kind === 'raft.transfer-started') moments.add(at);
      },
    });
    engine.advance(scenario.untilUs);
    expect(engine.fingerprint).toBe(trial.value.fingerprint);
    return scenario.commands.some(({ at }) => moments.has(at));
  };
  expect(aimed.slice(0, 5).some(hits)).toBe(true);
});

test('no thread of a long, thin load pauses for so long that it could outlast the healing', () => {
  const pauses = drawn(storyOf('fr-trouble'), 200).flatMap(({ scenario }) =>
    scenario.workload.flatMap((spec) => ('thinkUs' in spec ? [spec.thinkUs] : [])),
  );
  expect(Math.max(...pauses)).toBe(2 * US_PER_S);
});

test('changes of the load, the settings, the leaders’ zones and a sink’s workers are drawn by default', () => {
  const story = storyOf('sql-sink', { commands: [], workload: [] });
  const missing = new Set(['setLoad', 'storeConfig', 'placeLeaders', 'updateChangefeed']);
  for (let seed = 0; seed < 20 && missing.size > 0; seed++) {
    const nemesis = new Nemesis({ ...story, seed });
    const engine = engineOf(nemesis.scenario, false);
    while (nemesis.nextAt < nemesis.untilUs) {
      engine.advance(nemesis.nextAt);
      nemesis.strike(engine);
    }
    for (const command of engine.doc.commands) missing.delete(command.do);
  }
  expect([...missing]).toEqual([]);
});
