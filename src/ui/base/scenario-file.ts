import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { omitDefaults } from '../../scenario/document/omit-defaults.ts';

/** Returns the file that a scenario is saved as. */
export function scenarioFileOf(scenario: ScenarioDoc): [name: string, text: string] {
  return [`${scenario.id}.raftide.json`, `${JSON.stringify(omitDefaults(scenario), null, 2)}\n`];
}
