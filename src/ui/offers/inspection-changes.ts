import type { Inspection, InspectionFact } from '../../model/inspection.ts';

export interface InspectionChange {
  readonly name: string;
  readonly was: string;
  readonly now: string;
}

/**
 * Returns the facts whose values differ between two inspections of the same entity, in the order of the newer inspection. A fact that only
 * one inspection has is left out.
 */
export function diffInspections(
  before: Inspection<string>,
  now: Inspection<string>,
): readonly InspectionChange[] {
  const key = (fact: InspectionFact<string>) => `${fact.group}/${fact.name}`;
  const oldValues = new Map(before.facts.map((fact) => [key(fact), fact.value]));
  const changes: InspectionChange[] = [];
  for (const fact of now.facts) {
    const oldValue = oldValues.get(key(fact));
    if (oldValue !== undefined && oldValue !== fact.value)
      changes.push({ name: fact.name, was: oldValue, now: fact.value });
  }
  return changes;
}
