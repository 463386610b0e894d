// @module-tag long

import { expect, test } from 'vitest';
import { createEngine } from '../../engine/index.ts';
import { measureZoneTableCost } from './zones.ts';

test('a table in the store costs no messages and is never behind; one in each peer is, after a split @full', () => {
  const inStore = measureZoneTableCost('store', 8, { createEngine });
  expect(inStore).toMatchObject({ ok: true, value: { messages: 0, afterSplitS: 0, afterMergeS: 0 } });
  const inPeer = measureZoneTableCost('peer', 8, { createEngine });
  // A refresh of zones takes 45 messages: nine Regions after the split, on five stores. Stores ask PD for zones every minute.
  expect(inPeer).toMatchObject({ ok: true, value: { messages: 45, afterMergeS: 0 } });
  if (!inPeer.ok) return;
  expect(inPeer.value.afterSplitS).toBeGreaterThan(50);
  expect(inPeer.value.afterSplitS).toBeLessThanOrEqual(60);
});
