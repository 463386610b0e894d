import { SHARED_EMPTY_LIST, appendedTo, sliceOrSharedEmpty } from '../../../base/lists.ts';
import { simulatedSizeOf } from '../../../model/value.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { entrySize } from '../../../raft/index.ts';
import type { Entry } from '../../../raft/index.ts';
import { answerWrite, epochNotMatch } from '../errors.ts';
import type { RegionError } from '../msg.ts';
import { applyAdmin, blockedOnSource } from './admin.ts';
import { commandOf, digestOf } from './command.ts';
import type { TxnCommand, WriteCommand } from './command.ts';
import { outdated } from './epoch.ts';
import { onLocksWritten } from './memory-locks.ts';
import type { ApplyTask, Peer, Proposal } from './peer.ts';
import { deliver } from './poll.ts';
import { dropGuard, failWrite } from './propose.ts';
import { raiseMaxTs } from './region-max-ts.ts';
import { serveReads } from './reads.ts';
import type { ApplyWork, LateObservation, Store } from './state.ts';
import { answerPreTransfer, resumeTransfer } from './transfer.ts';
import type { ObservedCommand } from './observers.ts';
import { allowApplyUnpersisted } from './unpersisted.ts';

/** Applies committed entries, once their simulated time in the apply worker's queue has passed. */
export function onApplyWork(s: Store, work: ApplyWork, ctx: ActorContext): void {
  s.applyQueued -= work.entries.length;
  const peer = s.peers.get(work.region);
  if (peer === undefined || peer.id !== work.peer) return;
  // Skip the entries that a snapshot has already covered.
  const firstNewOffset = work.entries.findIndex((entry) => entry.index > peer.appliedIndex);
  ctx.sometimes('raft.apply-overtaken-by-snapshot', firstNewOffset !== 0, peer.region.id);
  const next = firstNewOffset === -1 ? work.entries.length : firstNewOffset;
  const task = { entries: work.entries, responses: work.responses, next };
  if (peer.awaitedSource === 0) runApply(s, peer, [task], ctx);
  else peer.applying = appendedTo(peer.applying, task);
}

/** Applies entries, but stops at a CommitMerge whose source peer is not ready. The remaining entries wait in `peer.applying`. */
function runApply(s: Store, peer: Peer, tasks: readonly ApplyTask[], ctx: ActorContext): void {
  peer.applying = SHARED_EMPTY_LIST;
  for (const task of tasks) {
    const next = applyEntries(s, peer, task.entries, task.next, ctx);
    if (next < task.entries.length) {
      peer.applying = [{ ...task, next }, ...tasks.slice(tasks.indexOf(task) + 1)];
      break;
    }
    if (s.peers.get(peer.region.id) !== peer) return;
    deliver(s, peer, task.responses, ctx);
    allowApplyUnpersisted(s, peer);
    s.touch(peer, ctx);
  }
  s.replicaReads?.onAppliedIndex(peer, ctx);
  serveReads(s, peer, ctx);
  answerPreTransfer(s, peer, ctx);
  if (peer.transfer?.awaitsLocks === true) resumeTransfer(s, peer, ctx);
  if (peer.awaitedBy !== 0 && peer.mergeState !== null) resumeTarget(s, peer, ctx);
}

/** Resumes the merge target's apply, once the source has applied its PrepareMerge. */
function resumeTarget(s: Store, source: Peer, ctx: ActorContext): void {
  const mergeTarget = s.peers.get(source.awaitedBy);
  source.awaitedBy = 0;
  if (mergeTarget === undefined || mergeTarget.awaitedSource !== source.region.id) return;
  mergeTarget.awaitedSource = 0;
  runApply(s, mergeTarget, mergeTarget.applying, ctx);
}

/**
 * A batch of entries applied together. It is reported to the trace and the observers first, and the clients get their replies after that.
 */
interface ApplyBatch {
  readonly from: number;
  terms: readonly number[];
  digests: readonly number[];
  observed: readonly ObservedCommand[];
  answers: readonly { readonly proposal: Proposal; readonly error: RegionError | null }[];
}

function newApplyBatch(from: number): ApplyBatch {
  return {
    from,
    terms: SHARED_EMPTY_LIST,
    digests: SHARED_EMPTY_LIST,
    observed: SHARED_EMPTY_LIST,
    answers: SHARED_EMPTY_LIST,
  };
}

