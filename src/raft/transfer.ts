import { hex, type Raft } from './core.ts';
import type { Progress } from './progress.ts';
import { sendAppend } from './replication.ts';
import { NONE, type Message, type PeerId } from './types.ts';

/**
 * Starts a leader transfer (thesis §3.10): brings the target up to date, then sends it `MsgTimeoutNow`. Proposals are dropped meanwhile,
 * and the transfer is aborted after one election timeout.
 */
export function leaderTransfer(r: Raft, m: Message, pr: Progress): void {
  const id = hex(r.id);
  const transferee = m.from;
  if (pr.isLearner) {
    r.sink?.('debug', `${id} is learner. Ignored transferring leadership`);
    return;
  }
  if (r.leadTransferee !== NONE) {
    if (r.leadTransferee === transferee) {
      r.sink?.(
        'info',
        `${id} [term ${r.term}] transfer leadership to ${hex(transferee)} is in progress, ignores request to same node ${hex(transferee)}`,
      );
      return;
    }
    const previous = r.leadTransferee;
    r.leadTransferee = NONE;
    r.sink?.('info', `${id} [term ${r.term}] abort previous transferring leadership to ${hex(previous)}`);
  }
  if (transferee === r.id) {
    r.sink?.('debug', `${id} is already leader. Ignored transferring leadership to self`);
    return;
  }
  r.sink?.('info', `${id} [term ${r.term}] starts to transfer leadership to ${hex(transferee)}`);
  r.electionElapsed = 0;
  r.leadTransferee = transferee;
  if (pr.match === r.log.lastIndex) {
    sendTimeoutNow(r, transferee);
    r.sink?.(
      'info',
      `${id} sends MsgTimeoutNow to ${hex(transferee)} immediately as ${hex(transferee)} already has up-to-date log`,
    );
  } else {
    sendAppend(r, transferee);
  }
}

/** Sends `MsgTimeoutNow` if `from` is the target of the transfer and has now acknowledged the whole log. */
export function maybeFinishTransfer(r: Raft, from: PeerId, pr: Progress): void {
  if (from !== r.leadTransferee || pr.match !== r.log.lastIndex) return;
  r.sink?.('info', `${hex(r.id)} sent MsgTimeoutNow to ${hex(from)} after received MsgAppResp`);
  sendTimeoutNow(r, from);
}

function sendTimeoutNow(r: Raft, to: PeerId): void {
  r.send(r.draft('MsgTimeoutNow', to));
}
