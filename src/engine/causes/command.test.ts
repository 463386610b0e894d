import { expect, test } from 'vitest';
import { US_PER_MS as MS, US_PER_S as S } from '../../model/time.ts';
import { withTimers } from '../../scenario/document/with-timers.ts';
import { adminOrderObstacle } from './command.ts';
import { statementObstacle } from './statement.ts';
import { formatCause, regionOf, scriptRunnerFor, tinyScenario } from './testing.ts';
import type { TestScript } from './testing.ts';

test('an operator needs the stores that its step names, beyond a majority', () => {
  const ctx = scriptRunnerFor(tinyScenario(), S)('kill process=store-3');
  const [region, target] = [regionOf(ctx, 1), regionOf(ctx, 2)];
  const steps = [
    { type: 'transfer-leader', toStore: 2 },
    { type: 'transfer-leader', toStore: 3 },
    { type: 'merge', target },
  ] as const;
  expect(steps.map((step) => formatCause(adminOrderObstacle(['operator', region, step], ctx)))).toEqual([
    null,
    'down store-3 (restart)',
    'replicas 1 > down store-3 (restart)',
  ]);
});

test('a statement waits for its frontend, a query for storage, and a flush for meta', () => {
  const cluster = {
    changefeeds: [
      { id: 'cf', sink: 'kafka://kafka-1:9092/bank?protocol=canal-json&enable-tidb-extension=true' },
    ],
    streaming: [
      { id: 'mv', changefeed: 'cf', computeNodes: 1, views: [{ name: 'v', sql: 'SELECT * FROM feed' }] },
    ],
  };
  const workload = [{ kind: 'bank', id: 'bank', threads: 1, accounts: 2, thinkUs: '1s' }];
  const after = scriptRunnerFor(withTimers(tinyScenario(cluster, { workload }), 'watchable'), 3 * S);
  const causeAfter = (...script: TestScript) =>
    formatCause(statementObstacle('mv-frontend', after(...script)));
  expect(causeAfter('pause process=mv-meta')).toBeNull();
  expect(causeAfter('sql text=FLUSH', 'pause process=mv-frontend')).toBe('paused mv-frontend (resume)');
  expect(causeAfter('pause process=mv-s3', 'sql text="SELECT * FROM v"', 10 * MS)).toBe(
    'paused mv-s3 (resume)',
  );
  expect(causeAfter('pause process=mv-meta', 'sql text=FLUSH', 10 * MS)).toBe('paused mv-meta (resume)');
  expect(causeAfter('sql text=FLUSH')).toMatch(/^(view-checkpoint|in-transit) /);
});
