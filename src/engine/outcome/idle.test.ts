// @module-tag long

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { drawsOf } from '../../../tests/matrix.ts';
import { must } from '../../base/assert.ts';
import { US_PER_S } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { parseScenario } from '../../scenario/document/parse.ts';
import { createEngine, runTrial } from '../index.ts';
import { engineAt, engineOf, storyOf } from '../testing.ts';
import { storyWithoutCommands, changedScenario, playToEnd } from './testing.ts';

const S = US_PER_S;
const CASE = storyOf('rawkv-case-1', { stopWhenDrained: false, untilUs: 12 * S });
const PUT = { do: 'put', key: 'a', value: 'late' } as const;

function recordsOf(scenario: ScenarioDoc): TraceRecord[] {
  const records: TraceRecord[] = [];
  const engine = engineOf(scenario, false);
  engine.observe({
    onRecord: (record) => {
      if (['run.drained', 'raw.proposed', 'txn.commit-proposed'].includes(record.event.kind))
        records.push(record);
    },
  });
  engine.advance(scenario.untilUs);
  return records;
}

/** Whether the run drained, and how many writes of clients were proposed after that. */
function afterDraining(scenario: ScenarioDoc): [drained: boolean, writes: number] {
  const records = recordsOf(scenario);
  const drained = records.findIndex(({ event }) => event.kind === 'run.drained');
  const isOfClient = ({ event }: TraceRecord) =>
    'sourceTs' in event && event.sourceTs === 0 && event.cluster === 'upstream';
  return [drained >= 0, drained < 0 ? 0 : records.slice(drained).filter(isOfClient).length];
}

test('a write that its client gave up keeps the run from draining', () => {
  const late = parseScenario({
    v: 1,
    id: 'late-write',
    cluster: {
      captures: [{ az: 'az-1' }],
      recovery: { stores: 1, replicas: 1, az: 'az-1' },
      changefeeds: [{ id: 'cf-1' }],
    },
    workload: [
      {
        kind: 'mixed',
        id: 'load',
        threads: 1,
        keys: 4,
        thinkUs: '200ms',
        readPercent: 0,
        deletePercent: 0,
        endAtUs: '3s',
      },
    ],
    untilUs: '60s',
  });
  if (!late.ok) throw new Error(late.error);
  // A write to a named store is tried only once, so its client gives it up after 30 s.
  const scenario = changedScenario(late.value, [
    '4s fault id=a fault=slow-link from=client-1 to=store-1 addUs=35s',
    '4s put key=a value=late store=1',
  ]);
  expect(afterDraining(scenario)).toEqual([true, 0]);
  expect(recordsOf(scenario).at(-1)?.at).toBeGreaterThan(39 * S);
});

test('a late command is carried out before the run stops as drained, and is an incident', () => {
  const report = playToEnd(storyOf('rawkv-case-1'), ['59s put key=a value=late']).report();
  expect(report).toMatchObject({ drained: true, outcome: { result: 'ok', atRest: true } });
  expect(report.incidents).toContainEqual({ atMs: 59_000, words: expect.stringContaining('put key=a') });
});

test.each([
  ['a scan waits', ['4s pause process=store-1', '4s pause process=store-2', '4s scan limit=5']],
  [
    'a dead client has left a write in a log',
    [
      '4s fault id=a fault=stall-disk process=store-1',
      '4s fault id=b fault=stall-disk process=store-2',
      '4s fault id=c fault=stall-disk process=store-3',
      '4.1s put key=a value=1',
      '4.2s kill process=client-1',
    ],
  ],
])('a run is not at rest while %s', (_, script) => {
  const idle = { ...storyWithoutCommands('ycsb-a', 5), workload: [], stopWhenDrained: false };
  const plain = changedScenario(idle, [], ['cluster.changefeeds=[]']);
  expect([playToEnd(plain).atRest, playToEnd(plain, script).atRest]).toEqual([true, false]);
});

