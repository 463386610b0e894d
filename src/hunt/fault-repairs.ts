import { isDeepEqual } from '../base/deep-equal.ts';
import { REPAIR_ACTIONS, inverseAction } from '../scenario/actions/inverse.ts';
import type { ScenarioCommand } from '../scenario/document/document.ts';
import { DEFAULT_VIEW } from '../model/streaming/spec.ts';

/** True if a command repairs an injected fault. Deleting a store counts only if a command in `earlier` has destroyed that store's disk. */
export function isFaultRepairCommand(command: ScenarioCommand, earlier: readonly ScenarioCommand[]): boolean {
  if (command.do === 'evictLeader') return command.state === 'off';
  if (command.do === 'slowView') return command.rowUs <= DEFAULT_VIEW.rowUs;
  if (command.do === 'deleteStore')
    return earlier.some((each) => each.do === 'loseDisk' && each.store === command.store);
  return REPAIR_ACTIONS.includes(command.do);
}

/** Returns for each command the later command that ends the fault it began; undefined if there is none. */
export function faultEndingCommands(
  commands: readonly ScenarioCommand[],
): readonly (ScenarioCommand | undefined)[] {
  return commands.map((command, i) => {
    const end = inverseAction(command);
    if (end === null) return undefined;
    return commands
      .slice(i + 1)
      .find((later) => later.do === end.do && isDeepEqual(later, { ...end, at: later.at }));
  });
}
