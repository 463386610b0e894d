import { isDeepEqual } from '../../base/deep-equal.ts';
import { faultEndingCommands } from '../../hunt/fault-repairs.ts';
import { blocksUntilUserActs, waitNeedsUserAction, currentWaitsOf } from '../../model/cause.ts';
import type { Cause } from '../../model/cause.ts';
import type { Action } from '../../model/command.ts';
import { targetsOf } from '../../model/fault-targets.ts';
import type { Frame } from '../../model/frame.ts';
import { blocksUserOperators } from '../../model/operator-priority.ts';
import type { UnfulfilledCommand } from '../../model/outcome.ts';
import { inverseAction } from '../../scenario/actions/inverse.ts';
import { userAddedPredicate, type OriginalScenario } from '../../scenario/document/commands.ts';
import { processName } from '../base/server-name.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { txnEndActions } from '../offers/txn-offers.ts';
import { pendingViewMove, materializedViewActionVerbs } from './design-verbs/views.ts';

/** A button that repairs what the cluster is waiting for, such as by restarting a process. */
export interface RepairButton {
  readonly action: Action;
  /** The same action for the other streaming clusters. */
  readonly also?: readonly Action[];
  readonly words: string;
}

/**
 * Returns the buttons that repair a root cause; none if the wait ends by itself. If several processes are stopped, bringing back any one is
 * enough.
 */
export function repairButtonsForCause(cause: Cause | null): RepairButton[] {
  if (cause === null) return [];
  const {
    end,
    fault,
    who: [process],
  } = cause;
  if ((end === 'restart' || end === 'resume') && process !== undefined)
    return [{ action: { do: end, process }, words: say.offers[end](processName(process)) }];
  if (end === 'commit' && cause.says[0] === 'cause.txn-idle') return txnEndActions(cause.says[1]);
  return waitNeedsUserAction(cause) && fault !== null
    ? [{ action: { do: 'heal', id: fault }, words: say.story.waysOut.heal }]
    : [];
}

/**
 * Returns buttons that repair what the story's scripted commands have left broken, and resume any stopped changefeed. Empty until the user
 * has acted.
 */
export function remainingRepairButtons(
  frame: Frame,
  commands: readonly ScenarioCommand[],
  original: OriginalScenario | null,
) {
  const userCommands = commands.filter(userAddedPredicate(original));
  if (userCommands.length === 0) return [];
  const endingCommands = faultEndingCommands(commands);
  const dueRepairs = commands
    .filter((each, i) => !userCommands.includes(each) && endingCommands[i] === undefined)
    .map(inverseAction);
  const repairButtons = new Map<string, RepairButton>();
  const addRepair = (
    action: Action,
    words: string,
    isDue = dueRepairs.some((each) => isDeepEqual(each, action)),
  ) => {
    if (isDue) repairButtons.set(words, { action, words });
  };
  const words = say.offers;
  for (const { id, az, health } of frame.processes.filter((row) => row.health !== 'up' && !row.isGone)) {
    const signal = health === 'down' ? 'restart' : 'resume';
    addRepair({ do: signal, process: id }, words[signal](processName(id)));
    if (health === 'down') addRepair({ do: 'restartAz', az }, words.restartAz(namesOf(frame).bareZone(az)));
  }
  const isGone = (name: string) => frame.processes.some((row) => row.id === name && row.isGone);
  for (const { id, says } of frame.faults)
    if (!targetsOf(says).processes.some(isGone))
      addRepair({ do: 'heal', id }, words.heal(tell(says, namesOf(frame))));
  for (const { id, state } of frame.recovery === null ? frame.changefeeds : [])
    if (state === 'stopped' || state === 'failed')
      addRepair({ do: 'resumeChangefeed', changefeed: id }, words.resumeChangefeed(id), true);
  for (const { id } of frame.stores)
    addRepair({ do: 'evictLeader', store: id, state: 'off' }, words.letLead(id));
  const [slow] = materializedViewActionVerbs({ frame, selection: null });
  const slowedByMe = userCommands.flatMap((each) => (each.do === 'slowView' ? each.view : []));
  if (slow?.name === 'restore-speed' && slow.action !== null)
    addRepair(slow.action, say.story.waysOut.speedUp(slow.target), !slowedByMe.includes(slow.target));
  return [...repairButtons.values()];
}

/** Returns the buttons for a blocked command: repair its obstacle, or cancel PD's operator. */
export function repairButtonsForCommand(
  { cause, command }: UnfulfilledCommand,
  commands: readonly Action[],
  { pd, pdCause }: Frame,
): RepairButton[] {
  const action = commands[command ?? -1];
  const region = action !== undefined && 'region' in action ? action.region : 0;
  const hasOperator =
    pdCause === null &&
    pd.some(({ operators }) => operators.some((each) => blocksUserOperators(each, region)));
  const cancel: RepairButton = { action: { do: 'removeOperator', region }, words: say.story.waysOut.cancel };
  return [...repairButtonsForCause(cause), ...(hasOperator ? [cancel] : [])];
}

/** Returns the cause of a wait for an idle transaction that the script will not end; null if there is none. */
export function idleTxnCauseOf({ outcome, at }: Frame, commands: readonly ScenarioCommand[]): Cause | null {
  const willEnd = (txn: unknown) =>
    commands.some(
      (each) => (each.do === 'txnCommit' || each.do === 'txnRollback') && each.txn === txn && each.at >= at,
    );
  return (
    currentWaitsOf(outcome).find(({ cause }) => cause.end === 'commit' && !willEnd(cause.says[1]))?.cause ??
    null
  );
}

/** What keeps the cluster from working until somebody acts; null if nothing does. */
export function blockingCauseOf({ pdCause, outcome }: Frame): Cause | null {
  return [pdCause, ...currentWaitsOf(outcome).map(({ cause }) => cause)].find(blocksUntilUserActs) ?? null;
}

/**
 * Returns the unresponsive compute node that the meta node is about to drop, with a button that drops it now in every streaming cluster.
 * Null if no view waits for that, or the script restarts the node.
 */
export function unresponsiveNodeOf(
  { streams, at }: Frame,
  commands: readonly ScenarioCommand[],
): { node: string; way: RepairButton } | null {
  const pendingMoves = streams.flatMap(({ views }) => views.flatMap((view) => pendingViewMove(view) ?? []));
  const [first] = pendingMoves;
  if (first === undefined) return null;
  const { node, process } = first;
  if (
    commands.some(
      (each) => (each.do === 'restart' || each.do === 'resume') && each.process === process && each.at > at,
    )
  )
    return null;
  const twins = new Set(
    pendingMoves.flatMap((each) => (each.node === node && each.process !== process ? each.process : [])),
  );
  const unregister = (id: string): Action => ({ do: 'unregisterNode', process: id });
  return {
    node,
    way: { action: unregister(process), also: [...twins].map(unregister), words: say.streams.moveNow },
  };
}
