import type { CaptureEvent } from '../../events/capture.ts';
import type { LogLinesFor } from './lines.ts';
import { txnOutcomeText } from './txn.ts';

export const captureLogLines: LogLinesFor<CaptureEvent['kind']> = {
  'etcd.lease-expired': ({ owner }, n) => `The lease of ${n.process(owner)} expires`,
  'capture.registered': ({ capture }, n) => `${n.process(capture)} registers in etcd`,
  'capture.session-lost': ({ capture }, n) => `${n.process(capture)} loses its session and stops`,
  'capture.gone': ({ capture }, n) => `${n.process(capture)} is no longer registered`,
  'owner.elected': ({ capture }, n) => `${n.process(capture)} is elected owner`,
  'span.state-changed': ({ changefeed, span, from, to, primary, secondary }, n) =>
    `Changefeed ${changefeed}: span ${span} goes from ${from} to ${to}` +
    `${primary === null ? '' : `, primary ${n.process(primary)}`}${secondary === null ? '' : `, secondary ${n.process(secondary)}`}`,
  'span.table-state': ({ changefeed, capture, span, state, checkpoint }, n) =>
    `Changefeed ${changefeed}: on ${n.process(capture)} span ${span} is ${state}, checkpoint ${n.ts(checkpoint)}`,
  'puller.locks-scanned': ({ region, capture, locks, ts }, n) =>
    `Region ${region}: its resolved ts is not advancing; ${n.process(capture)} finds ${locks} ${locks === 1 ? 'lock' : 'locks'} from transactions that started by ${n.ts(ts)}`,
  'puller.lock-resolved': ({ capture, key, lockTs, commitTs }, n) =>
    `${n.process(capture)} resolves the lock on ${key}: transaction ${n.ts(lockTs)} ${txnOutcomeText(n, commitTs)}`,
  'puller.resolved': ({ changefeed, capture, span, ts }, n) =>
    `Changefeed ${changefeed}: on ${n.process(capture)} the resolved ts of span ${span} reaches ${n.ts(ts)}`,
  'sink.sent': ({ capture, span, rows }, n) =>
    `${n.process(capture)} sends ${rows === 1 ? 'one row' : `${rows} rows`} of ${span} downstream`,
  'sink.memory': ({ capture, changefeed, used, quota }, n) =>
    `${n.process(capture)} buffers ${used} bytes for the sink of ${changefeed}, with a quota of ${quota}`,
  'sink.wrote': ({ changefeed, capture, key, ts }, n) =>
    `Changefeed ${changefeed}: ${n.process(capture)} has written ${key} at ${n.ts(ts)} downstream`,
  'sink.discarded': ({ changefeed, capture, key, ts }, n) =>
    `Changefeed ${changefeed}: ${n.process(capture)} has sent ${key} at ${n.ts(ts)} to the blackhole sink`,
  'sink.flushed': ({ changefeed, capture, span, ts }, n) =>
    `Changefeed ${changefeed}: ${n.process(capture)} reports span ${span} as written downstream up to ${n.ts(ts)}`,
  'changefeed.checkpoint': ({ changefeed, checkpoint, heldBy }, n) =>
    `Changefeed ${changefeed}: the checkpoint reaches ${n.ts(checkpoint)}${heldBy === '' ? '' : `; blocked by ${heldBy}`}`,
  'changefeed.overwritten': ({ changefeed, checkpoint }, n) =>
    `Changefeed ${changefeed}: the operator sets its checkpoint to ${n.ts(checkpoint)}`,
  'changefeed.writes-to': ({ changefeed, sink }) => `Changefeed ${changefeed} writes to ${sink}`,
  'changefeed.persisted': ({ changefeed, checkpoint, process }, n) =>
    `Changefeed ${changefeed}: etcd stores its checkpoint ${n.ts(checkpoint)}, written by ${n.process(process)}`,
  'changefeed.state-changed': ({ changefeed, state, reason }) =>
    `Changefeed ${changefeed} is now ${state}${reason === '' ? '' : `: ${reason}`}`,
};
