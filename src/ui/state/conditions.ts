import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import type { Condition, RunCondition } from '../../model/condition.ts';
import { toRunCondition } from '../../model/condition.ts';
import { say } from '../strings/index.ts';

/** Parses a run-until condition from text or an object. Fails with a one-line message in the page's language. */
export function parseCondition(given: Condition): Result<RunCondition> {
  const condition = toRunCondition(given);
  return condition === null
    ? fail(say.until.unknown(typeof given === 'string' ? given : JSON.stringify(given)))
    : ok(condition);
}
