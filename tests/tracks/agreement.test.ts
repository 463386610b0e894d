// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { Rng } from '../../src/base/rng.ts';
import { cli } from '../../src/cli/testing.ts';
import type { Engine } from '../../src/engine/index.ts';
import { engineAt, engineOf, storyOf } from '../../src/engine/testing.ts';
import type { Frame } from '../../src/model/frame.ts';
import type { TimeRange } from '../../src/model/range.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import type { Tracks } from '../../src/model/tracks.ts';
import { physicalMs } from '../../src/model/ts.ts';
import { parseTimedCommand } from '../../src/scenario/actions/parse-action.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { parseScenario } from '../../src/scenario/document/parse.ts';
import { ENGLISH_TRACK_WORDS } from '../../src/tracks/testing.ts';
import { lagOnLines } from '../../src/tracks/lag-area.ts';
import { layoutTracks } from '../../src/tracks/layout.ts';
import { offsetAt } from '../../src/tracks/clock-lane.ts';
import { clusterWithHighIds } from '../imported/high-ids.ts';
import { drawsOf, TEST_ALL } from '../matrix.ts';
import { RUN_KINDS } from '../run-kinds.ts';
import { misplacedLabels } from './labels.ts';

const SAMPLE_US = 100_000;
const SEEDS = TEST_ALL ? [1, 2, 3] : [1];

async function pastedCluster(): Promise<ScenarioDoc> {
  const files = { 'paste.txt': clusterWithHighIds(2, 5_000_000_000).text };
  const parsed = parseScenario(
    JSON.parse((await cli(['inspect', 'paste.txt', '--document'], { files })).out),
  );
  if (!parsed.ok) throw new Error(parsed.error);
  return parsed.value;
}

const more = (name: string, scenario: ScenarioDoc, toS: number) => ({
  name,
  scenario,
  busy: { from: US_PER_S, to: toS * US_PER_S },
});
const KINDS = [
  ...RUN_KINDS,
  more('two changefeeds', storyOf('two-feeds'), 6),
  more('tables with schema changes', storyOf('ddl-every-kind'), 7),
  more('a redo log', storyOf('dr-redo'), 6),
  more('hybrid clocks', storyOf('hlc-transfer'), 5),
  more('a pasted cluster', await pastedCluster(), 5),
];

/** Tries a random action or fault. Some are impossible at that time, and are refused. */
function disturb(engine: Engine, rng: Rng): void {
  const frame = engine.frame();
  const pick = <T>(items: readonly T[]) => items[rng.below(Math.max(1, items.length))];
  const regions = frame.regions.filter(({ cluster }) => cluster === 'upstream');
  const [region, store] = [pick(regions), pick(frame.stores.filter(({ cluster }) => cluster === 'upstream'))];
  const neighbor = regions.find(({ startKey }) => startKey === region?.endKey);
  const stopped = frame.processes.find(({ health }) => health !== 'up');
  const process = pick([store, pick(frame.captures) ?? store])?.process;
  const id = `f${engine.at}`;
  const text = pick([
    `splitRegion region=${region?.id}`,
    `mergeRegion region=${region?.id} target=${(neighbor ?? region)?.id}`,
    `transferLeader region=${region?.id} store=${pick(region?.stores ?? []) ?? 1}`,
    stopped === undefined ? `kill process=${process}` : `restart process=${stopped.id}`,
    stopped === undefined ? `pause process=${process}` : `resume process=${stopped.id}`,
    frame.faults.length > 0
      ? `heal id=${frame.faults[0]?.id}`
      : `fault id=${id} fault=partition-az az=${store?.az}`,
    `fault id=${id} fault=clock-skew process=${store?.process} offsetUs=700000 driftPpm=${500 * rng.below(2)}`,
  ]);
  const parsed = parseTimedCommand(`at=0s ${text}`);
  if (!parsed.ok) throw new Error(`${text}: ${parsed.error}`);
  engine.act(parsed.value.action);
}

function periodAt<T extends TimeRange>(periods: readonly T[], at: number): T | undefined {
  return periods.findLast(({ from, to }) => from <= at && at <= to);
}

/** Asks for a short range around `at`, with a track for every Region. */
function tracksAround(engine: Engine, frame: Frame, changefeed: string | null = null): Tracks {
  const pinned = frame.regions.map(({ id }) => `region:${id}`);
  return engine.tracks({ from: frame.at - SAMPLE_US, to: frame.at, columns: 500, pinned, changefeed });
}

