import type { Epoch, QueryPolicy } from '../../../model/streaming/spec.ts';
import type { QueryEpochReason } from '../../../model/words/streaming.ts';
import { epochOf } from '../version.ts';
import type { StoredView, Version } from '../version.ts';

export interface Session {
  readonly policy: QueryPolicy;
  readonly pinned: Epoch;
  /** The newest epoch that the session has read. */
  readonly seen: Epoch;
}

export interface EpochChoice {
  /** The epoch to read, for each view of the query. */
  readonly epochs: readonly Epoch[];
  readonly why: QueryEpochReason;
}

/** Chooses the epochs at which a query reads `views`. Returns null if the query must wait for a newer version. */
export function readEpoch(
  views: readonly StoredView[],
  version: Version,
  { policy, pinned, seen }: Session,
): EpochChoice | null {
  const viewEpochsText = views.map(({ name, committed }) => `${name} ${committed}`).join(', ');
  const minCommittedEpoch = Math.min(...views.map(({ committed }) => committed));
  const latestEpoch = (reason: Exclude<QueryEpochReason, readonly ['read.latest', string]>): EpochChoice => ({
    epochs: views.map(() => reason[1]),
    why: reason,
  });
  switch (policy) {
    case 'global-min':
    case 'created-min': {
      // Even `global-min` skips a table that is still being created and has no epoch yet, because it has never committed.
      const eligibleViews = version.views.filter(
        (view) => !view.creating || (policy === 'global-min' && epochOf(view) > 0),
      );
      const oldestView = eligibleViews.reduce((a, b) => (epochOf(b) < epochOf(a) ? b : a));
      return latestEpoch([`read.${policy}`, epochOf(oldestView), oldestView.name]);
    }
    case 'involved-min':
      return latestEpoch(['read.involved-min', minCommittedEpoch, viewEpochsText]);
    case 'latest':
      return { epochs: views.map(({ committed }) => committed), why: ['read.latest', viewEpochsText] };
    case 'monotone':
      return minCommittedEpoch < seen ? null : latestEpoch(['read.monotone', minCommittedEpoch, seen]);
    case 'pinned':
      return latestEpoch(['read.pinned', pinned]);
  }
}
