import type { Action, ActionKind, ActionOf } from '../command.ts';
import type { StatementOf, TranslationsFor } from '../words/statement.ts';
import { regionActionWords, REGION_ACTIONS } from './regions.ts';
import type { RegionActionSentences } from './regions.ts';
import { pdActionWords, PD_ACTIONS } from './pd.ts';
import type { PdActionSentences } from './pd.ts';
import { SCHEMA_ACTIONS, schemaActionWords } from './schemas.ts';
import type { SchemaActionSentences } from './schemas.ts';
import { storeActionWords, STORE_ACTIONS } from './stores.ts';
import type { StoreActionSentences } from './stores.ts';
import { processActionWords, PROCESS_ACTIONS } from './processes.ts';
import type { ProcessActionSentences } from './processes.ts';
import { rawActionWords, RAW_ACTIONS } from './raw.ts';
import type { RawActionSentences } from './raw.ts';
import { READ_ACTIONS, readActionWords } from './reads.ts';
import type { ReadActionSentences } from './reads.ts';
import { changefeedActionWords, CHANGEFEED_ACTIONS } from './changefeeds.ts';
import type { ChangefeedActionSentences } from './changefeeds.ts';
import { disasterActionWords, DISASTER_ACTIONS } from './disasters.ts';
import type { DisasterActionSentences } from './disasters.ts';
import { electionActionWords, ELECTION_ACTIONS } from './elections.ts';
import type { ElectionActionSentences } from './elections.ts';
import { faultActionWords, FAULT_ACTIONS } from './faults.ts';
import type { FaultActionSentences } from './faults.ts';
import { messageActionWords, MESSAGE_ACTIONS } from './messages.ts';
import type { MessageActionSentences } from './messages.ts';
import { RUN_ACTIONS, runActionWords } from './run.ts';
import type { RunActionSentences } from './run.ts';
import { streamActionWords, STREAM_ACTIONS } from './streaming.ts';
import type { StreamActionSentences } from './streaming.ts';
import { TXN_ACTIONS, txnActionWords } from './txn.ts';
import type { TxnActionSentences } from './txn.ts';

/** Every kind of action, in the order that lists show and that the random fault injector (nemesis) draws from. */
export const ACTION_DECLARATIONS = {
  ...REGION_ACTIONS,
  ...PD_ACTIONS,
  ...STORE_ACTIONS,
  ...PROCESS_ACTIONS,
  ...RAW_ACTIONS,
  ...CHANGEFEED_ACTIONS,
  ...ELECTION_ACTIONS,
  ...FAULT_ACTIONS,
  ...MESSAGE_ACTIONS,
  ...DISASTER_ACTIONS,
  ...STREAM_ACTIONS,
  ...SCHEMA_ACTIONS,
  ...READ_ACTIONS,
  ...RUN_ACTIONS,
  ...TXN_ACTIONS,
};

export const ACTION_KINDS: readonly ActionKind[] = Object.keys(ACTION_DECLARATIONS).filter(isActionKind);

function isActionKind(text: string): text is ActionKind {
  return Object.hasOwn(ACTION_DECLARATIONS, text);
}

/** The messages that describe actions: those of a user, and those of PD's operators. Keys in them are user keys. */
export type ActionSentences = RegionActionSentences &
  PdActionSentences &
  StoreActionSentences &
  ProcessActionSentences &
  RawActionSentences &
  ChangefeedActionSentences &
  ElectionActionSentences &
  FaultActionSentences &
  MessageActionSentences &
  StreamActionSentences &
  SchemaActionSentences &
  ReadActionSentences &
  RunActionSentences &
  TxnActionSentences &
  DisasterActionSentences;

export type ActionStatement = StatementOf<ActionSentences>;

export const actionWords: TranslationsFor<ActionSentences> = {
  ...regionActionWords,
  ...pdActionWords,
  ...storeActionWords,
  ...processActionWords,
  ...rawActionWords,
  ...changefeedActionWords,
  ...electionActionWords,
  ...faultActionWords,
  ...messageActionWords,
  ...disasterActionWords,
  ...streamActionWords,
  ...schemaActionWords,
  ...readActionWords,
  ...runActionWords,
  ...txnActionWords,
};

/** Describes an action from its own fields alone. A run that carries the action out may describe it in more detail. */
export function actionStatement(action: Action): ActionStatement {
  return said(action.do, action);
}

const ACTION_DESCRIBERS: { readonly [K in ActionKind]: { says(action: ActionOf[K]): ActionStatement } } =
  ACTION_DECLARATIONS;

function said<K extends ActionKind>(kind: K, action: ActionOf[K]): ActionStatement {
  return ACTION_DESCRIBERS[kind].says(action);
}
