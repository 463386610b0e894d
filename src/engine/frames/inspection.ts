import type { InspectionFact } from '../../model/inspection.ts';
import type { Phrase, Statement } from '../../model/words/index.ts';
import type { Label } from '../../model/words/inspection.ts';

/**
 * Builds one line of the inspector. `group` and `name` are each a label's id or a statement. `term` is the glossary entry that explains the
 * name.
 */
export function fact(
  group: Label | Statement,
  name: Label | Statement,
  value: Phrase | number,
  term = '',
): InspectionFact {
  return {
    group: typeof group === 'string' ? label(group) : group,
    name: typeof name === 'string' ? label(name) : name,
    value: typeof value === 'number' ? String(value) : value,
    term,
  };
}

export const label = (id: Label): Statement => ['inspect.label', id];

export const yesOrNo = (isSo: boolean): Statement => label(isSo ? 'yes' : 'no');

/** Wraps a name that is data, such as a key or a path, and so is the same in every language. */
export const verbatim = (text: string | number): Statement => ['inspect.verbatim', String(text)];

/** Lists what a store or Region corresponds to in the imported cluster: its real id, and how many it represents. */
export function importedClusterFacts(
  spec: { readonly realId?: number; readonly standsFor?: number } = {},
): InspectionFact[] {
  const { realId, standsFor } = spec;
  return [
    ...(realId === undefined ? [] : [fact('realCluster', 'realId', realId)]),
    ...(standsFor === undefined ? [] : [fact('realCluster', 'standsFor', standsFor)]),
  ];
}
