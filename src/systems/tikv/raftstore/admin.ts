import { unreachable } from '../../../base/assert.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Command, CommitMergeCommand, TxnCommand, WriteCommand } from './command.ts';
import {
  applyCommitMerge,
  applyPrepareMerge,
  applyRollbackMerge,
  sourceReady,
  startCatchUp,
} from './merge.ts';
import { applyCompactLog } from './log-gc.ts';
import { applyChangePeers } from './members.ts';
import type { Peer } from './peer.ts';
import { applySplit } from './split.ts';
import type { Store } from './state.ts';

/** A command that changes a Region's range or membership, or compacts its log. */
export type AdminCommand = Exclude<Command, WriteCommand | TxnCommand>;

export function applyAdmin(
  s: Store,
  peer: Peer,
  command: AdminCommand,
  index: number,
  ctx: ActorContext,
): void {
  switch (command.type) {
    case 'split':
      applySplit(s, peer, command, index, ctx);
      return;
    case 'prepare-merge':
      applyPrepareMerge(s, peer, command, index, ctx);
      return;
    case 'commit-merge':
      applyCommitMerge(s, peer, command, index, ctx);
      return;
    case 'rollback-merge':
      applyRollbackMerge(s, peer, command, index, ctx);
      return;
    case 'change-peers':
      applyChangePeers(s, peer, command, index, ctx);
      return;
    case 'compact-log':
      applyCompactLog(s, peer, command, ctx);
      return;
    default:
      unreachable(command);
  }
}

/** True if the CommitMerge must wait for this store's source peer to apply the PrepareMerge. If so, starts that peer's catch-up. */
export function blockedOnSource(
  s: Store,
  peer: Peer,
  command: CommitMergeCommand,
  ctx: ActorContext,
): boolean {
  if (sourceReady(s, command)) return false;
  startCatchUp(s, peer, command, ctx);
  return true;
}
