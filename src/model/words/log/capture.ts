import type { CaptureEvent } from '../../events/capture.ts';
import { formatTs } from '../../ts.ts';
import type { LogLinesFor } from './lines.ts';
import { txnOutcomeText } from './txn.ts';

export const captureLogLines: LogLinesFor<CaptureEvent['kind']> = {
  'etcd.lease-expired': ({ owner }) => `The lease of ${owner} expires`,
  'capture.registered': ({ capture }) => `${capture} registers in etcd`,
  'capture.session-lost': ({ capture }) => `${capture} loses its session and stops`,
  'capture.gone': ({ capture }) => `${capture} is no longer registered`,
  'owner.elected': ({ capture }) => `${capture} is elected owner`,
  'span.state-changed': ({ changefeed, span, from, to, primary, secondary }) =>
    `Changefeed ${changefeed}: span ${span} goes from ${from} to ${to}` +
    `${primary === null ? '' : `, primary ${primary}`}${secondary === null ? '' : `, secondary ${secondary}`}`,
  'span.table-state': ({ changefeed, capture, span, state, checkpoint }) =>
    `Changefeed ${changefeed}: on ${capture} span ${span} is ${state}, checkpoint ${formatTs(checkpoint)}`,
  'puller.locks-scanned': ({ region, capture, locks, ts }) =>
    `Region ${region}: its resolved ts is not advancing; ${capture} finds ${locks} ${locks === 1 ? 'lock' : 'locks'} from transactions that started by ${formatTs(ts)}`,
  'puller.lock-resolved': ({ capture, key, lockTs, commitTs }) =>
    `${capture} resolves the lock on ${key}: transaction ${formatTs(lockTs)} ${txnOutcomeText(commitTs)}`,
  'puller.resolved': ({ changefeed, capture, span, ts }) =>
    `Changefeed ${changefeed}: on ${capture} the resolved ts of span ${span} reaches ${formatTs(ts)}`,
  'sink.sent': ({ capture, span, rows }) =>
    `${capture} sends ${rows === 1 ? 'one row' : `${rows} rows`} of ${span} downstream`,
  'sink.memory': ({ capture, changefeed, used, quota }) =>
    `${capture} buffers ${used} bytes for the sink of ${changefeed}, with a quota of ${quota}`,
  'sink.wrote': ({ changefeed, capture, key, ts }) =>
    `Changefeed ${changefeed}: ${capture} has written ${key} at ${formatTs(ts)} downstream`,
  'sink.discarded': ({ changefeed, capture, key, ts }) =>
    `Changefeed ${changefeed}: ${capture} has sent ${key} at ${formatTs(ts)} to the blackhole sink`,
  'sink.flushed': ({ changefeed, capture, span, ts }) =>
    `Changefeed ${changefeed}: ${capture} reports span ${span} as written downstream up to ${formatTs(ts)}`,
  'changefeed.checkpoint': ({ changefeed, checkpoint, heldBy }) =>
    `Changefeed ${changefeed}: the checkpoint reaches ${formatTs(checkpoint)}${heldBy === '' ? '' : `; blocked by ${heldBy}`}`,
  'changefeed.overwritten': ({ changefeed, checkpoint }) =>
    `Changefeed ${changefeed}: the operator sets its checkpoint to ${formatTs(checkpoint)}`,
  'changefeed.writes-to': ({ changefeed, sink }) => `Changefeed ${changefeed} writes to ${sink}`,
  'changefeed.persisted': ({ changefeed, checkpoint, process }) =>
    `Changefeed ${changefeed}: etcd stores its checkpoint ${formatTs(checkpoint)}, written by ${process}`,
  'changefeed.state-changed': ({ changefeed, state, reason }) =>
    `Changefeed ${changefeed} is now ${state}${reason === '' ? '' : `: ${reason}`}`,
};
