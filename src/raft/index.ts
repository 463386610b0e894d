/**
 * Raft as a pure state machine: `startNode(config)`, then `tick` / `step` / `ready` / `advance`. Imports nothing but
 * `base/`; the folder can be lifted out as it is.
 */
export type { RuleId, Settings } from './config.ts';
export { resolveConfig } from './config.ts';
export type { LogFetch } from './core.ts';
export { entriesSize, entrySize, makeEntry } from './entry.ts';
export { toConfState } from './membership-config.ts';
export { makeMessage } from './message.ts';
export type { RawNode } from './raw-node.ts';
export { startNode } from './raw-node.ts';
export type { Ready } from './ready.ts';
export type { DirectReason } from './relay.ts';
export type { Status } from './status.ts';
export { MemoryStorage } from './storage.ts';
export type {
  AnyConfChange,
  ConfChangeType,
  ConfState,
  Entry,
  HardState,
  Message,
  MessageType,
  Payload,
  PeerId,
  ReadState,
  Snapshot,
} from './types.ts';
export { APPEND_THREAD, APPLY_THREAD, EMPTY_CONF_STATE, NONE } from './types.ts';
