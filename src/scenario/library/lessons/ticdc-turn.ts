import { processOfCapture } from '../../../model/ids.ts';
import { US_PER_S } from '../../../model/time.ts';
import type { ScenarioCommand } from '../../document/document.ts';
import { defineFeedback } from './answer.ts';

/** The lag in seconds above which the target counts as behind. The normal lag stays below it. */
const LAG_S = 2;

export const CAPTURE_FEEDBACK = defineFeedback(
  {
    'all-down':
      'No capture is running, so **the downstream** falls behind. Nothing is lost: TiKV keeps the changes, and etcd the checkpoint. Now restart one.',
    'no-owner':
      'Not yet: **the downstream** is waiting for a new owner. One can only be elected after the crashed capture’s lease expires.',
    orphans:
      'Not yet: **some tables** belong to a capture that crashed. The owner reassigns them once its lease has expired.',
    resuming: 'The owner, **capture {owner}**, is resuming the stalled tables from their checkpoint.',
    following:
      'The owner, capture {owner}, assigns the tables to running captures, so **the downstream** is under {lag} s behind. What if none is running?',
    recovered:
      'Yes: all three were down, yet **the downstream** is under {lag} s behind again. A new owner resumed from the checkpoint in etcd.',
  },
  ({ captures, changefeeds: [changefeed], etcd }, past) => {
    const points = 'spans:lags';
    const runningCaptures = captures.filter(({ health }) => health === 'up');
    if (runningCaptures.length === 0) return { kind: 'all-down', points };
    const owner = etcd?.owner ?? null;
    if (etcd === null || owner === null || changefeed === undefined) return null;
    const isDead = (id: string | null) =>
      id !== null && runningCaptures.every(({ capture }) => capture !== id);
    if (isDead(owner)) return { kind: 'no-owner', points, rate: 0.5 };
    const isLeaseLeft = etcd.leases > runningCaptures.length;
    if (isLeaseLeft && changefeed.spans.some(({ primary }) => isDead(primary)))
      return { kind: 'orphans', points: 'spans:orphan', rate: 0.5 };
    const process = processOfCapture(owner);
    const figures = { owner: process.slice(-1).toUpperCase(), lag: LAG_S };
    if ((changefeed.checkpointLagUs ?? Infinity) >= LAG_S * US_PER_S)
      return { kind: 'resuming', figures, points: `process:${process}`, rate: 0.3 };
    return { kind: mostDown(past) === captures.length ? 'recovered' : 'following', figures, points };
  },
);

function mostDown(past: readonly ScenarioCommand[]): number {
  let [down, most] = [0, 0];
  for (const command of past) {
    if (command.do === 'kill') most = Math.max(most, ++down);
    if (command.do === 'restart') down--;
  }
  return most;
}
