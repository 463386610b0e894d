// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { Rng } from '../../base/rng.ts';
import { orThrow } from '../../model/arguments.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { Tracks } from '../../model/tracks.ts';
import { parseAction } from '../../scenario/actions/parse-action.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { Engine } from '../api.ts';
import { RunMeter } from '../figures/meter.ts';
import { changedScenario } from '../outcome/testing.ts';
import { investigate } from '../postmortem/index.ts';
import { startRun } from '../run/start.ts';
import { pdOf } from '../servers/pd.ts';
import { engineAt, engineOf, storyOf, withLighterLoad } from '../testing.ts';
import { toEnd } from '../tries/comparison.ts';
import { RunRecorder } from './run-recorder.ts';

/** Checks the record of a run's past against its trace, and the Timeline against the incident report. */

const [MS, S] = [1_000, 1_000_000];
const QUIET = withLighterLoad(storyOf('a-store-dies', { commands: [], untilUs: 60 * S }), 8);

const scripted = (...script: string[]) => changedScenario(QUIET, script);
const tracksOf = (engine: Engine) => engine.tracks({ from: 0, to: engine.newest, columns: 500 });

function traceOf(scenario: ScenarioDoc, until: number): TraceRecord[] {
  const engine = engineOf(scenario, false);
  const records: TraceRecord[] = [];
  engine.observe({
    onRecord: (record) => {
      if (record.event.kind === 'raft.role-changed') records.push(record);
    },
  });
  engine.advance(until);
  return records;
}

function electionsIn(trace: readonly TraceRecord[]) {
  return trace.flatMap(({ at, by, event }) =>
    event.kind === 'raft.role-changed' && event.role === 'leader' && by.startsWith('store-')
      ? { at, region: event.region, store: event.store, term: event.term }
      : [],
  );
}

function postmortemOf(scenario: ScenarioDoc, until: number) {
  return must(orThrow(toEnd(investigate({ scenario, until }))).postmortem, 'an incident');
}

function expectLeadersOfTrace({ regions, until }: Tracks, scenario: ScenarioDoc): void {
  const elections = electionsIn(traceOf(scenario, until));
  const kills = scenario.commands.flatMap((command) => (command.do === 'kill' ? command : []));
  expect(regions.length).toBeGreaterThan(0);
  for (const { region, leaders } of regions) {
    const periods = leaders.filter(({ store }) => store !== 0);
    expect(periods.map(({ from, store, term }) => ({ at: from, region, store, term }))).toEqual(
      elections.filter((each) => each.region === region),
    );
    expect(new Set(periods.map(({ term }) => term)).size).toBe(periods.length);
    for (const { from, to, store } of periods)
      expect(kills.filter(({ at, process }) => process === `store-${store}` && at > from && at < to)).toEqual(
        [],
      );
  }
}

describe('who led', () => {
  test('a leader that hands over is not shown in its successor’s term', () => {
    const scenario = changedScenario(storyOf('healthy-cluster'), [
      '2s transferLeader region=1 store=2',
      '3s transferLeader region=2 store=3',
    ]);
    expectLeadersOfTrace(tracksOf(engineAt(scenario, 4 * S)), scenario);
  });

  test('a paused leader is not shown again when its successor dies', () => {
    const scenario = scripted(
      '2s pause process=store-1',
      '5s kill process=store-2',
      '5s kill process=store-3',
    );
    expectLeadersOfTrace(tracksOf(engineAt(scenario, 6 * S)), scenario);
  });

  test.each([1, 2])(
    'after random actions, seeks and undos, the record is that of the final script (seed %i)',
    (seed) => {
      const rng = Rng.fromSeed(seed);
      const engine = engineOf(QUIET);
      const [region, store] = [() => rng.between(1, 6), () => rng.between(1, 3)];
      const actions = [
        () => `transferLeader region=${region()} store=${store()}`,
        () => `transferLeader region=${region()} store=${store()}`,
        () => `splitRegion region=4 key=o`,
        () => `mergeRegion region=${region()}`,
        () => `kill process=store-${store()}`,
        () => `restart process=store-${store()}`,
        () => `fault id=f${rng.between(1, 999)} fault=partition-az az=az-${store()}`,
      ];
      for (let i = 0; i < 14; i++) {
        engine.seek(Math.max(1.5 * S, engine.at + rng.between(-700 * MS, 1_500 * MS)));
        const text = must(actions[rng.below(actions.length)], 'an action')();
        if (rng.chance(1, 5)) engine.rewrite(engine.doc.commands.slice(0, -1));
        else engine.act(orThrow(parseAction(text)));
      }
      engine.seek(engine.newest + 3 * S);
      expect(engine.doc.commands.length).toBeGreaterThan(2);
      const [edited, fresh] = [tracksOf(engine), tracksOf(engineAt(engine.doc, engine.at))];
      expectLeadersOfTrace(edited, engine.doc);
      expect(edited.lags.map(({ holds }) => holds)).toEqual(fresh.lags.map(({ holds }) => holds));
    },
  );
});

