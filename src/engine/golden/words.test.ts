// @module-tag long
// @module-tag unbundled

import { expect, test, vi } from 'vitest';
import { readGolden } from '../../../tests/goldens.ts';
import { engineOf, storyOf } from '../testing.ts';
import { partOf } from '../../../tests/matrix.ts';

let words = 0;

// Make every statement format to a different text on each call.
vi.mock(import('../../model/words/statement.ts'), async (original) => {
  const other = () => `other words ${words++}`;
  return { ...(await original()), formatStatement: other, formatCauseChain: other };
});

/** These stories together have refusals, violations, faults, transactions and a changefeed. */
test.each(partOf(['first-light', 'txn-bank', 'owner-switch', 'nemesis-tikv', 'rawkv-case-3-1-split']))(
  '%s has the same fingerprint in other words',
  (id) => {
    const golden = readGolden(id);
    const engine = engineOf(storyOf(id), false);
    engine.advance(golden.untilMs * 1_000);
    engine.report();
    engine.inspect('region:1');
    expect(engine.fingerprint).toBe(golden.fingerprint);
    expect(words).toBeGreaterThan(0);
  },
);
