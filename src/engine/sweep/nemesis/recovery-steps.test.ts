// @module-tag long

import { expect, test } from 'vitest';
import { ok } from '../../../base/result.ts';
import type { Action } from '../../../model/command.ts';
import type { TraceEvent } from '../../../model/trace.ts';
import { nemesisTikvStory } from '../../../scenario/library/nemesis-tikv.ts';
import type { Engine } from '../../api.ts';
import { DisasterRecoveryDriver } from './recovery-steps.ts';

/** Lets the `DisasterRecoveryDriver` act once before each of the tool's `answers`, and once after them. */
function carriedOut(...answers: TraceEvent['kind'][]) {
  const storage = 's3://backup/a';
  const ending = new DisasterRecoveryDriver({
    ...nemesisTikvStory,
    commands: [
      { at: 1, do: 'backup', storage },
      { at: 1, do: 'restore', storage },
    ],
  });
  const done: string[] = [];
  const act = (action: Action) => {
    done.push(`${action.do} ${'storage' in action ? action.storage : ''}`);
    return ok(null);
  };
  const engine = { at: 1, act } as Partial<Engine> as Engine;
  for (const kind of answers) {
    ending.act(engine);
    ending.observe({ kind } as TraceEvent);
  }
  ending.act(engine);
  return { done, hasFailed: ending.hasFailed };
}

test('a backup that gives up is taken again in a new folder, and restored from there', () => {
  expect(carriedOut('recovery.refused', 'backup.ended', 'backup.restored')).toEqual({
    done: ['backup s3://backup/a', 'backup s3://backup/a-again', 'restore s3://backup/a-again'],
    hasFailed: false,
  });
});

test('an ending whose tool gives up four times has failed', () => {
  const { done, hasFailed } = carriedOut(...Array<TraceEvent['kind']>(4).fill('recovery.failed'));
  expect([done.length, hasFailed]).toEqual([4, true]);
});