describe('a run that has drained is the replay of its document', () => {
  test.each([true, false])('after an action, with history: %s', (history) => {
    const engine = engineOf(CASE, history);
    const heard: string[] = [];
    engine.advance(5 * S);
    expect(engine.drained).toBe(true);
    engine.observe({ onRecord: ({ event }) => heard.push(event.kind) });
    expect(engine.act(PUT).ok).toBe(true);
    expect([engine.drained, engine.at, heard]).toEqual([false, 5 * S, ['command.applied', 'client.invoked']]);
    engine.advance(9 * S);
    engine.act({ do: 'get', key: 'a' });
    engine.advance(CASE.untilUs);
    expect(engine.drained).toBe(true);
    expect(engine.report()).toEqual(engineAt(engine.doc, CASE.untilUs).report());
  });

  test('after any edits of its commands and any seeks', async () => {
    const moments = fc.array(fc.integer({ min: 1, max: 110 }), { maxLength: 3 });
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(moments, fc.nat(120)), { minLength: 1, maxLength: 4 }),
        fc.boolean(),
        (edits, stopWhenDrained) => {
          const engine = engineAt({ ...CASE, stopWhenDrained }, CASE.untilUs);
          for (const [tenths, cursor] of edits) {
            engine.seek(cursor * 100_000);
            expect(engine.rewrite(tenths.map((at) => ({ at: at * 100_000, ...PUT }))).ok).toBe(true);
            engine.advance(CASE.untilUs);
          }
          expect(engine.report()).toEqual(engineAt(engine.doc, CASE.untilUs).report());
        },
      ),
      { numRuns: drawsOf(10) },
    );
  });
});

describe('what a run did not get to is not judged', () => {
  test('memory, and the commands that it cut off', () => {
    const scenario = changedScenario(storyWithoutCommands('ycsb-a', 60), ['50s kill process=store-1']);
    const built = createEngine(scenario, { history: false, memoryBytes: 10_000_000 });
    if (!built.ok) throw new Error(built.error);
    built.value.advance(scenario.untilUs);
    const { outcome, notJudged } = built.value.report();
    expect([outcome.result, ...notJudged.map(({ why }) => why)]).toEqual(['unjudged', 'memory', 'script']);
  });

  test('a recovery that gives up, or is cut short', () => {
    const whys = (scenario: ScenarioDoc) =>
      playToEnd(scenario)
        .report()
        .notJudged.map(({ why }) => why);
    const undo = storyOf('dr-undo');
    const recover = must(
      undo.commands.find((command) => command.do === 'recover'),
      'a recovery',
    );
    expect(whys(storyOf('dr-gc-too-short'))).toEqual(['recovery']);
    expect(whys({ ...undo, untilUs: recover.at + 1_000 })).toContain('recovery');
  });

  test('a run that should rest and is too short', () => {
    expect(playToEnd(storyOf('rawkv-case-1', { untilUs: S })).report().outcome).toMatchObject({
      result: 'unjudged',
      notJudged: [{ why: 'rest' }],
    });
  });
});

test('in any mix of actions the counts add up, nothing is written after draining, and a frame has the outcome of the report @full', async () => {
  const stories = fc.constantFrom(
    'rawkv-case-1',
    'txn-bank',
    'sql-sink',
    'mq-consumer',
    'ckpt-whole-way',
    'dr-undo',
    'busy-feed',
  );
  let drained = 0;
  await fc.assert(
    fc.property(stories, fc.nat(10_000), fc.integer({ min: 1, max: 99 }), (story, seed, percent) => {
      const trial = runTrial(storyOf(story, { seed, untilUs: 12 * S }), {
        nemesis: false,
        mix: true,
        keepScenario: true,
      });
      if (!trial.ok) throw new Error(trial.error);
      const scenario = must(trial.value.scenario, 'the document of a trial');
      const [hasDrained, writes] = afterDraining(scenario);
      drained += hasDrained ? 1 : 0;
      expect(writes).toBe(0);

      const page = engineAt(scenario, scenario.untilUs);
      // A fault-injection trial stops at its first violation while the replay of its document runs on, so compare only runs without a
      // violation.
      if (trial.value.failure === null) expect(page.fingerprint).toBe(trial.value.fingerprint);
      // Between two samples a frame shows the checks as of the earlier one.
      const at = Math.ceil((scenario.untilUs * percent) / 100 / 100_000) * 100_000;
      page.seek(at);
      const headless = engineOf(scenario, false);
      headless.advance(at);
      const { outcome } = headless.report();
      expect(page.frame().outcome).toEqual(outcome);
      const { offered, answered, failed, waiting, latency, withoutServiceMs } = outcome.service;
      expect(answered + failed + waiting).toBe(offered);
      expect(latency?.count ?? 0).toSatisfy((count: number) => count >= offered - failed && count <= offered);
      expect(withoutServiceMs).toBeLessThanOrEqual(outcome.atMs);
      const writesShown = page.journal(0, at).writes;
      if (offered > 500) return;
      expect(writesShown.length).toBe(outcome.service.writes.offered);
      expect(writesShown.reduce((sum, { attempts = 1 }) => sum + attempts, 0)).toBe(offered);
    }),
    { numRuns: drawsOf(16) },
  );
  expect(drained).toBeGreaterThanOrEqual(3);
}, 600_000);
