import type { ScenarioCommand } from '../scenario/document/document.ts';

const HEALING: ReadonlySet<string> = new Set<ScenarioCommand['do']>([
  'heal',
  'restart',
  'restartAz',
  'resume',
  'resumeChangefeed',
]);

export function isHealing(command: ScenarioCommand): boolean {
  return HEALING.has(command.do);
}

/** For each command, the later one that ends the trouble it began, if there is one. */
export function endsOf(commands: readonly ScenarioCommand[]): readonly (ScenarioCommand | undefined)[] {
  return commands.map((command, i) => commands.slice(i + 1).find((later) => isEndOf(command, later)));
}

function isEndOf(command: ScenarioCommand, later: ScenarioCommand): boolean {
  if (command.do === 'fault') return later.do === 'heal' && later.id === command.id;
  if (command.do === 'kill') return later.do === 'restart' && later.process === command.process;
  if (command.do === 'killAz') return later.do === 'restartAz' && later.az === command.az;
  if (command.do === 'pause') return later.do === 'resume' && later.process === command.process;
  return (
    command.do === 'pauseChangefeed' &&
    later.do === 'resumeChangefeed' &&
    later.changefeed === command.changefeed
  );
}
