import type { ScenarioCommand, ScenarioDoc } from './document.ts';

/**
 * Returns the scenario's commands that move the data to the downstream cluster, each of which depends on the one before. A recovery without
 * a preceding disaster is not included, nor is a disaster without a recovery.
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
