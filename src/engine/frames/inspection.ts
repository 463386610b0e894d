import type { InspectionFact } from '../../model/inspection.ts';
import type { TextOrStatement, Statement } from '../../model/words/index.ts';
import type { InspectorLabelId } from '../../model/words/inspection.ts';
import type { Process } from '../../sim/process.ts';

/**
 * Builds one line of the inspector. `group` and `name` are each a label's id or a statement. `term` is the glossary entry that explains the
 * name.
 */
export function inspectorFact(
  group: InspectorLabelId | Statement,
  name: InspectorLabelId | Statement,
  value: TextOrStatement | number,
  term = '',
): InspectionFact {
  return {
    group: typeof group === 'string' ? inspectorLabel(group) : group,
    name: typeof name === 'string' ? inspectorLabel(name) : name,
    value: typeof value === 'number' ? String(value) : value,
    term,
  };
}

/** The groups of inspector facts that come from other servers or from disk, and so stay current while the server is down or paused. */
const CURRENT_GROUPS: ReadonlySet<unknown> = new Set<InspectorLabelId>([
  'pd',
  'realCluster',
  'stillThere',
  'disk',
]);

/** Labels a down or paused process's in-memory facts as its last known state. */
export function asKnownTo(
  { health }: Pick<Process, 'health'>,
  facts: readonly InspectionFact[],
): InspectionFact[] {
  return facts.map((fact) =>
    health === 'up' || CURRENT_GROUPS.has(fact.group[1])
      ? fact
      : { ...fact, group: ['inspect.when-stopped', fact.group] },
  );
}

export const inspectorLabel = (id: InspectorLabelId): Statement => ['inspect.label', id];

export const yesOrNo = (isSo: boolean): Statement => inspectorLabel(isSo ? 'yes' : 'no');

/** Wraps a name that is data, such as a key or a path, and so is the same in every language. */
export const untranslatedText = (text: string | number): Statement => ['inspect.verbatim', String(text)];

/** Returns the inspector's fact on how many real Regions of an imported cluster this Region stands for, if more than one. */
export function importedClusterFacts({ standsFor }: { readonly standsFor?: number } = {}): InspectionFact[] {
  return standsFor === undefined ? [] : [inspectorFact('realCluster', 'standsFor', standsFor)];
}
