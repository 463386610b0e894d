import { expect, test } from 'vitest';
import type { FaultStatement } from '../../model/words/faults.ts';
import { testFrame } from '../base/testing.ts';
import { statusNotesInFrame } from './status-notes.ts';

function notes(faults: readonly FaultStatement[], isReconnecting: boolean) {
  const links = [
    ['store-1', 'store-2'],
    ['store-2', 'store-1'],
    ['store-1', 'store-3'],
    ['store-3', 'pd-1'],
  ] as const;
  return statusNotesInFrame({
    ...testFrame(),
    faults: faults.map((says, i) => ({ id: `${i}`, fault: '', since: 0, says })),
    backlogs: links.map(([from, to], i) => ({ from, to, messages: 1 << i, isReconnecting })),
  }).map(({ ends, words }) => `${ends.join(' ')}: ${words}`);
}

test('each cut counts the messages that wait behind it', () => {
  const cuts: FaultStatement[] = [
    ['fault.link-cut', 'store-1', 'store-2', 'one'],
    ['fault.link-cut', 'store-2', 'store-3', 'both'],
    ['fault.zone-cut-off', 'az-3'],
  ];
  expect(notes(cuts, false)).toEqual([
    'store-1 store-2: partitioned · 3 queued',
    'store-2 store-3: partitioned',
    'az:az-3: 12 messages queued',
  ]);
});

test('links that reconnect have one note for each pair of zones', () => {
  expect(notes([], true)).toEqual(['store-1 store-2: reconnecting', 'az:az-1 az:az-3: reconnecting']);
});
