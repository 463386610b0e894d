import { expect } from 'vitest';
import { LEARNING_PATHS } from '../../src/scenario/library/path-runs.ts';
import type { RuleSpec } from '../../src/scenario/rules/index.ts';
import type { BrokenRuleResult } from '../../src/ui/breaking/run-both.ts';
import { evidenceKindForViolation } from '../../src/ui/causes/evidence-query.ts';
import { parseMarkup } from '../../src/ui/narration/markup.ts';
import { violationClause as english } from '../../src/ui/strings/en/violation-clause.ts';
import { violationClause as chinese } from '../../src/ui/strings/zh/page/violation-clause.ts';

/** Judges the receipt and the headline of "Now break it". */

/** The rules of the course. */
const taught = new Set(
  Object.values(LEARNING_PATHS)
    .flat()
    .flatMap(({ stops }) => stops.map(({ picture }) => picture?.rule)),
);

/** The receipt, compared with what the check counted by itself. */
function expectTrue({ violation: { says }, receipt, halves }: BrokenRuleResult): void {
  if (receipt === null) return expect(evidenceKindForViolation(says)).toBe('promise');
  expect(receipt.holds).toBe(false);
  if (receipt.form === 'rows') {
    if (says[0] === 'downstream-equality.differs') expect(receipt.differing).toBe(says[1]);
    else if (says[0] === 'point-in-time.differs') expect(receipt.differing).toBe(says[3] + 1);
    // This check counts changes, of which a key may lack several.
    else if (says[0] === 'checkpoint-soundness.lacks')
      expect(receipt.differing).toBeLessThanOrEqual(says[6] + 1);
    expect(receipt.rows).toHaveLength(Math.min(3, receipt.differing));
    if (halves !== null) {
      const crossing = [halves.safe.cause, halves.broken.cause].map((each) => {
        const last = each.is === 'picture' ? each.pictures.at(-1) : undefined;
        return last?.is === 'histories' ? last.crossing > 0 : null;
      });
      expect(crossing, 'rows cross the syncpoint').toEqual([false, true]);
    }
    return;
  }
  const values = [receipt.promised.value, receipt.found.value];
  expect(values).not.toEqual([null, null]);
  // The check shortens long values.
  const start = (value: string | number | null) => (value === null ? null : String(value).slice(0, 12));
  if (says[0] === 'bank-sum.other-sum') expect(values).toEqual([says[7], says[4]]);
  else if (says[0] === 'stream-content.differs') expect(values).toEqual([says[5], says[4]]);
  else if (says[0] === 'read-your-writes.older')
    expect(values.map(start)).toEqual([says[4], says[3]].map(start));
  else if (says[0] === 'linearizability.read') expect(start(receipt.found.value)).toBe(start(says[3]));
  else if (says[0] === 'txn-atomicity.carried-in-part') expect(values).toEqual([1000, expect.any(Number)]);
}

export function expectViolationDescribed(rule: RuleSpec, found: BrokenRuleResult): void {
  const { halves, receipt } = found;
  if (halves !== null && receipt !== null) {
    expect(halves.safe.receipt?.holds).toBe(true);
    expect({ ...halves.safe.receipt, holds: null }).not.toEqual({ ...receipt, holds: null });
  }
  if (taught.has(rule.id))
    expect([evidenceKindForViolation(found.violation.says) === 'promise', halves === null]).toEqual([
      false,
      false,
    ]);
  // Settings that belong to a fault of the real system break more than what the rule guards.
  if (rule.given === undefined) expect(halves?.alsoBroken ?? null).toBeNull();
  expectTrue(found);
  for (const words of [english, chinese])
    expect(
      parseMarkup(words(found.violation.says, found.guarantee, String)).filter(({ marked }) => marked),
    ).toHaveLength(1);
  expect(english(found.violation.says, found.guarantee, String)).not.toContain('this invariant is violated');
}
