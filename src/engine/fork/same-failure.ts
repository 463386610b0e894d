import type { TimedViolation } from '../../model/fork.ts';
import { matchViolation, forViolations, type ViolationTable } from '../../model/words/violations/cases.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';

/** For each kind of schema violation, the schema change or table that it is about. */
const SCHEMA_SUBJECTS: ViolationTable<string> = {
  ...forViolations(['ddl-once.again', 'ddl-once.piled-up'], ([, , verb, table]) => `${verb} ${table}`),
  'ddl-complete.lost': ([, , , verb, table]) => `${verb} ${table}`,
  ...forViolations(
    ['ddl-order.row-early', 'ddl-order.row-late'],
    (statement) => `${statement[4]} ${statement[5]}`,
  ),
  ...forViolations(['tables-covered.checkpoint', 'tables-covered.redo'], (statement) => statement[3]),
};

/**
 * True if a violation in a rerun with fewer commands is the same failure as the original (`violation`). It must be of the same kind, and name
 * the same schema change and the same keys of `commands`. Timestamps and a workload's keys may differ, since any command changes the
 * timing.
 */
export function isSameFailure(
  { says }: TimedViolation,
  violation: TimedViolation,
  commands: readonly ScenarioCommand[],
): boolean {
  if (says[0] !== violation.says[0]) return false;
  const [actualArgs, expectedArgs] = [new Set<unknown>(says), new Set<unknown>(violation.says)];
  return (
    matchViolation(SCHEMA_SUBJECTS, says) === matchViolation(SCHEMA_SUBJECTS, violation.says) &&
    commands.every((each) => !('key' in each) || !expectedArgs.has(each.key) || actualArgs.has(each.key))
  );
}
