import { expect, test } from 'vitest';
import type { TimedViolation } from '../../model/fork.ts';
import { composeTs } from '../../model/ts.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { isSameFailure } from './same-failure.ts';

const violation = (says: ViolationStatement): TimedViolation => ({ at: 0, check: '', says });

test('the loss of another schema change is another failure', () => {
  const lost = (verb: string, ms: number) =>
    violation(['ddl-complete.lost', 'cf-1', composeTs(ms + 1, 0), verb, 'bank.journal', composeTs(ms, 0)]);
  expect(isSameFailure(lost('ADD COLUMN', 7), lost('ADD COLUMN', 5), [])).toBe(true);
  expect(isSameFailure(lost('DROP COLUMN', 5), lost('ADD COLUMN', 5), [])).toBe(false);
});

test('a failure keeps its kind and the key of a command, but not the key of a workload', () => {
  const commands: ScenarioCommand[] = [{ at: 0, do: 'get', key: 'a' }];
  const read = (key: string) => violation(['linearizability.read', key, 'client-1', null, 0]);
  expect(isSameFailure(read('b'), read('a'), commands)).toBe(false);
  expect(isSameFailure(read('b'), read('c'), commands)).toBe(true);
  expect(isSameFailure(violation(['linearizability.swapped', 'a', null, 0]), read('a'), commands)).toBe(
    false,
  );
});
