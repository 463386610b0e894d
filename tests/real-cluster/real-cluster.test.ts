// @module-tag long

import { expect, test } from 'vitest';
import { TEST_ALL } from '../matrix.ts';
import { valuesText } from './agreement.ts';
import { compare, EXPERIMENT_IDS, surpriseOf } from './compare.ts';

/**
 * The experiments that run without TEST_ALL: one for each main timer and protocol. Each needs all five seeds, so seeds cannot be cut
 * instead.
 */
const PART = [
  ...['rest', 'locks', 'split', 'merge', 'transfer', 'store-kill', 'store-stop', 'owner-kill', 'pd-kill'],
  ...['zone-8s', 'store-from-stores', 'balance-leader'],
  ...['commits', 'sizes', 'conflict', 'lock-wait', 'deadlock', 'lock-timeout', 'replica-reads', 'dead-async'],
  ...['dead-holder', 'stream', 'locks-move', 'leader-killed', 'merge-short', 'queue-fair'],
  'warm-no-majority',
  'ticdc-worker-term',
];

test.each(TEST_ALL ? EXPERIMENT_IDS : PART)(
  '%s agrees with the real cluster, but for the known differences',
  (id) => {
    const surprises = compare(id).flatMap((figure) => {
      const surprise = surpriseOf(figure);
      return surprise
        ? `${figure.id} ${surprise}: real ${valuesText(figure.real)}, today ${valuesText(figure.today)}`
        : [];
    });
    expect(surprises).toEqual([]);
  },
  // A long timeout, since the longest experiment simulates over a million events.
  300_000,
);
