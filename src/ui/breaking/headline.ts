import type { ForkExplanation, TimedViolation } from '../../model/fork.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { say, translateCheck } from '../strings/index.ts';
import { KeyValueFormatter } from './fork/quotes.ts';
import type { BrokenRuleResult } from './run-both.ts';

/**
 * Returns one sentence that says what went wrong in a run. `fork`, the explanation of the failure, is computed later, and may show that the
 * run fails with the safety rule on too.
 */
export function failureHeadline(both: BrokenRuleResult, fork: ForkExplanation | null): string {
  const { lacking, inSpite, failsAnyway } = say.breaking;
  const violationText = violationWords(both, new KeyValueFormatter(both, fork));
  if (both.rule === null) return inSpite(violationText);
  return fork?.ending === 'harmed' ? failsAnyway : lacking(violationText);
}

function violationWords(
  { scenario, violation, lostWrites, receipt, guarantee }: BrokenRuleResult,
  quotes: KeyValueFormatter,
): string {
  if (lostWrites > 0) return say.breaking.writesLost(lostWrites, disksLostIn(scenario, violation));
  if (receipt?.form === 'rows') return say.breaking.keysWrong(receipt.differing, receipt.claim);
  if (receipt?.found.label === 'copiedSum' && receipt.holds === false)
    return say.breaking.tornSum(String(receipt.found.value), String(receipt.promised.value));
  return say.damage(violation.says, translateCheck(violation.check, guarantee), (key) => quotes.key(key));
}

/** Returns how many stores had lost their disks by the last unsafe recovery before the violation. */
function disksLostIn({ commands }: ScenarioDoc, violation: TimedViolation): number {
  const last = commands.findLastIndex((each) => each.do === 'removeFailedStores' && each.at <= violation.at);
  return new Set(commands.flatMap((each, i) => (each.do === 'loseDisk' && i < last ? each.store : []))).size;
}
