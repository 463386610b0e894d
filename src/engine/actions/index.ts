import type { Action, ActionKind, ActionOf } from '../../model/command.ts';
import { actionStatement } from '../../model/actions/index.ts';
import type { ActionStatement } from '../../model/actions/index.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { World } from '../../sim/world.ts';
import { READ_HANDLERS } from '../reads/index.ts';
import { STREAM_HANDLERS } from '../streaming/index.ts';
import { whyRefusedInBdrMode } from './bdr.ts';
import { CHANGEFEED_HANDLERS } from './changefeeds.ts';
import { DISASTER_HANDLERS, whyRefusedInRedoDrill, whyRefusedAfterSwitchover } from '../recovery/index.ts';
import { ELECTION_HANDLERS } from './elections.ts';
import { FAULT_HANDLERS } from './faults.ts';
import type { ActionHandlers, ActionPreconditionState, ActionContext } from './handler.ts';
import { MESSAGE_HANDLERS } from './messages.ts';
import { PD_HANDLERS } from './pd.ts';
import { PROCESS_HANDLERS } from './processes.ts';
import { RAWKV_HANDLERS } from './raw.ts';
import { REGION_HANDLERS } from './regions.ts';
import { RUN_ACTION_HANDLERS } from './run.ts';
import { SCHEMA_HANDLERS } from './schemas.ts';
import { STORE_HANDLERS } from './stores.ts';
import { TXN_HANDLERS } from './txn.ts';

/** The handler of every kind of action. */
const HANDLERS: ActionHandlers = {
  ...REGION_HANDLERS,
  ...PD_HANDLERS,
  ...STORE_HANDLERS,
  ...PROCESS_HANDLERS,
  ...RAWKV_HANDLERS,
  ...CHANGEFEED_HANDLERS,
  ...ELECTION_HANDLERS,
  ...FAULT_HANDLERS,
  ...MESSAGE_HANDLERS,
  ...DISASTER_HANDLERS,
  ...STREAM_HANDLERS,
  ...SCHEMA_HANDLERS,
  ...READ_HANDLERS,
  ...RUN_ACTION_HANDLERS,
  ...TXN_HANDLERS,
};

/** Why `action` cannot be carried out now; null when it can. */
export function whyActionIsImpossible(
  action: Action,
  state: ActionPreconditionState,
): RefusalStatement | null {
  return (
    whyRefusedAfterSwitchover(action.do, state) ??
    whyRefusedInBdrMode(action, state) ??
    whyRefusedInRedoDrill(action, state) ??
    judged(action.do, action, state)
  );
}

/** Why a user may not give `action` now, although a document may contain it; null if the user may. */
export function whyUserActionIsRefused(
  action: Action,
  state: ActionPreconditionState,
): RefusalStatement | null {
  return judgedAnew(action.do, action, state);
}

/** Describes a valid action, with names looked up in `world`. */
export function describeActionWithNames(action: Action, world: World): ActionStatement {
  return saidBy(action.do, action, world) ?? actionStatement(action);
}

/** Does what an operator of the real system would do. Call only if `whyActionIsImpossible` returned null, and inside `world.external`. */
export function performAction(action: Action, ctx: ActionContext): void {
  carryOut(action.do, action, ctx);
}

function judged<K extends ActionKind>(
  kind: K,
  action: ActionOf[K],
  state: ActionPreconditionState,
): RefusalStatement | null {
  return HANDLERS[kind].whyNot(action, state);
}

function judgedAnew<K extends ActionKind>(
  kind: K,
  action: ActionOf[K],
  state: ActionPreconditionState,
): RefusalStatement | null {
  return HANDLERS[kind].whyNotAnew?.(action, state) ?? null;
}

function saidBy<K extends ActionKind>(
  kind: K,
  action: ActionOf[K],
  world: World,
): ActionStatement | undefined {
  return HANDLERS[kind].says?.(action, world);
}

function carryOut<K extends ActionKind>(kind: K, action: ActionOf[K], ctx: ActionContext): void {
  HANDLERS[kind].perform(action, ctx);
}
