// @module-tag long

import { expect, test } from 'vitest';
import type { Action } from '../../src/model/command.ts';
import type { ExperimentState } from '../../src/model/experiment.ts';
import type { Frame } from '../../src/model/frame.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import { outcomeWith } from '../../src/model/testing.ts';
import { fromPartial } from '../../src/ui/chart/testing.ts';
import { testFrame } from '../../src/ui/base/testing.ts';
import type { DesignComparison } from '../../src/ui/subjects/design-comparison.ts';
import { enablesPdBalancing } from '../../src/scenario/document/clicks.ts';
import type { CommandNarrationData } from '../../src/ui/narration/command-data.ts';
import { describeImportedCluster } from '../../src/ui/narration/describe-imported.ts';
import { describeDesignVsBaseline } from '../../src/ui/narration/design-result.ts';
import { effectText, type MeasuredExperiment } from '../../src/ui/narration/effect.ts';
import { clusterRecoveryProtocolSteps } from '../../src/ui/narration/outage-steps.ts';
import { idleTxnCauseOf } from '../../src/ui/narration/repairs.ts';
import { spanMoveEventsOf, spanMoveProtocolSteps } from '../../src/ui/narration/span-steps.ts';
import { defaultActionButtonVerbs } from '../../src/ui/narration/verbs.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { must } from '../../src/base/assert.ts';

/** The conditions under which a sentence, step or button appears, on facts that no story's run has. */

const STORY = must(libraryDoc('first-light'), 'a story');
const FRAME: Frame = { ...testFrame(), changefeeds: [], outcome: outcomeWith() };

function dataWith(events: readonly object[], waitedWrites = 0): CommandNarrationData {
  const records = events.map(
    (event, n) => ({ n, at: n + 1, by: 'pd-1', item: n, cause: 0, event }) as TraceRecord,
  );
  const pair = { with: { waitedWrites, waitingWrites: 0, waitEndedAt: 9 } };
  const experiment = { pair, anyway: [], before: { leaders: [[1, 1] as const], spans: [] } };
  const known = { ...fromPartial<Omit<ExperimentState, 'records'>>(experiment), records };
  return {
    at: 0,
    now: 10,
    isMine: true,
    words: '',
    healed: null,
    design: null,
    frame: FRAME,
    experiment: known,
  };
}

test('a finished rehearsal names the replicas that it removed, if any', () => {
  const sentence = (dropped: number) => {
    const scenario = {
      ...STORY,
      ...fromPartial<Pick<typeof STORY, 'rehearsal'>>({ rehearsal: { speedup: 1, replicas: 3, dropped } }),
    };
    const rehearsal = {
      state: 'done',
      moved: 3,
      dropped,
      restarted: 0,
      bytes: 1,
      crossZoneBytes: 0,
    } as const;
    const census = { outage: null, regions: 1, stopped: [], leaving: [] };
    return describeImportedCluster(scenario, {
      ...FRAME,
      ...fromPartial<Pick<Frame, 'rehearsal' | 'census'>>({ rehearsal, census }),
    })?.words;
  };
  expect(sentence(2)).toContain('removed 2 replicas');
  expect(sentence(0)).not.toContain('removed');
});

test('the move of a span is the one to the capture that the command names', () => {
  const move = fromPartial<Extract<Action, { do: 'moveSpan' }>>({ do: 'moveSpan', to: 'capture-b' });
  const prepared = (span: string, secondary: string) => ({
    kind: 'span.state-changed',
    span,
    from: 'Replicating',
    to: 'Prepare',
    primary: 'capture-a#1',
    secondary,
  });
  const [other, own] = [prepared('s1', 'capture-c#1'), prepared('s2', 'capture-b#1')];
  expect(spanMoveEventsOf(move, dataWith([other, own])).began).toMatchObject({ span: 's2' });
  expect(spanMoveProtocolSteps(move, dataWith([other, own]))).not.toEqual([]);
  expect(spanMoveProtocolSteps(move, dataWith([other]))).toEqual([]);
});

test('a transaction is idle unless the script has yet to end it', () => {
  const cause = { end: 'commit', says: ['cause.txn-idle', 'T1', 'a'] } as const;
  const outcome = outcomeWith({}, fromPartial<Frame['outcome']['service']>({ waits: [{ cause }] }));
  const causeWithCommitAt = (at: number) =>
    idleTxnCauseOf({ ...FRAME, at: 5, outcome }, [{ at, do: 'txnCommit', txn: 'T1' }]);
  expect(causeWithCommitAt(6)).toBeNull();
  expect(causeWithCommitAt(4)).toBe(cause);
});

