// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../src/base/assert.ts';
import { createEngineCore } from '../src/engine/core.ts';
import type { EngineCore } from '../src/engine/core.ts';
import { buildMessageFlow, MessageFlowRecorder, messageRecordingEndTime } from '../src/engine/flow/index.ts';
import { WriteReplay } from '../src/engine/waterfall/replay.ts';
import { innermostChainLink } from '../src/model/cause.ts';
import type { Action } from '../src/model/command.ts';
import { latencyOf } from '../src/model/journal.ts';
import type { TraceRecord } from '../src/model/trace.ts';
import { totalDurationOf } from '../src/model/waterfall.ts';
import type { WriteLatencyWaterfall, WriteId } from '../src/model/waterfall.ts';
import type { ScenarioDoc } from '../src/scenario/document/document.ts';
import { storyOf } from '../src/engine/testing.ts';
import { isFlowWorthDrawing } from '../src/ui/messages/flow/action.ts';
import { describeWrite } from '../src/ui/messages/flow/write.ts';
import { waterfallRowName, latencySentence, waitTotalsOf } from '../src/ui/waterfall/write-text.ts';
import { smallOf } from './light.ts';
import { partOf } from './matrix.ts';
import { RUN_KINDS } from './run-kinds.ts';

const S = 1_000_000;

/** The engine keeps almost no records, so no answer can come from them. */
function open(story: string | ScenarioDoc, seed?: number) {
  const scenario = typeof story === 'string' ? storyOf(story) : story;
  const built = createEngineCore(
    { ...scenario, seed: seed ?? scenario.seed },
    { history: true, isOpenEnded: true, recordsMax: 64 },
  );
  if (!built.ok) throw new Error(built.error);
  const records: TraceRecord[] = [];
  built.value.observe({ onRecord: (record) => records.push(record) });
  return { core: built.value, records };
}

function replay(core: EngineCore, id: WriteId): WriteLatencyWaterfall | null {
  const replayed = new WriteReplay(core, id);
  while (!replayed.advance(core.newest, 50));
  return replayed.waterfall;
}

function slowest(core: EngineCore, from = 0): WriteLatencyWaterfall {
  return must(replay(core, must(core.slowestWrite(from, core.at), 'write')), 'waterfall');
}

/** The slowest write after some actions at 1 s. */
function after(story: string | ScenarioDoc, forUs: number, ...actions: Action[]) {
  const { core } = open(story);
  core.rewrite([{ do: 'continueRun' } as const, ...actions].map((action) => ({ ...action, at: S })));
  core.advance(S + forUs);
  const write = slowest(core, S);
  return { core, write, sentence: latencySentence(write, core.frame()) };
}

/** Stories in which writes wait for things that no kind of run has. */
const STORIES = [
  'nemesis-tikv',
  'stuck-lock',
  'majority-lost',
  'txn-long-or-large',
  'h9-cas-order',
  'dr-store-outage',
];
const RUNS = [
  ...RUN_KINDS.map(({ name, scenario, busy }) => ({ name, scenario, until: busy.to })),
  ...STORIES.map((name) => ({ name, scenario: storyOf(name), until: 9 * S })),
];

describe.each(partOf([1, 2, 3]))('with seed %i', (seed) => {
  test.each(RUNS)('the parts of a write add up to its latency in $name', (run) => {
    const { core, records } = open(run.scenario, seed);
    core.advance(run.until);
    const all = core
      .journal(0, core.at)
      .writes.toSorted((a, b) => latencyOf(b, core.at) - latencyOf(a, core.at));
    const writes = all.filter((_, i) => i < 4 || i % 100 === 0);
    expect(writes.length).toBeGreaterThan(1);
    for (const write of writes) {
      const { rows, key, retries, attempts = 1, ending } = must(replay(core, write), 'waterfall');
      const until = write.until ?? core.at;
      const bars = rows.flatMap((row) => row.bars).sort((a, b) => a.from - b.from);
      expect([...bars.map(({ from }) => from), until]).toEqual([write.at, ...bars.map(({ to }) => to)]);
      expect([key, retries, attempts, ending]).toEqual([
        write.key,
        write.retries,
        write.attempts ?? 1,
        write.isAborted ? 'aborted' : write.outcome,
      ]);
      const own = records.filter(
        ({ at, event }) =>
          'request' in event && event.request === write.request && at > write.at && at <= until,
      );
      for (const { at, event } of own) {
        if (event.kind === 'client.acked') expect(totalDurationOf(bars)).toBe(event.latencyUs);
        if (event.kind === 'client.retried')
          expect(rows.map(({ error }) => error)).toContainEqual(event.error);
        if (event.kind === 'raw.proposed' && retries === 0)
          expect(bars.find(({ is }) => is === 'raft')?.from).toBe(at);
      }
      if (ending === 'acked')
        expect(rows.reduce((sum, { error, count }) => sum + (error === null ? 0 : count), 0)).toBe(
          retries + attempts - 1,
        );
    }
    const worst = slowest(core);
    expect((worst.to - worst.at) / 1_000).toBeCloseTo(
      core.summary(0, core.at).figures.slowestWriteMs ?? 0,
      2,
    );
  });
});

