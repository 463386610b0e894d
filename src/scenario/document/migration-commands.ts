import type { ScenarioCommand, ScenarioDoc } from './document.ts';

/**
 * Returns the scenario's commands that move service to the downstream cluster; each depends on the one before. A recovery with no disaster
 * before it is left out, and so is a disaster with no recovery.
 */
export function migrationCommandsOf({ commands, untilUs }: ScenarioDoc): readonly ScenarioCommand[] {
  const disaster = commands.find((command) => command.do === 'disaster')?.at ?? Infinity;
  return commands.filter((command) => {
    if (command.at > untilUs) return false;
    if (command.do === 'recover') return command.at >= disaster;
    if (command.do === 'disaster')
      return (
        command.at === disaster && commands.some((later) => later.do === 'recover' && later.at >= disaster)
      );
    if (command.do === 'createChangefeed') return command.startTs === 'backup';
    return ['switchover', 'backup', 'restore'].includes(command.do);
  });
}
