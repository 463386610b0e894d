import type { Harm } from '../../model/fork.ts';
import { answerFor, when, type Case } from '../../model/words/violations/cases.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';

/** For each kind of schema violation, the schema change or table that it is about. */
const SCHEMA_SUBJECTS: readonly Case<string>[] = [
  when(['ddl-once.again', 'ddl-once.piled-up'], ([, , verb, table]) => `${verb} ${table}`),
  when(['ddl-complete.lost'], ([, , , verb, table]) => `${verb} ${table}`),
  when(['ddl-order.row-early', 'ddl-order.row-late'], (says) => `${says[4]} ${says[5]}`),
  when(['tables-covered.checkpoint', 'tables-covered.redo'], (says) => says[3]),
];

/**
 * True if a violation in a run with fewer commands is the same failure as `harm`: of the same kind, and about the same schema change and
 * the same keys of `commands`. Timestamps and a workload's keys may differ, since any command changes the timing.
 */
export function isSameFailure({ says }: Harm, harm: Harm, commands: readonly ScenarioCommand[]): boolean {
  if (says[0] !== harm.says[0]) return false;
  const [found, wanted] = [new Set<unknown>(says), new Set<unknown>(harm.says)];
  return (
    answerFor(SCHEMA_SUBJECTS, says) === answerFor(SCHEMA_SUBJECTS, harm.says) &&
    commands.every((each) => !('key' in each) || !wanted.has(each.key) || found.has(each.key))
  );
}
