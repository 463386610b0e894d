import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import type { RunCondition } from '../../model/condition.ts';
import { conditionOf } from '../../model/condition.ts';
import { say } from '../strings/index.ts';

/** A condition from text, or one line of failure in the page's language. */
export function parseCondition(text: string): Result<RunCondition> {
  const condition = conditionOf(text);
  return condition === null ? fail(say.until.unknown(text)) : ok(condition);
}
