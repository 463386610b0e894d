import { describe, expect, test } from 'vitest';
import { parseTestTrace, testViolation } from '../../model/fork-testing.ts';
import { chooseExplainingEvents, recordsBeforeViolation } from './choose.ts';
import type { RuleEventKinds } from './rule-events.ts';
import { fakeSearchResult, recordTimesMs } from './testing.ts';

/** A stale-read violation, whose evidence is the last two writes of key `a` and the last read. */
const STALE_READ = testViolation(100, 'linearizability.read', 'a');
const END = `
  90 client-1 client.acked request=7 op=get key=a value=old
  100 - check.violated check=linearizability`;

function chosen(trace: string, concerns: RuleEventKinds = {}, { areFaultsNeeded = true, saved = '' } = {}) {
  const { history, instead } = chooseExplainingEvents(
    fakeSearchResult(trace + END, saved),
    STALE_READ,
    concerns,
    areFaultsNeeded,
  );
  return { history: recordTimesMs(history), instead: recordTimesMs(instead) };
}

test('the past of a violation ends at its own record', () => {
  const { records } = parseTestTrace(`
    50 - check.violated check=linearizability
    100 - check.violated check=causality
    100 - check.violated check=linearizability
    100 - check.violated check=linearizability`);
  expect(recordsBeforeViolation(records, STALE_READ)).toEqual(records.slice(0, 2));
});

test('a violation without witnesses of its own is shown by the write that it names', () => {
  const search = fakeSearchResult(`
    10 store-1 raw.proposed key=a ts=40
    20 - check.violated check=target-contents`);
  const { history } = chooseExplainingEvents(
    search,
    testViolation(20, 'target-contents.differs', 'a', 40),
    {},
    true,
  );
  expect(recordTimesMs(history)).toEqual([10]);
});

describe('of the events that concern the rule', () => {
  const FLUSHES = `
    10 store-2 ts.flushed
    20 store-2 ts.flushed
    30 store-3 ts.flushed
  ! 40 store-2 raw.stamped key=a
    50 store-3 ts.flushed
    60 store-2 ts.flushed
    70 store-2 ts.flushed`;

  test("the nearest one of the rule's process is chosen, before or after the step", () => {
    expect(chosen(FLUSHES, { before: ['ts.flushed'] }).history).toEqual([20, 90]);
    expect(chosen(FLUSHES, { after: ['ts.flushed'] }).history).toEqual([60, 90]);
  });

  test('a kind that is asked for twice gives two events', () => {
    expect(chosen(FLUSHES, { before: ['ts.flushed', 'ts.flushed'] }).history).toEqual([10, 20, 90]);
  });

  test('the last one is chosen if the rule has no step', () => {
    expect(chosen(FLUSHES.replace('!', ''), { after: ['ts.flushed'] }).history).toEqual([70, 90]);
  });

  test('routine events and those of other keys are left out', () => {
    const trace = `
      10 store-2 raw.locked key=b
      20 store-2 raft.role-changed role=follower
    ! 40 store-2 raw.stamped key=a`;
    expect(chosen(trace, { before: ['raw.locked', 'raft.role-changed'] }).history).toEqual([90]);
  });

  test("the step's own event gives way only to one about the harmed key", () => {
    const trace = (key: string) => `
      10 store-2 raw.locked ${key}
    ! 40 store-2 raw.locked key=b`;
    expect(chosen(trace(''), { before: ['raw.locked'] }).history).toEqual([40, 90]);
    expect(chosen(trace('key=a'), { before: ['raw.locked'] }).history).toEqual([10, 90]);
  });
});

describe('faults', () => {
  const crash = (time: number) => `
    ${time}#${time} - command.applied
    ${time}#${time} - process.crashed process=store-${time}`;

  test('are shown if a command made them and the violation is known to need them', () => {
    const trace = `${crash(10)}\n20 - process.crashed process=store-2`;
    expect(chosen(trace).history).toEqual([10, 90]);
    expect(chosen(trace, {}, { areFaultsNeeded: false }).history).toEqual([90]);
  });

  test('of one moment take one card', () => {
    expect(chosen(crash(10) + crash(10) + crash(20)).history).toEqual([10, 20, 90]);
  });

  test("fill up to six cards, newest first, and leave one for the rule's step", () => {
    const seven = [10, 20, 30, 40, 50, 60, 70].map(crash).join('');
    expect(chosen(seven).history).toEqual([30, 40, 50, 60, 70, 90]);
    expect(chosen(`${seven}\n! 80 store-2 raw.stamped`).history).toEqual([40, 50, 60, 70, 90]);
  });
});

describe('the run with the rule', () => {
  const STEP = '! 40 store-2 raw.stamped key=a';

  test("shows the event that the rule brings about, on the rule's process if there is one", () => {
    const instead = (saved: string) => chosen(STEP, { instead: 'ts.flushed' }, { saved }).instead;
    expect(instead('41 store-3 ts.flushed\n42 store-2 ts.flushed\n43 store-2 ts.flushed')).toEqual([42]);
    expect(instead('41 store-3 ts.flushed')).toEqual([41]);
  });

  test('shows the harmed read only if it finds another value', () => {
    const saved = (value: string) => `
      81 client-1 client.acked request=6 op=get key=a value=new
      82 client-1 client.acked request=7 op=get key=b value=new
      83 client-1 client.acked request=7 op=put key=a value=new
      84 client-1 client.acked request=7 op=get key=a value=${value}`;
    expect(chosen(STEP, {}, { saved: saved('new') }).instead).toEqual([84]);
    expect(chosen(STEP, {}, { saved: saved('old') }).instead).toEqual([]);
  });
});
