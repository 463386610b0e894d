import type { ActionSpec } from '../scenario/actions/index.ts';
import { ACTIONS } from '../scenario/actions/index.ts';
import type { RuleSpec } from '../scenario/rules/index.ts';
import { RULES } from '../scenario/rules/index.ts';

/** What `actions --json` prints. A copy, since the parser reads the list itself. */
export function actionList(): readonly ActionSpec[] {
  return JSON.parse(JSON.stringify(ACTIONS)) as ActionSpec[];
}

/** What `rules --json` prints. A copy, since every run reads the list itself. */
export function ruleList(): readonly RuleSpec[] {
  return JSON.parse(JSON.stringify(RULES)) as RuleSpec[];
}
