// @module-tag long

import { afterAll, expect, test } from 'vitest';
import { PUBLISHED_DESIGN_IDS } from '../../src/scenario/library/designs.ts';
import { partOf, TEST_ALL } from '../matrix.ts';
import { cellsOf, type Fault } from './cells.ts';
import { OPERATIONS } from './operations.ts';
import { play } from './play.ts';

const EVENTS_MAX = TEST_ALL ? 7_000_000 : 600_000;
/** It is prime, so that the sample does not fall in step with a victim's list of faults. */
const SAMPLE_EVERY = 23;

/** A clean pass means something only if a cell fails without a rule. The fault and the victim keep the search for it short. */
const CONTROLS: readonly (readonly [rule: string, keyof typeof OPERATIONS, Fault, victim: string])[] = [
  ['R-RMT-LEADER', 'hlc-transfer', 'stall-apply', 'store-2'],
  ['R-RMT-APPENDED', 'hlc-transfer', 'stall-apply', 'store-2'],
  ['R-RMT-MERGE', 'hlc-merge', 'stall-apply', 'store-1'],
  ['R-RMT-SPLIT', 'hlc-split-uncaptured', 'bounce', 'store-1'],
  ['R-HLC-RESOLVED', 'hlc-split', 'crash', 'store-1'],
  ['R-MERGE-FLAG-RESTORE', 'merge', 'bounce', 'store-1'],
  ['R-LEASE-SUSPECT-EARLY', 'merge', 'stall-apply', 'store-1'],
  ['R-OWNER-TXN-GUARD', 'table-move', 'hold', 'etcd-1'],
  ['R-SYNCPOINT-KEEP', 'after-syncpoint', 'bounce', 'capture-a'],
  ['R-STREAM-CURSOR', 'checkpoint', 'bounce', 'mv-meta'],
  ['R-RELAY-OWN-ACK', 'relayed-write-then-outage', 'hold', 'store-3'],
];

let events = 0;
const played = new Map<string, number>();

afterAll(() => {
  console.log(`cells by design: ${[...played].map((each) => each.join(' ')).join(', ')}; ${events} events`);
  expect(events).toBeLessThanOrEqual(EVENTS_MAX);
});

test.each(Object.entries(OPERATIONS))(
  '%s survives a fault at every step',
  async (name, operation) => {
    const found = cellsOf(operation, []);
    events += found.events;
    expect(found.cells, 'an operation without steps tests nothing').not.toEqual([]);
    for (const cell of partOf(found.cells, SAMPLE_EVERY)) {
      const result = await play(operation, cell, []);
      events += result.events;
      played.set(operation.design, (played.get(operation.design) ?? 0) + 1);
      expect(result.failure, `${name}, ${result.failure}`).toBeNull();
    }
  },
  300_000,
);

test.each(CONTROLS)('without %s, a cell of %s fails', async (rule, name, fault, victim) => {
  const found = cellsOf(OPERATIONS[name], [rule]);
  events += found.events;
  let isCaught = false;
  for (const cell of found.cells.filter((each) => each.fault === fault && each.victim === victim)) {
    const result = await play(OPERATIONS[name], cell, [rule]);
    events += result.events;
    isCaught = result.isViolated;
    if (isCaught) break;
  }
  expect(isCaught).toBe(true);
});

test('every design has a control', () => {
  expect(new Set(CONTROLS.map(([, name]) => OPERATIONS[name].design))).toEqual(new Set(PUBLISHED_DESIGN_IDS));
});
