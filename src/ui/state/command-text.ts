import { formatAction } from '../../scenario/actions/index.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';

/** Formats a command's action in the text syntax that `do` accepts. */
export function formatCommandAction({ at: _at, ...action }: ScenarioCommand): string {
  return formatAction(action);
}
