import type { Action } from '../../model/command.ts';
import { computeNodeNumberOf } from '../../model/ids.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { ScenarioCommand } from './document.ts';

/** Groups commands by the user's click that sent them. Only the commands are used, so a link's reader gets the sender's groups. */

/**
 * True if `command` was sent by the same click as the commands in `click`. One click can send a transaction's BEGIN and statements, a
 * signal to a compute node of each streaming cluster, the commands that enable PD's balancing, or those that change a sink's workers.
 */
export function continuesClick(click: readonly ScenarioCommand[], command: ScenarioCommand): boolean {
  const [first] = click;
  if (first?.at !== command.at) return false;
  if (first.do === 'txnBegin') return 'txn' in command && command.txn === first.txn;
  if (first.do === 'pauseChangefeed') return continuesWorkerChange(first.changefeed, click.length, command);
  return isSameNode(first, command) || enablesPdBalancing([first, command]);
}

export function groupCommandsByUserClick<T>(
  all: readonly T[],
  commandOf: (each: T) => ScenarioCommand,
): T[][] {
  const clicks: T[][] = [];
  for (const each of all) {
    const click = clicks.at(-1);
    if (click !== undefined && continuesClick(click.map(commandOf), commandOf(each))) click.push(each);
    else clicks.push([each]);
  }
  return clicks;
}

/** Returns the actions that change a running changefeed's `worker-count`. It is paused meanwhile, since TiCDC updates only stopped ones. */
export function workerCountChange(changefeed: ChangefeedId, workerCount: number) {
  return [
    { do: 'pauseChangefeed', changefeed },
    { do: 'updateChangefeed', changefeed, workerCount },
    { do: 'resumeChangefeed', changefeed },
  ] as const satisfies readonly Action[];
}

function continuesWorkerChange(changefeed: ChangefeedId, step: number, next: Action): boolean {
  if (!('changefeed' in next) || next.changefeed !== changefeed) return false;
  if (step === 1) return next.do === 'updateChangefeed' && next.workerCount !== undefined;
  return step === 2 && next.do === 'resumeChangefeed';
}

function isSameNode(a: ScenarioCommand, b: ScenarioCommand): boolean {
  const [first, second] = [a, b].map((each) =>
    'process' in each ? computeNodeNumberOf(each.process) : undefined,
  );
  return a.do === b.do && first !== undefined && first === second;
}

export function enablesPdBalancing(actions: readonly Action[]): boolean {
  return (
    actions.length > 1 &&
    actions.every(
      (each) => each.do === 'pdScheduler' && each.state === 'on' && /^(balance|rule)-/.test(each.name),
    )
  );
}