function expectRegionsAgree(tracks: Tracks, { at, regions, peers, stores }: Frame): void {
  const rows = regions.filter(({ cluster }) => cluster === 'upstream');
  const alive = tracks.regions.filter(
    ({ from, to, mergedInto }) => from <= at && (mergedInto === null || to > at),
  );
  // A frame has only the Regions that running stores know, at the epoch that their leaders have applied.
  const isSettled =
    stores.every(({ health }) => health !== 'down') && peers.every(({ own }) => own === undefined);
  if (isSettled)
    expect(alive.map(({ region, startWords, endWords }) => [region, startWords, endWords])).toEqual(
      rows.map(({ id, startWords, endWords }) => [id, startWords, endWords]),
    );
  for (const { region, leaders } of alive) {
    const row = rows.find(({ id }) => id === region);
    if (row === undefined) continue;
    const term = peers.find((peer) => peer.region === region && peer.store === row.leader)?.term ?? 0;
    // A frame shows a deposed leader that has not noticed yet. Its period on the track ended when its successor was elected.
    const isDeposed = peers.some((peer) => peer.region === region && peer.term > term);
    if (isDeposed && periodAt(leaders, at)?.store === 0) continue;
    expect(periodAt(leaders, at), `Region ${region}`).toMatchObject({ store: row.leader, term });
  }
}

function expectServersAgree(tracks: Tracks, frame: Frame): void {
  const { at } = frame;
  for (const { id, kind, cluster, health, clockOffsetUs } of frame.processes) {
    const track = tracks.servers.find(({ process }) => process === id);
    if (
      track === undefined &&
      health === 'up' &&
      (cluster !== 'upstream' || !['store', 'capture'].includes(kind))
    )
      continue;
    const state = must(periodAt(must(track, `the track of ${id}`).states, at), `the state of ${id}`);
    expect(state.health, id).toBe(health);
    expect(Math.abs((offsetAt(must(track, id), at) ?? Infinity) - clockOffsetUs), id).toBeLessThanOrEqual(8);
    const capture = frame.captures.find(({ process }) => process === id);
    const spans = capture?.spans.filter(({ tableState }) => tableState === 'Replicating').length;
    if (capture !== undefined) expect(state.capture?.spans, id).toBe(spans);
    // The rest can change without a trace record, and is then noticed at the next sample.
    if (at % SAMPLE_US !== 0) continue;
    const store = frame.stores.find(({ process }) => process === id);
    if (store !== undefined)
      expect(state.store, id).toEqual({ service: store.service, evicted: store.evicted });
    if (capture !== undefined) expect(state.capture?.isOwner, id).toBe(capture.owner);
    if (frame.etcd?.ownerProcess === id) expect(state.capture?.hasLease, id).toBe(true);
  }
  const faults = tracks.faults.filter(({ from, to }) => from <= at && (to > at || to === tracks.until));
  expect(faults.map(({ says }) => says)).toEqual(frame.faults.map(({ says }) => says));
}

function expectLagsAgree(tracks: Tracks, { at, outcome, streams }: Frame): void {
  for (const { id, lagMs, starting } of outcome.delivery) {
    // The lag of a changefeed that the document creates is recorded from the next sample on.
    if (starting && (lagMs ?? 0) * US_PER_MS < SAMPLE_US) continue;
    const lagUs = lagOnLines(tracks.lags.find(({ name }) => name === id)?.lines ?? [], at);
    if (lagMs !== null) expect(Math.abs((lagUs ?? Infinity) / US_PER_MS - lagMs), id).toBeLessThan(1.5);
  }
  for (const { id, views } of streams)
    for (const { name, committed } of views) {
      const epochs = tracks.lags.find((track) => track.id === `view:${id}/${name}`)?.epochs ?? [];
      expect(periodAt(epochs, at)?.epoch ?? 0, name).toBe(committed);
    }
}

