// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { runWithAndWithoutRule } from '../../src/ui/breaking/run-both.ts';
import { bankTotalEvidenceAt } from '../../src/ui/causes/evidence-query.ts';
import { ruleById } from '../../src/ui/state/rules.ts';
import { advanceTo } from '../../src/ui/state/spare-runs.ts';
import { traceKindsFor } from '../../src/ui/subjects/trace-kinds.ts';
import { startEngine } from './broken.ts';

/** `broken-rules.test.ts` has the receipts of the rules' own stories. */

describe('"Now break it"', () => {
  test('a single run has a receipt after its disaster, and none before', async () => {
    const engine = startEngine();
    await engine.load(must(libraryDoc('dr-undo'), 'the story'), null, traceKindsFor({ is: 'accounts' }));
    const receiptBefore = async (before: number) => {
      await advanceTo(engine, before);
      const { frame } = await engine.seek(before, Infinity);
      const filter = {
        before,
        limit: 8_000,
        kinds: traceKindsFor({ is: 'accounts' }),
        region: null,
        process: null,
        text: '',
      };
      return bankTotalEvidenceAt(frame, (await engine.trace(filter)).records);
    };
    expect(await receiptBefore(5_000_000)).toBeNull();
    expect(await receiptBefore(7_000_000)).toMatchObject({
      promised: { value: 1000 },
      found: { value: 967 },
      holds: false,
    });
  }, 60_000);

  test('a wrong sum has its receipt where there are two banks', async () => {
    const rule = must(ruleById('R-BDR-SOURCE'), 'the rule');
    const both = await runWithAndWithoutRule(startEngine, rule, {
      ...must(libraryDoc(rule.story), 'the story'),
      seed: 1,
    });
    expect(both).toMatchObject({
      value: { receipt: { promised: { label: 'firstSum' }, holds: false } },
    });
  });
});