test('a dead store is blamed until the election, and the retries are folded', () => {
  const { core, records } = open('a-store-dies');
  core.advance(6 * S);
  const write = slowest(core);
  expect(latencySentence(write, core.frame())).toMatch(/store 3 is down\.$/);
  const region = innermostChainLink(must(write.obstacle, 'an obstacle'), 'via.leader')?.[1];
  const elected = records.find(
    ({ at, event }) =>
      at > write.at &&
      event.kind === 'raft.role-changed' &&
      event.role === 'leader' &&
      event.region === region,
  );
  expect((write.obstacle?.us ?? 0) / ((elected?.at ?? 0) - write.at)).toBeCloseTo(1, 1);
  expect(write.retries).toBeGreaterThan(write.rows.length);
  const [first, last] = [write.rows.at(0), write.rows.at(-1)].map((row) =>
    waterfallRowName(must(row, 'a row')),
  );
  expect([first, last]).toEqual(['Attempt: connection lost', 'Apply and reply']);
});

test('a Region whose leader is only cut off is not said to have none', () => {
  const { core } = open('a-store-dies');
  core.rewrite([
    { at: 2 * S, do: 'fault', id: 'cut', fault: 'partition-az', with: { az: 'az-2' } },
    { at: 2.6 * S, do: 'heal', id: 'cut' },
  ]);
  core.advance(3 * S);
  const sentence = latencySentence(slowest(core), core.frame());
  expect(sentence).toMatch(/store 2 is isolated in AZ 2\.$/);
  expect(sentence).not.toContain('no leader');
});

test('a write that fails at once gives its obstacle no duration', () => {
  const { core } = after('ycsb-a', 4 * S, { do: 'kill', process: 'pd-1' });
  const failed = core.journal(S, core.at).writes.filter(({ outcome }) => outcome === 'failed');
  expect(failed.length).toBeGreaterThan(2);
  for (const write of failed.slice(-3))
    expect(latencySentence(must(replay(core, write), 'waterfall'), core.frame())).toMatch(
      /fails after [\d.]+ ms[^:]*: pd-1 is down\.$/,
    );
});

test('a dead capture is not blamed', () => {
  const { write, sentence } = after('a-store-dies', S, { do: 'kill', process: 'capture-b' });
  expect(write.obstacle).toBeNull();
  expect(sentence).toMatch(/takes [\d.]+ ms: it spends /);
});

test('slow disks show in the wait for Raft', () => {
  const slow = (process: string): Action => ({
    do: 'fault',
    id: process,
    fault: 'slow-disk',
    with: { process, addUs: 40_000 },
  });
  const { write, sentence } = after('a-store-dies', S, slow('store-1'), slow('store-2'));
  expect(waitTotalsOf(write).find(({ is }) => is === 'raft')?.us).toBeGreaterThan(40_000);
  expect(sentence).toMatch(/the disk on store [12] has 40 ms of extra latency/);
});

test('a write without a majority waits, and then fails', () => {
  const kills = ['store-1', 'store-2'].map((process): Action => ({ do: 'kill', process }));
  expect(after('a-store-dies', 2 * S, ...kills).sentence).toMatch(/is still waiting after .* are down\.$/);
  // The client takes long to give up, so nothing else goes on meanwhile.
  const { cluster, ...story } = smallOf(storyOf('a-store-dies', { workload: [] }));
  const idle = { ...story, cluster: { ...cluster, captures: [], recovery: null, changefeeds: [] } };
  const { core } = after(idle, 45 * S, ...kills, { do: 'put', key: 'mine', value: 'v' });
  const own = must(
    core.journal(S, core.at).writes.find(({ key }) => key === 'mine'),
    'put',
  );
  const failed = must(replay(core, own), 'waterfall');
  expect(latencySentence(failed, core.frame())).toMatch(
    /^The put of “mine” (fails|ends without a response) after .* are down\.$/,
  );
  expect(totalDurationOf(failed.rows.flatMap(({ bars }) => bars))).toBe(latencyOf(own, core.at));
});

