import type { ScenarioCommand } from '../document/document.ts';
import { isTestWrite } from '../document/test-write.ts';
import { isRestartOf } from './inverse.ts';

/** Returns the commands after which a mitigation is named. It leaves out those that the others imply, to keep the name short. */
export function mainCommandsOf(commands: readonly ScenarioCommand[]): ScenarioCommand[] {
  // Updating a changefeed needs a pause and a resumption.
  const isPartOfUpdate = (command: ScenarioCommand) =>
    (command.do === 'pauseChangefeed' || command.do === 'resumeChangefeed') &&
    ['pauseChangefeed', 'updateChangefeed', 'resumeChangefeed'].every((kind) =>
      commands.some(
        (each) => each.do === kind && 'changefeed' in each && each.changefeed === command.changefeed,
      ),
    );
  // A restart implies a graceful stop. A kill is rougher, so it is named.
  const isPartOfRestart = (command: ScenarioCommand, next?: ScenarioCommand) =>
    command.do === 'terminate' && next !== undefined && isRestartOf(command, next);
  return commands.filter(
    (command, i) =>
      !isTestWrite(command, commands) &&
      !isPartOfUpdate(command) &&
      !isPartOfRestart(command, commands[i + 1]),
  );
}
