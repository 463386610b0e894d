import { extraRuleOn, ruleOn, type RunRules } from './config.ts';

/** Maps the name of each flag to the id of its protocol rule. */
type RuleTable = Readonly<Record<string, string>>;

export type RuleFlags<Table> = { readonly [Name in keyof Table]: boolean };

/** Returns protocol rules as plain booleans, for hot paths. `extra` lists the rules that the real systems lack. */
export function ruleFlags<Table extends RuleTable>(
  rules: RunRules,
  table: Table,
  extra: readonly string[] = [],
): RuleFlags<Table> {
  // Start the flags as a copy of `table`, to share its V8 hidden class. Adding the fields one by one would make a slower dictionary-mode
  // object.
  const flags: Record<string, unknown> = { ...table };
  for (const [name, id] of Object.entries(table))
    flags[name] = (extra.includes(id) ? extraRuleOn : ruleOn)(rules, id);
  bindFlagsToMidRunSwitch(flags, rules, table);
  return flags as RuleFlags<Table>;
}

/**
 * If the run switches one of the protocol rules in `table` on in mid-run, turns that rule's flag into a getter that asks the switch at
 * every read.
 */
export function bindFlagsToMidRunSwitch(flags: object, { switch: live }: RunRules, table: RuleTable): void {
  if (live === undefined) return;
  for (const [name, id] of Object.entries(table))
    if (id === live.rule) Object.defineProperty(flags, name, { get: () => live.consult() });
}
