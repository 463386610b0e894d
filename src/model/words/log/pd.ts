import type { PdEvent } from '../../events/pd.ts';
import { formatTs } from '../../ts.ts';
import type { LogLinesFor } from './lines.ts';

export const pdLogLines: LogLinesFor<PdEvent['kind']> = {
  'tso.granted': ({ pd, to, count, last }) =>
    `${pd} grants ${to} ${count === 1 ? 'one timestamp' : `${count} timestamps`}, the last is ${formatTs(last)}`,
  'tso.window-saved': ({ pd, savedMs }) => `${pd} saves that it may grant timestamps up to ${savedMs} ms`,
  'pd.elected': ({ pd, revision }) => `${pd} is elected leader of PD, at revision ${revision} of etcd`,
  'pd.stepped-down': ({ pd, reason }) => `${pd} steps down as leader of PD: ${reason}`,
  'pd.operator-created': ({ region, pd, words }) => `Region ${region}: ${pd} creates an operator: ${words}`,
  'pd.operator-finished': ({ region, words }) => `Region ${region}: the operator has finished: ${words}`,
  'pd.operator-cancelled': ({ region, pd, words, reason }) =>
    `Region ${region}: ${pd} cancels the operator: ${words} (${reason})`,
  'pd.store-state': ({ pd, store, state }) => {
    if (state === 'Tombstone') return `${pd} has emptied store ${store}: it is ${state}, gone for good`;
    if (state === 'Offline')
      return `${pd} takes store ${store} out of service: it is ${state} until it is empty`;
    return `${pd} keeps store ${store} in service after all`;
  },
  'pd.unsafe-recovery': ({ pd, words }) => `${pd}, unsafe recovery: ${words}`,
  'pd.resting': ({ pd, scheduler, reason }) => `${pd}, ${scheduler}: nothing to do, ${reason}`,
  'pd.service-safe-point': ({ pd, service, ts, min, refused }) =>
    refused
      ? `${pd} refuses ${service} the safe point ${formatTs(ts)}: versions up to ${formatTs(min)} may have been collected`
      : `${pd} keeps for ${service} every version above ${formatTs(ts)}`,
  'pd.gc-safe-point': ({ pd, ts }) => `${pd} moves the GC safe point to ${formatTs(ts)}`,
  'gc.collected': ({ store, versions, safePoint }) =>
    `Store ${store} collects ${versions === 1 ? 'one old version' : `${versions} old versions`}, the safe point is ${formatTs(safePoint)}`,
  'gc.rows-collected': ({ store, keys }) => `Store ${store} collects old values of ${keys.join(', ')}`,
  'ts.flushed': ({ store, ts }) =>
    `Store ${store} discards its cached timestamps and gets new ones, from ${formatTs(ts)}`,
  'ts.flush-failed': ({ store, reason }) => `Store ${store} gets no new timestamps: ${reason}`,
  'ts.led': ({ region, store, term, maxTs, clock }) =>
    `Region ${region}: store ${store} leads in term ${term}; the largest timestamp it knows of is ${formatTs(maxTs)}, its clock stands at ${formatTs(clock)}`,
  'ts.synced': ({ region, store, term }) =>
    `Region ${region}: store ${store} has new timestamps and takes writes in term ${term}`,
};