test('“No write was lost” needs both no lost write and no noticed violation', () => {
  const sentence = (lost: number, noticed: string[]) => {
    const without = { waitedWrites: 0, waitingWrites: 0, failedWrites: 0, slowestWriteMs: 900 };
    const own = { ...without, waitedWrites: 2 };
    const effects = [
      { figure: 'withoutService', a: 0, b: 900 },
      { figure: 'lost', a: 0, b: lost },
    ] as const;
    const experiment = fromPartial<MeasuredExperiment>({
      effects: effects.filter(({ a, b }) => a !== b),
      pair: { with: own, without },
      closedAt: 1,
      slowAtClose: null,
    });
    const outcome = { ...FRAME.outcome, safety: { ...FRAME.outcome.safety, noticed } };
    return effectText(
      experiment,
      { ...FRAME, outcome },
      { tookUs: null, clientZone: null, isMine: true, design: null },
    );
  };
  expect(sentence(0, [])).toContain('No writes were lost.');
  expect(sentence(1, [])).not.toContain('No writes were lost.');
  expect(sentence(0, ['linearizability'])).not.toContain('No writes were lost.');
});

test('the overhead of a design gets no verdict while writes wait', () => {
  const verdict = (waitingWrites: number) => {
    const figures = { failedWrites: 0, waitingWrites, writeP99Ms: 4, opsPerS: 20 };
    const run = {
      scenario: STORY,
      frame: FRAME,
      summary: fromPartial<DesignComparison['own']['summary']>({ figures }),
    };
    return describeDesignVsBaseline({ design: 'rawkv-cdc', own: run, baseline: run } as DesignComparison);
  };
  expect(verdict(0)).not.toBeNull();
  expect(verdict(1)).toBeNull();
});

test('“the writes go on” is a step of an election only if some had waited', () => {
  const won = { kind: 'raft.role-changed', region: 1, store: 2, peer: 2, role: 'leader' };
  const steps = (waited: number) =>
    clusterRecoveryProtocolSteps(dataWith([won], waited), ['store-1']).map(({ words }) => words);
  expect(steps(1)).toContain('writes resume');
  expect(steps(0)).not.toContain('writes resume');
});

test('balancing is enabled only by switching PD’s balancing schedulers on', () => {
  const both = (state: 'on' | 'off') =>
    (['balance-region', 'balance-leader'] as const).map((name): Action => ({
      do: 'pdScheduler',
      name,
      state,
    }));
  expect(enablesPdBalancing(both('on'))).toBe(true);
  expect(enablesPdBalancing(both('off'))).toBe(false);
});

test('the fourth button cuts off a reader’s zone only without captures, and with another zone', () => {
  const reads = fromPartial<Frame['reads']>({ readers: [{ process: 'reader-1', az: 'az-1' }] });
  const fourth = (frame: Frame) =>
    defaultActionButtonVerbs({ ...frame, reads }, undefined, null, undefined).at(-1)?.id;
  expect(fourth({ ...FRAME, captures: [] })).toBe('cut');
  expect(fourth({ ...FRAME, captures: [], azs: FRAME.azs.slice(0, 1) })).toBe('kill');
  expect(
    fourth({ ...FRAME, captures: fromPartial<Frame['captures']>([{ process: 'capture-a', spans: [] }]) }),
  ).toBe('kill');
});

test('Merge says beforehand that a Region or its neighbour has a learner', () => {
  const pd = fromPartial<Frame['pd']>([
    { process: 'pd-1', cluster: 'upstream', leader: true, operators: [] },
  ]);
  const processes = fromPartial<Frame['processes']>([{ id: 'pd-1', health: 'up' }]);
  const mergeWithLearnerIn = (id: number) => {
    const regions = FRAME.regions.map((row) => (row.id === id ? { ...row, learners: 1 } : row));
    const verbs = defaultActionButtonVerbs({ ...FRAME, pd, processes, regions }, regions[0], null, undefined);
    return verbs.find((verb) => verb.id === 'merge');
  };
  expect(mergeWithLearnerIn(1)).toMatchObject({ action: null, why: 'Region 1 has a learner' });
  expect(mergeWithLearnerIn(2)).toMatchObject({ action: null, why: 'Region 2 has a learner' });
  expect(mergeWithLearnerIn(3)?.action).toEqual({ do: 'mergeRegion', region: 1, target: 2 });
});
