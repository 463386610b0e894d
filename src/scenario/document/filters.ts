import { initialTables, qualifiedTableName } from '../../model/catalogue.ts';
import { filterAccepts, splitRules } from '../../model/table-filter.ts';
import type { ScenarioDoc } from './document.ts';

/** Returns warnings for table filters that select none of the document's tables, and for rules that match none. Both are most likely typos. */
export function filterWarnings(
  { cluster, workload, commands }: ScenarioDoc,
  executed: number,
): readonly string[] {
  const names = [
    ...initialTables(cluster.tables).map(({ name }) => name),
    ...commands.flatMap((each) =>
      each.do === 'ddl' ? (each.to ?? each.table).split(',').map(qualifiedTableName) : [],
    ),
  ];
  const choosesNone = (rules: readonly string[]) => !names.some((name) => filterAccepts(rules, name));
  const remarksOn = (whose: string, rules: readonly string[] | undefined): readonly string[] => {
    if (rules === undefined) return [];
    if (choosesNone(rules))
      return [
        `${whose}: ${rules.join(',')} does not match any table; tables that match no rule are not replicated`,
      ];
    return rules
      .filter((rule) => choosesNone([rule.trim().replace(/^!/, '')]))
      .map((rule) => `${whose}: the rule ${rule} does not match any table`);
  };
  return [
    ...cluster.changefeeds.flatMap(({ id, filter }) => remarksOn(`the filter of ${id}`, filter)),
    ...commands
      .slice(0, executed)
      .flatMap((each) =>
        'filter' in each ? remarksOn(`the filter of ${each.changefeed}`, splitRules(each.filter)) : [],
      ),
    ...workload.flatMap((spec) =>
      spec.kind === 'journal' ? remarksOn(`the tables of workload ${spec.id}`, spec.tables) : [],
    ),
  ];
}
