import type { PdEvent } from '../../events/pd.ts';
import { formatTs } from '../../ts.ts';
import type { LogLinesFor } from './lines.ts';

export const pdLogLines: LogLinesFor<PdEvent['kind']> = {
  'tso.granted': ({ pd, to, count, last }) =>
    `${pd} allocates ${count === 1 ? 'one timestamp' : `${count} timestamps`} to ${to}, up to ${formatTs(last)}`,
  'tso.window-saved': ({ pd, savedMs }) => `${pd} persists a timestamp upper bound of ${savedMs} ms`,
  'pd.elected': ({ pd, revision }) => `${pd} is elected PD leader, at etcd revision ${revision}`,
  'pd.stepped-down': ({ pd, reason }) => `${pd} steps down as PD leader: ${reason}`,
  'pd.operator-created': ({ region, pd, words }) => `Region ${region}: ${pd} creates an operator: ${words}`,
  'pd.operator-finished': ({ region, words }) => `Region ${region}: the operator has finished: ${words}`,
  'pd.operator-cancelled': ({ region, pd, words, reason }) =>
    `Region ${region}: ${pd} cancels the operator: ${words} (${reason})`,
  'pd.store-state': ({ pd, store, state }) => {
    if (state === 'Tombstone')
      return `${pd} has emptied store ${store}: it is ${state} and permanently removed`;
    if (state === 'Offline') return `${pd} starts removing store ${store}: it is ${state} until it is empty`;
    return `${pd} cancels the removal of store ${store}`;
  },
  'pd.unsafe-recovery': ({ pd, words }) => `${pd}, unsafe recovery: ${words}`,
  'pd.resting': ({ pd, scheduler, reason }) => `${pd}, ${scheduler}: nothing to do, ${reason}`,
  'pd.service-safe-point': ({ pd, service, ts, min, refused }) =>
    refused
      ? `${pd} rejects the safe point ${formatTs(ts)} from ${service}: versions up to ${formatTs(min)} may have been garbage collected`
      : `${pd} sets the service safe point of ${service} to ${formatTs(ts)}`,
  'pd.gc-safe-point': ({ pd, ts }) => `${pd} advances the GC safe point to ${formatTs(ts)}`,
  'gc.collected': ({ store, versions, safePoint }) =>
    `Store ${store} garbage collects ${versions === 1 ? 'one old version' : `${versions} old versions`}; the safe point is ${formatTs(safePoint)}`,
  'gc.rows-collected': ({ store, keys }) =>
    `Store ${store} garbage collects old values of ${keys.join(', ')}`,
  'ts.flushed': ({ store, ts }) =>
    `Store ${store} flushes its TSO cache; new timestamps start at ${formatTs(ts)}`,
  'ts.flush-failed': ({ store, reason }) => `Store ${store} fails to flush its TSO cache: ${reason}`,
  'ts.led': ({ region, store, term, maxTs, clock }) =>
    `Region ${region}: store ${store} is the leader in term ${term}; its max ts is ${formatTs(maxTs)}, and its clock is at ${formatTs(clock)}`,
  'ts.synced': ({ region, store, term }) =>
    `Region ${region}: store ${store} has flushed its TSO cache and accepts writes in term ${term}`,
};
