import { hasMajority } from '../dump.ts';
import type { Dump } from '../dump.ts';
import type { Outage } from '../questions/fact.ts';
import { UNTOUCHED_US } from './config.ts';
import type { Group } from './reduce.ts';

/** The captions of the run. They tie its Regions to the real ones, which have other numbers. */
export function beatsOf(dump: Dump, groups: readonly Group[], each: number, outage?: Outage) {
  const start = {
    id: 'start',
    on: { at: 0 },
    caption:
      each > 1
        ? `Your cluster, reduced: one Region here stands for up to ${each} real ones.`
        : 'Your cluster: replicas and leaders start where PD reported them.',
  };
  if (outage === undefined) return [start];
  // In a run, replicas on living stores answer, and joint changes are over.
  const stopped = groups.filter(
    ({ like }) =>
      !hasMajority({ ...like, down: [], outgoing: [] }, dump, (store) => outage.stores.includes(store)),
  );
  const [first] = stopped;
  const caption =
    first === undefined
      ? 'Every Region keeps its majority. Those that have lost their leader elect another.'
      : `The outage leaves ${stopped.length} of ${groups.length} Regions without a majority. Region ${groups.indexOf(first) + 1} here is your Region ${first.like.id}.`;
  return [start, { id: 'outage', on: { at: UNTOUCHED_US }, caption }];
}
