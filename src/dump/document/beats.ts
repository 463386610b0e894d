import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { hasMajority } from '../dump.ts';
import type { Dump } from '../dump.ts';
import type { Outage } from '../questions/fact.ts';
import type { Words } from '../words/index.ts';
import { UNTOUCHED_US } from './config.ts';
import type { Group } from './reduce.ts';

/** The captions of the run. They tie its Regions to the real ones, which have other numbers. */
export function beatsOf(
  dump: Dump,
  groups: readonly Group[],
  each: number,
  words: Words,
  outage?: Outage,
  rehearsal?: ScenarioDoc['rehearsal'],
) {
  const start = {
    id: 'start',
    on: { at: 0 },
    caption:
      rehearsal !== undefined
        ? words['story.rehearsal'](rehearsal.replicas, rehearsal.speedup)
        : each > 1
          ? words['story.reduced'](each)
          : dump.isInvented
            ? words['story.invented'](dump.tikv.length, groups.length)
            : words['story.start'],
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
      ? words['story.survives']
      : dump.isInvented
        ? words['story.invented-stop'](stopped.length, groups.length)
        : words['story.stops'](stopped.length, groups.length, groups.indexOf(first) + 1, first.like.id);
  return [start, { id: 'outage', on: { at: UNTOUCHED_US }, caption }];
}