describe('what was blocked', () => {
  const sorted = (ids: Iterable<number>) => [...new Set(ids)].sort((a, b) => a - b);
  const failuresIn = ({ lags }: Tracks) =>
    lags.flatMap(({ holds }) => holds.filter(({ isFailure }) => isFailure));

  test.each([
    'kill process=store-3',
    'pause process=store-3',
    'fault id=f fault=cut-link from=capture-b to=store-3',
  ])('after “%s”, the Timeline and the report name the Regions that store 3 led', (command) => {
    const scenario = scripted(`4s ${command}`);
    const leaders = new Map(
      electionsIn(traceOf(scenario, 4 * S)).map(({ region, store }) => [region, store]),
    );
    const led = sorted([...leaders].flatMap(([region, store]) => (store === 3 ? region : [])));
    expect(led.length).toBeGreaterThan(1);

    // The user first tries something else, and undoes it.
    const engine = engineAt(scripted('3s kill process=store-1'), 6 * S);
    expect(engine.rewrite(scenario.commands).ok).toBe(true);
    for (const at of [7 * S, 4.2 * S, 9 * S]) engine.seek(at);

    const { incidents, pictures } = postmortemOf(scenario, 9 * S);
    const cause = incidents[0]?.causes.find(({ blocked }) => blocked === 'changefeed');
    expect(cause).toMatchObject({ regions: led, leaders: [3] });
    for (const tracks of [tracksOf(engine), must(pictures[0], 'a picture')])
      expect(sorted(failuresIn(tracks).flatMap(({ regions }) => regions))).toEqual(led);
  });

  test('a store in an isolated zone is not blamed for the Regions that the zone’s capture cannot reach', () => {
    const scenario = changedScenario(storyOf('healthy-cluster'), [
      '3s fault id=f fault=partition-az az=az-2',
    ]);
    const leaders = new Map(
      electionsIn(traceOf(scenario, 3 * S)).map(({ region, store }) => [region, store]),
    );
    const led = sorted([...leaders].flatMap(([region, store]) => (store === 2 ? region : [])));
    const ofStore = failuresIn(tracksOf(engineAt(scenario, 7 * S))).filter(
      ({ says }) => says[2] === 'store-2',
    );
    expect(sorted(ofStore.flatMap(({ regions }) => regions))).toEqual(led);
  });
});

describe('each store’s state in PD', () => {
  /** Plays a script, and returns the record together with the states that PD had at each step. */
  function played(until: number, ...script: string[]) {
    const run = orThrow(startRun(scripted(...script), false));
    const recorder = new RunRecorder(run, new RunMeter(run));
    const seen: { after: number; by: number; state: string }[] = [];
    let last = { at: 0, state: 'Up' };
    run.observe(recorder);
    run.observe({
      onStep: ({ world, world: { now } }) => {
        const pd = pdOf(world).state;
        const silent = pd.downTimerOf(3, now) === null ? 'Up' : 'Disconnected';
        const state = pd.needsDownPeerReports(3, now) ? 'Down' : silent;
        if (state !== last.state && state !== 'Up') seen.push({ after: last.at, by: now, state });
        last = { at: now, state };
      },
    });
    run.advance(until, Infinity);
    recorder.finish(run);
    return { seen, changes: recorder.tracks.servers.liveness.changes.filter(({ store }) => store === 3) };
  }

  test('every change is recorded when PD makes it, even if it is over before the next sample', () => {
    const [, down] = played(9 * S, '2.5s pause process=store-3').changes;
    // A resumed store sends its next heartbeat after a second, which is just too late.
    const resumeAt = must(down, 'Down').at - S + 10 * MS;
    const { seen, changes } = played(
      12 * S,
      '2.5s pause process=store-3',
      `${resumeAt}us resume process=store-3`,
      '8.5s kill process=store-3',
    );
    expect(seen.map(({ state }) => state)).toEqual(['Disconnected', 'Down', 'Disconnected']);
    expect(changes.map(({ state }) => state)).toEqual(seen.map(({ state }) => state));
    for (const [i, { after, by }] of seen.entries()) {
      expect(changes[i]?.at).toBeGreaterThan(after);
      expect(changes[i]?.at).toBeLessThanOrEqual(by);
    }
    expect(changes[1]?.upAt).toBeLessThan(must(down, 'Down').at + 20 * MS);
  });

  test('a report that is saved between two samples, just after PD has marked a store Down, says so', () => {
    const { by } = must(played(9 * S, '2.5s kill process=store-3').seen[1], 'Down');
    const { timeline } = postmortemOf(scripted('2.5s kill process=store-3'), by);
    expect(timeline.filter((entry) => entry.is === 'store-state')).toMatchObject([
      { state: 'Disconnected', stores: [3] },
      { state: 'Down', stores: [3] },
    ]);
  });

  test('the Inspector shows each recorded state from the time of its change', () => {
    const script = '2.5s kill process=store-3';
    const engine = engineOf(scripted(script));
    const inspectedAt = (at: number) => {
      engine.seek(at);
      return engine.inspect('store:3')?.facts.find(({ name }) => name === 'state')?.value;
    };
    const around = played(9 * S, script).changes.flatMap(({ at }) => [at - MS, at + MS]);
    expect(around.map(inspectedAt)).toEqual(['Up', 'Disconnected', 'Disconnected', 'Down']);
  });

  test('a new PD leader does not mark a dead store a second time', () => {
    const { changes } = played(16 * S, '2.5s kill process=store-3', '5s kill process=pd-1');
    expect(changes.map(({ state }) => state)).toEqual(['Disconnected', 'Down']);
  });
});
