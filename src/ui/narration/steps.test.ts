import { expect, test } from 'vitest';
import type { ExperimentState, WriteAttempt } from '../../model/experiment.ts';
import type { Frame } from '../../model/frame.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { testFrame } from '../base/testing.ts';
import type { CommandNarrationData } from './command-data.ts';
import { leaderTransferProtocolSteps } from './region-steps.ts';
import { protocolStepsOfWrite } from './write-steps.ts';

const FRAME: Frame = { ...testFrame(), changefeeds: [] };
const WON: TraceEvent = {
  kind: 'raft.role-changed',
  region: 1,
  store: 2,
  peer: 2,
  term: 7,
  role: 'leader',
  lead: 2,
};

/** Returns the last step of a leader transfer to store 2, which wins its election before `event`. */
function lastStep(event: TraceEvent, clockBefore = 0) {
  const experiment: Partial<ExperimentState> = {
    records: [WON, event].map((each, n) => ({ n, at: n, by: 'store-2', item: n, cause: 0, event: each })),
    before: { leaders: [], spans: [], clocks: [[2, clockBefore as Ts]], load: FRAME.load },
  };
  const data = { at: 0, frame: FRAME, experiment } as CommandNarrationData;
  return leaderTransferProtocolSteps({ do: 'transferLeader', region: 1, store: 2 }, data).at(-1);
}

test.each([
  [90, 101, 'its HLC jumps past the Region’s max ts'],
  [150, 150, 'its HLC is past the Region’s max ts'],
  [101, 101, 'its HLC is past the Region’s max ts'],
  [90, 150, 'its HLC is past the Region’s max ts'],
  [90, 90, 'its HLC stays below the Region’s max ts'],
])('with a largest timestamp of 100, a clock that goes from %i to %i: %s', (before, after, words) => {
  const led = { kind: 'ts.led', region: 1, store: 2, term: 7, maxTs: 100 as Ts, clock: after as Ts } as const;
  expect(lastStep(led, before)).toMatchObject({ words, at: 1 });
});

test('the timestamps of a later leader do not tick the step of this one', () => {
  const synced = { kind: 'ts.synced', region: 1, term: 8, version: 1 } as const;
  expect(([2, 3] as const).map((store) => lastStep({ ...synced, store })?.at)).toEqual([1, null]);
});

test('a commit is no write to disk where followers acknowledge from memory', () => {
  const attempt = { region: 1, committedAt: 5 } as WriteAttempt;
  expect([true, false].map((isDurable) => protocolStepsOfWrite(attempt, FRAME, isDurable)[1]?.words)).toEqual(
    ['on two of three disks', 'committed in Raft'],
  );
});
