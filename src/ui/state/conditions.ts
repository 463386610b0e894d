import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import type { Condition, RunCondition } from '../../model/condition.ts';
import { readCondition } from '../../model/condition.ts';
import { say } from '../strings/index.ts';

/** A condition from text or an object, or one line of failure in the page's language. */
export function parseCondition(given: Condition): Result<RunCondition> {
  const condition = readCondition(given);
  return condition === null
    ? fail(say.until.unknown(typeof given === 'string' ? given : JSON.stringify(given)))
    : ok(condition);
}
