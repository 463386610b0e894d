import type { ScenarioDoc } from '../document/document.ts';

type Rules = ScenarioDoc['rules'];

/**
 * Returns the ids of the rules that do not hold, although they do by default or in `original`, the rules that a story came with. It needs
 * no catalogue of rules, which the page loads late.
 */
export function rulesSwitchedOff({ off, on = [] }: Rules, original: Rules): string[] {
  return [...off, ...(original.on ?? []).filter((id) => !on.includes(id))];
}
