// @module-tag long

import { expect, test } from 'vitest';
import type { Action } from '../../../model/command.ts';
import { US_PER_S } from '../../../model/time.ts';
import { storyVariantOf } from '../../recovery/testing.ts';
import { engineOf } from '../../testing.ts';
import { isSurvivableAction } from './survivable.ts';

/** True if the nemesis may take `action` in a healthy cluster with these settings, because the real system is meant to survive it. */
function isFairWith(action: Action, set: readonly string[]): boolean {
  const scenario = storyVariantOf('first-light', [], ['workload=[]', 'churn=[]', ...set]);
  const engine = engineOf(scenario, false);
  engine.advance(US_PER_S);
  return isSurvivableAction(action, engine.frame(), scenario);
}

test('a disk may be lost, but not under group commit', () => {
  const loseDisk = { do: 'loseDisk', store: 1 } as const;
  expect(isFairWith(loseDisk, [])).toBe(true);
  expect(isFairWith(loseDisk, ['config.replication.groupCommit=true'])).toBe(false);
});

test('stores may be restarted in turn, but not where each Region has a single replica', () => {
  const rollingRestart = { do: 'rollingRestart' } as const;
  expect(isFairWith(rollingRestart, [])).toBe(true);
  expect(isFairWith(rollingRestart, ['cluster.replicas=1'])).toBe(false);
});
