import type { ActionSpec } from '../scenario/actions/index.ts';
import { ACTIONS } from '../scenario/actions/index.ts';
import type { RuleSpec } from '../scenario/rules/index.ts';
import { RULES } from '../scenario/rules/index.ts';

/** Returns what `actions --json` prints. It is a copy, because the parser uses the original list. */
export function actionList(): readonly ActionSpec[] {
  return JSON.parse(JSON.stringify(ACTIONS)) as ActionSpec[];
}

/** Returns what `rules --json` prints. It is a copy, because every run uses the original list. */
export function ruleList(): readonly RuleSpec[] {
  return JSON.parse(JSON.stringify(RULES)) as RuleSpec[];
}