/** Returns how many changefeeds were in a state that lets their frame be compared with the Regions' lags. */
function expectResolvedTsAgree(engine: Engine, frame: Frame): number {
  const { at, changefeeds, captures } = frame;
  return changefeeds.filter(({ id, spans, resolvedTs, resolvedLagUs }) => {
    const running = captures.flatMap((capture) =>
      capture.spans.filter(({ changefeed }) => changefeed === id),
    );
    const isSteady =
      spans.length > 0 &&
      running.length === spans.length &&
      running.every(
        (span) => span.tableState === 'Replicating' && span.regionsInitialized === span.regions && !span.gaps,
      );
    if (!isSteady || resolvedLagUs === null || at % SAMPLE_US !== 0) return false;
    // The Region with the highest lag is the one that sets the resolved ts of the slowest span.
    const slowestMs = Math.min(...running.map((span) => physicalMs(span.resolvedTs)));
    const expectedUs = resolvedLagUs + (physicalMs(resolvedTs) - slowestMs) * US_PER_MS;
    const lags = tracksAround(engine, frame, id).regions.flatMap(({ lines }) => lagOnLines(lines, at) ?? []);
    if (lags.length > 0) expect(Math.abs(Math.max(...lags) - expectedUs), id).toBeLessThan(US_PER_MS);
    return lags.length > 0;
  }).length;
}

function expectAgreement(engine: Engine, rng: Rng, { from, to }: TimeRange): number {
  const moments = Array.from({ length: drawsOf(24) }, (_, i) => {
    const at = rng.between(from, to);
    return i % 2 === 0 ? at : at - (at % SAMPLE_US);
  });
  let comparedCount = 0;
  for (const at of moments.sort((a, b) => a - b)) {
    engine.seek(at);
    const frame = engine.frame();
    const tracks = tracksAround(engine, frame);
    expectRegionsAgree(tracks, frame);
    expectServersAgree(tracks, frame);
    expectLagsAgree(tracks, frame);
    comparedCount += expectResolvedTsAgree(engine, frame);
  }
  return comparedCount;
}

function withCulpritsAsSet(tracks: Tracks) {
  return { ...tracks, culprits: new Set(tracks.culprits?.tracks) };
}

let resolvedTsComparisons = 0;

test.each(KINDS.flatMap((kind) => SEEDS.map((seed) => ({ ...kind, seed }))))(
  'each track agrees with the frames of $name (seed $seed), also after an action in the past',
  ({ name, scenario, busy, seed }) => {
    const rng = Rng.fromSeed(seed).fork(name);
    const engine = engineOf({ ...scenario, stopOnViolation: false });
    const middle = Math.round((busy.from + busy.to) / 2);
    for (const at of Array.from({ length: 5 }, () => rng.between(busy.from, busy.to)).sort((a, b) => a - b)) {
      engine.advance(at);
      disturb(engine, rng);
    }
    engine.advance(busy.to);
    resolvedTsComparisons += expectAgreement(engine, rng, { from: busy.from, to: engine.newest });

    const commandCount = engine.doc.commands.length;
    engine.seek(rng.between(busy.from, Math.min(middle, engine.newest)));
    for (let tries = 0; tries < 50 && engine.doc.commands.length === commandCount; tries++)
      disturb(engine, rng);
    expect(engine.newest).toBeLessThanOrEqual(middle);
    engine.advance(busy.to);
    resolvedTsComparisons += expectAgreement(engine, rng, { from: busy.from, to: engine.newest });

    // Nothing of the discarded future is left: a run that never had it gives the same tracks.
    const query = { from: 0, to: busy.to, columns: 400, lag: engine.worstLag(0, engine.newest, null) };
    const fresh = engineAt(engine.doc, engine.newest);
    for (const form of ['tracks', 'map'] as const) {
      const tracks = engine.tracks({ ...query, form });
      expect(withCulpritsAsSet(tracks)).toEqual(withCulpritsAsSet(fresh.tracks({ ...query, form })));
      for (const width of [370, 820, 1_300])
        expect(
          misplacedLabels(layoutTracks(tracks, { width, height: 430, words: ENGLISH_TRACK_WORDS })),
        ).toEqual([]);
    }
    const from = must(engine.doc.commands.at(-1), 'a command').at - 10 * US_PER_MS;
    for (const spanUs of [30_000, 400_000, 2_500_000]) {
      const tracks = engine.tracks({ from, to: from + spanUs, columns: 500 });
      expect(misplacedLabels(layoutTracks(tracks, { width: 1_000, words: ENGLISH_TRACK_WORDS }))).toEqual([]);
    }
  },
);

test('the runs above had steady changefeeds to compare the resolved ts with', () => {
  expect(resolvedTsComparisons).toBeGreaterThan(20);
});
