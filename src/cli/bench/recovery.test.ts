// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { measureRecovery, recoveryBenchScenario } from './recovery.ts';

test('redo loses less than undo, and neither leaves a transaction torn', () => {
  const rows = measureRecovery(
    must(libraryDoc('dr-redo'), 'story'),
    [['nothing'], ['undo'], ['redo']],
    [4_500_000, 5_900_000],
  );
  const [nothing, undo, redo] = rows.ok ? rows.value : [];
  expect(nothing).toMatchObject({ rtoMs: null, equal: 0 });
  expect(undo).toMatchObject({
    rpoMs: { median: 3_200, worst: 3_900 },
    tornTxns: { worst: 0 },
    equal: 2,
    violated: 0,
  });
  expect(redo).toMatchObject({ tornTxns: { worst: 0 }, equal: 2, violated: 0 });
  expect(redo?.rpoMs?.worst).toBeLessThan(1_500);
});

test('the locks of a sink that died in a commit delay an undo, and violate no check', () => {
  const rows = measureRecovery(
    recoveryBenchScenario({ redo: false, commands: [] }),
    [['undo']],
    [65_586_490],
  );
  const [undo] = rows.ok ? rows.value : [];
  expect(undo?.rtoMs?.worst).toBeGreaterThan(3_000);
  expect(undo).toMatchObject({ equal: 1, violated: 0 });
});
