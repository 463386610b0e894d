import type { PdEvent } from '../../events/pd.ts';
import type { LogLinesFor } from './lines.ts';

export const pdLogLines: LogLinesFor<PdEvent['kind']> = {
  'tso.granted': ({ pd, to, count, last }, n) =>
    `${n.process(pd)} allocates ${count === 1 ? 'one timestamp' : `${count} timestamps`} to ${n.process(to)}, up to ${n.ts(last)}`,
  'tso.window-saved': ({ pd, savedMs }, n) =>
    `${n.process(pd)} persists a timestamp upper bound of ${savedMs} ms`,
  'pd.elected': ({ pd, revision }, n) =>
    `${n.process(pd)} is elected PD leader, at etcd revision ${revision}`,
  'pd.stepped-down': ({ pd, reason }, n) => `${n.process(pd)} steps down as PD leader: ${reason}`,
  'pd.operator-created': ({ region, pd, words }, n) =>
    `Region ${region}: ${n.process(pd)} creates an operator: ${words}`,
  'pd.operator-finished': ({ region, words }) => `Region ${region}: the operator has finished: ${words}`,
  'pd.operator-cancelled': ({ region, pd, words, reason }, n) =>
    `Region ${region}: ${n.process(pd)} cancels the operator: ${words} (${reason})`,
  'pd.store-state': ({ pd, store, state }, n) => {
    if (state === 'Tombstone')
      return `${n.process(pd)} has emptied store ${store}: it is ${state} and permanently removed`;
    if (state === 'Offline')
      return `${n.process(pd)} starts removing store ${store}: it is ${state} until it is empty`;
    return `${n.process(pd)} cancels the removal of store ${store}`;
  },
  'pd.unsafe-recovery': ({ pd, words }, n) => `${n.process(pd)}, unsafe recovery: ${words}`,
  'pd.resting': ({ pd, scheduler, reason }, n) => `${n.process(pd)}, ${scheduler}: nothing to do, ${reason}`,
  'pd.service-safe-point': ({ pd, service, ts, min, refused }, n) =>
    refused
      ? `${n.process(pd)} rejects the safe point ${n.ts(ts)} from ${service}: versions up to ${n.ts(min)} may have been garbage collected`
      : `${n.process(pd)} sets the service safe point of ${service} to ${n.ts(ts)}`,
  'pd.gc-safe-point': ({ pd, ts }, n) => `${n.process(pd)} advances the GC safe point to ${n.ts(ts)}`,
  'gc.collected': ({ store, versions, safePoint }, n) =>
    `Store ${store} garbage collects ${versions === 1 ? 'one old version' : `${versions} old versions`}; the safe point is ${n.ts(safePoint)}`,
  'gc.rows-collected': ({ store, keys }) =>
    `Store ${store} garbage collects old values of ${keys.join(', ')}`,
  'ts.flushed': ({ store, ts }, n) =>
    `Store ${store} flushes its TSO cache; new timestamps start at ${n.ts(ts)}`,
  'ts.flush-failed': ({ store, reason }) => `Store ${store} fails to flush its TSO cache: ${reason}`,
  'ts.led': ({ region, store, term, maxTs, clock }, n) =>
    `Region ${region}: store ${store} is the leader in term ${term}; its max ts is ${n.ts(maxTs)}, and its clock is at ${n.ts(clock)}`,
  'ts.synced': ({ region, store, term }) =>
    `Region ${region}: store ${store} has flushed its TSO cache and accepts writes in term ${term}`,
};
