import type { ProcessId, RegionId } from '../../ids.ts';
import type { TranslationsFor } from '../statement.ts';

/** Messages for what is stuck in a run that is required to recover. */
export type LivenessViolations = {
  'not-drained.unhealed': [processOrFault: ProcessId];
  'not-drained.region': [region: RegionId];
  'not-drained.delivery': [changefeed: string];
  'not-drained.recovery': [];
  'not-drained.order': [];
  'not-drained.request': [];
  'not-drained.leak': [process: ProcessId];
  'replicas-differ.region': [region: RegionId];
};

export const livenessViolations: TranslationsFor<LivenessViolations> = {
  'not-drained.unhealed': (what) => (n) =>
    `the run does not quiesce, and ${n.process(what)} was never healed or resumed`,
  'not-drained.region': (region) => `all faults were healed, but Region ${region} is unavailable`,
  'not-drained.delivery': (changefeed) => `all faults were healed, but ${changefeed} does not catch up`,
  'not-drained.recovery': 'all faults were healed, but the recovery does not finish',
  'not-drained.order': 'all faults were healed, but a command is never executed',
  'not-drained.request': 'all faults were healed, but a request never completes',
  'not-drained.leak': (process) => (n) =>
    `the run has quiesced, but ${n.process(process)} never releases memory quota, a scan thread or a memory lock`,
  'replicas-differ.region': (region) =>
    `all faults were healed, but the replicas of Region ${region} still have different logs or data`,
};