test('a slow link to PD is blamed only for the steps that ask PD', () => {
  const { core } = open('stuck-lock', 1);
  core.advance(9 * S);
  const hindered = slowest(core).rows.filter(({ obstacles }) => obstacles.length > 0);
  expect(hindered.map(({ phase }) => phase)).toEqual(['start-ts', 'read', 'commit-ts']);
});

test('a wait in a fair queue names each holder, with its time', () => {
  const { core } = open('txn-fair-queue', 1);
  core.advance(3.2 * S);
  const holders = slowest(core).rows.flatMap(({ obstacles }) => obstacles.filter(({ us }) => us > 0.1 * S));
  expect(holders.map(({ says, us }) => [says[1], (us / S).toFixed(1)])).toEqual([
    ['holder', '1.0'],
    ['older', '0.6'],
  ]);
});

test('a conflict is shown at the prewrite, not at the rollback', () => {
  const { core } = open('txn-bank');
  core.advance(S);
  const aborted = must(
    core.journal(S / 2, S).writes.find(({ attempts }) => attempts === 2),
    'conflict',
  );
  const waterfall = must(replay(core, aborted), 'waterfall');
  const { rows } = waterfall;
  expect(rows.filter(({ error }) => error !== null)).toMatchObject([
    { phase: 'prewrite', error: ['failure.error', 'WriteConflict'] },
  ]);
  expect(rows.map(waterfallRowName)).toEqual([
    'Get a start ts',
    'Read',
    'Prewrite: WriteConflict',
    'Roll back',
    'Prewrite',
    'Get a commit ts',
    'Commit the primary',
  ]);
  expect(latencySentence(waterfall, core.frame())).toMatch(/takes [\d.]+\sms and one retry: /);
});

test('a lock wait names its holder', () => {
  const { core } = open('txn-deadlock');
  core.advance(4 * S);
  const write = slowest(core);
  expect(waitTotalsOf(write).find(({ is }) => is === 'lock')?.us).toBeGreaterThan(
    0.9 * (write.to - write.at),
  );
  expect(latencySentence(write, core.frame())).toMatch(/transaction “(east|west)” .*holds a lock on account/);
});

test('a replay that keeps up with the run ends like one made afterwards, and changes nothing', () => {
  const [{ core }, { core: playing }] = [open('a-store-dies'), open('a-store-dies')];
  core.advance(6 * S);
  const write = slowest(core);
  playing.advance(write.at);
  const replayed = new WriteReplay(playing, write);
  while (playing.at < core.at)
    replayed.advance(playing.advance(Math.min(core.at, playing.at + 70_000)).at, Infinity);
  expect(replayed.waterfall?.rows.map(({ bars }) => bars)).toEqual(write.rows.map(({ bars }) => bars));
  expect(playing.fingerprint).toBe(core.fingerprint);
  expect(replay(core, { ...write, at: write.at + 1 })).toBeNull();
});

test.each(['a-store-dies', 'txn-bank'])(
  'the sequence diagram of a write in %s has its own attempts',
  (story) => {
    const { core, write } = after(story, 3.7 * S, { do: 'kill', process: 'store-1' });
    const described = describeWrite(write);
    const recorder = new MessageFlowRecorder(core.copyAt(write.at - 1));
    while (!recorder.advance(messageRecordingEndTime(described.spec), 1_000));
    const flow = buildMessageFlow(described.spec, recorder.recording);
    const drawn = flow.arrows.filter(({ content }) => content.of.includes('NotLeader'));
    const listed = write.rows.filter((row) => waterfallRowName(row).includes('NotLeader'));
    const total = (each: readonly { count: number }[]) => each.reduce((sum, { count }) => sum + count, 0);
    expect(total(listed)).toBeGreaterThan(3);
    expect(total(drawn)).toBe(total(listed));
    expect(isFlowWorthDrawing(described, flow)).toBe(true);
    if (write.op !== 'txn') expect(flow.arrows.map(({ content }) => content.name)).toContain('MsgAppend');
  },
);