/** Applies entries from `start` on, and returns the position where it stopped: the end, or a CommitMerge that must wait. */
function applyEntries(
  s: Store,
  peer: Peer,
  entries: readonly Entry[],
  start: number,
  ctx: ActorContext,
): number {
  let applyBatch = newApplyBatch(entries[start]?.index ?? 0);
  for (let i = start; i < entries.length; i++) {
    const entry = entries[i] as Entry;
    const command = commandOf(entry);
    if (
      command?.type === 'commit-merge' &&
      !outdated(peer.region, command) &&
      blockedOnSource(s, peer, command, ctx)
    ) {
      finishApplyBatch(s, peer, applyBatch, ctx);
      return i;
    }
    peer.appliedIndex = entry.index;
    peer.appliedTerm = entry.term;
    peer.logBytes += entrySize(entry);
    applyBatch.terms = appendedTo(applyBatch.terms, entry.term);
    applyBatch.digests = appendedTo(applyBatch.digests, digestOf(entry));
    if (command === null) {
      collectAnswers(peer, entry, null, applyBatch);
      continue;
    }
    const error = outdated(peer.region, command) ? epochNotMatch(peer) : null;
    if (error !== null) {
      ctx.sometimes(
        'raft.epoch-changed-before-apply',
        command.type === 'write' || command.type === 'txn',
        peer.region.id,
      );
      applyBatch.observed = appendedTo(applyBatch.observed, { type: 'refused', index: entry.index, error });
      collectAnswers(peer, entry, error, applyBatch);
    } else if (command.type === 'write') {
      applyWrite(s, peer, command);
      applyBatch.observed = appendedTo(applyBatch.observed, {
        type: 'write',
        index: entry.index,
        ts: command.ts,
        pairs: command.pairs,
      });
      collectAnswers(peer, entry, null, applyBatch);
    } else if (command.type === 'txn') {
      applyTxn(s, peer, command);
      if (peer.memoryLocks !== null) onLocksWritten(s, peer, command, ctx);
      const { modifies, changes } = command;
      const isOnePc = changes[0]?.type === 'commit' && changes[0].onePc === true;
      applyBatch.observed = appendedTo(applyBatch.observed, {
        type: 'txn',
        index: entry.index,
        modifies,
        isOnePc,
      });
      collectAnswers(peer, entry, null, applyBatch);
    } else {
      collectAnswers(peer, entry, null, applyBatch);
      // Observers get the data of the old epoch before they are notified of the new epoch.
      finishApplyBatch(s, peer, applyBatch, ctx);
      applyAdmin(s, peer, command, entry.index, ctx);
      if (s.peers.get(peer.region.id) !== peer) return entries.length;
      applyBatch = newApplyBatch(entry.index + 1);
    }
  }
  finishApplyBatch(s, peer, applyBatch, ctx);
  return entries.length;
}

function applyWrite(s: Store, peer: Peer, command: WriteCommand): void {
  for (const pair of command.pairs) {
    s.engine.put(pair.storageKey, pair.storageValue);
    peer.keys++;
    peer.bytes += pair.storageKey.length + simulatedSizeOf(pair.storageValue);
  }
  peer.writesApplied += command.pairs.length;
  raiseMaxTs(peer, command.ts);
}

function applyTxn(s: Store, peer: Peer, command: TxnCommand): void {
  for (const { cf, key, value } of command.modifies) {
    if (value === null) {
      s.engine.deleteCf(cf, key);
      peer.keys--;
      peer.bytes -= key.length;
    } else {
      s.engine.putCf(cf, key, value);
      peer.keys++;
      peer.bytes += key.length + simulatedSizeOf(value);
    }
  }
  if (command.inFlashback !== undefined) peer.region = { ...peer.region, inFlashback: command.inFlashback };
  peer.writesApplied += command.changes.length;
  raiseMaxTs(peer, command.ts);
}

/** Collects the reply for this entry's proposal, and a StaleCommand error for every earlier proposal. */
function collectAnswers(peer: Peer, entry: Entry, error: RegionError | null, run: ApplyBatch): void {
  const { proposals } = peer;
  let settledCount = 0;
  for (const proposal of proposals) {
    if (proposal.term > entry.term || (proposal.term === entry.term && proposal.index > entry.index)) break;
    const isOwnEntry = proposal.term === entry.term && proposal.index === entry.index;
    // If a snapshot skipped a proposal's index, the peer cannot know which entry was committed there.
    const isUndetermined = proposal.index < entry.index;
    run.answers = appendedTo(run.answers, {
      proposal,
      error: isOwnEntry ? error : { type: 'StaleCommand', undetermined: isUndetermined },
    });
    settledCount++;
    if (isOwnEntry) break;
  }
  if (settledCount > 0) peer.proposals = sliceOrSharedEmpty(proposals, settledCount);
}

function finishApplyBatch(s: Store, peer: Peer, run: ApplyBatch, ctx: ActorContext): void {
  if (run.terms.length > 0) {
    peer.applyDueUs = ctx.monotonicUs();
    ctx.trace({
      kind: 'raft.applied',
      region: peer.region.id,
      store: s.storeId,
      from: run.from,
      terms: run.terms,
      digests: run.digests,
    });
  }
  s.replicaReads?.onCommands(peer, run.observed, ctx);
  if (peer.observeId !== 0 && run.observed.length > 0) {
    const { region, observeId } = peer;
    if (s.rules.observeBeforeAck) {
      for (const observer of s.observers) observer.onApplied(region.id, observeId, run.observed, ctx);
    } else {
      const late: LateObservation = { kind: 'observe', region: region.id, observeId, commands: run.observed };
      ctx.enqueue('apply', late, s.options.config.store.applyBatchUs, peer.tag);
    }
  }
  answer(s, peer, run, ctx);
}

/**
 * Notifies the observers of applied writes only after the clients got their replies and the memory locks were released. Used only with the
 * rule R-OBSERVE-BEFORE-ACK off.
 */
export function onLateObservation(s: Store, late: LateObservation, ctx: ActorContext): void {
  for (const observer of s.observers) observer.onApplied(late.region, late.observeId, late.commands, ctx);
}

function answer(s: Store, peer: Peer, run: ApplyBatch, ctx: ActorContext): void {
  for (const { proposal, error } of run.answers) {
    const { write } = proposal;
    if (error !== null) {
      failWrite(s, peer.region.id, write, error, ctx);
      continue;
    }
    if (write.task !== undefined) {
      s.txnServer?.onTaskDone(write.task, null, ctx);
      continue;
    }
    dropGuard(s, peer.region.id, write, ctx);
    if (write.atomic === 0) answerWrite(write, write.command.ts, null, ctx);
    else s.atomicServer?.onWriteDone(write.atomic, write.command.ts, null, ctx);
  }
}
