import type { Action } from '../../model/command.ts';
import type { ScenarioCommand } from './document.ts';

/** Which commands of a script only undo what it has done before. */

/** What an action breaks or repairs. An action and its reverse have the same `subject`. */
function changeOf(action: Action): { readonly subject: string; readonly isRepair: boolean } | null {
  switch (action.do) {
    case 'kill':
    case 'restart':
      return { subject: `down ${action.process}`, isRepair: action.do === 'restart' };
    case 'pause':
    case 'resume':
      return { subject: `paused ${action.process}`, isRepair: action.do === 'resume' };
    case 'killAz':
    case 'restartAz':
      return { subject: `zone ${action.az}`, isRepair: action.do === 'restartAz' };
    case 'fault':
    case 'heal':
      return { subject: `fault ${action.id}`, isRepair: action.do === 'heal' };
    case 'pauseChangefeed':
    case 'resumeChangefeed':
      return { subject: `changefeed ${action.changefeed}`, isRepair: action.do === 'resumeChangefeed' };
    case 'evictLeader':
      return { subject: `evicted ${action.store}`, isRepair: action.state === 'off' };
    default:
      return null;
  }
}

export function isRepair(action: Action): boolean {
  return changeOf(action)?.isRepair === true;
}

/**
 * Of the commands `ahead`, those that repair a fault which has begun: the first for each subject, unless the script would have caused
 * that fault before. `past` are the commands that have been carried out.
 */
export function repairsOf(
  past: readonly ScenarioCommand[],
  ahead: readonly ScenarioCommand[],
): ScenarioCommand[] {
  const seen = new Set<string>();
  return ahead.filter((command) => {
    const change = command.do === 'slowView' ? changeOfSpeed(command, past) : changeOf(command);
    if (change === null || seen.has(change.subject)) return false;
    seen.add(change.subject);
    return change.isRepair;
  });
}

/** A view is slowed down and sped up by the same action. */
function changeOfSpeed(
  { view, stream, rowUs }: Extract<Action, { do: 'slowView' }>,
  past: readonly ScenarioCommand[],
) {
  const before = past
    .filter((each) => each.do === 'slowView')
    .findLast((each) => each.view === view && each.stream === stream);
  return { subject: `view ${stream ?? ''} ${view}`, isRepair: rowUs < (before?.rowUs ?? 0) };
}
