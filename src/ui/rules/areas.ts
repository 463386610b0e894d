import { CAPTURE_RULES } from '../../scenario/rules/capture.ts';
import { CDC_RULES } from '../../scenario/rules/cdc.ts';
import { RECOVERY_RULES } from '../../scenario/rules/recovery.ts';
import type { RuleSpec } from '../../scenario/rules/rule.ts';
import { SCHEMA_RULES } from '../../scenario/rules/schemas.ts';
import { STREAM_RULES } from '../../scenario/rules/streaming.ts';
import { TIMESTAMP_RULES } from '../../scenario/rules/timestamps.ts';
import { TXN_RULES } from '../../scenario/rules/txn.ts';

const RULES_BY_AREA = {
  timestamps: TIMESTAMP_RULES,
  txn: TXN_RULES,
  capture: [...CDC_RULES, ...CAPTURE_RULES],
  schemas: SCHEMA_RULES,
  recovery: RECOVERY_RULES,
  streaming: STREAM_RULES,
} as const;

export type RuleArea = 'raft' | keyof typeof RULES_BY_AREA;
export const RULE_AREAS: readonly RuleArea[] = [
  'raft',
  ...(Object.keys(RULES_BY_AREA) as (keyof typeof RULES_BY_AREA)[]),
];

/** Returns the area under which a rule is listed. The rules of Raft and Regions have no list of their own, so they are the default. */
export function areaOfRule(rule: RuleSpec): RuleArea {
  return RULE_AREAS.find((area) => area !== 'raft' && RULES_BY_AREA[area].includes(rule)) ?? 'raft';
}
