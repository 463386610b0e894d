import type { RegionId } from '../../ids.ts';
import type { TranslationsFor } from '../statement.ts';

/** Messages for what is stuck in a run that is required to recover. */
export type LivenessViolations = {
  'not-drained.unhealed': [what: string];
  'not-drained.region': [region: RegionId];
  'not-drained.delivery': [changefeed: string];
  'not-drained.recovery': [];
  'not-drained.order': [];
  'not-drained.request': [];
  'not-drained.leak': [process: string];
  'replicas-differ.region': [region: RegionId];
};

export const livenessViolations: TranslationsFor<LivenessViolations> = {
  'not-drained.unhealed': (what) =>
    `the run does not come to rest, and nothing has healed or resumed ${what}`,
  'not-drained.region': (region) => `the run was healed, and Region ${region} does not serve`,
  'not-drained.delivery': (changefeed) => `the run was healed, and ${changefeed} does not catch up`,
  'not-drained.recovery': 'the run was healed, and the recovery does not end',
  'not-drained.order': 'the run was healed, and a command is never carried out',
  'not-drained.request': 'the run was healed, and a request never ends',
  'not-drained.leak': (process) =>
    `the run is at rest, and ${process} never gives back memory quota, a scan thread or a memory lock`,
  'replicas-differ.region': (region) =>
    `the run was healed, and the replicas of Region ${region} still hold different logs or data`,
};
