import { expect, test } from 'vitest';
import { withDisplayNames } from '../../model/log.ts';
import type { Ts } from '../../model/ts.ts';
import { eventLogText } from './index.ts';

test("a line of the log keeps a key and a value that look like servers' names", () => {
  const read = { client: 'client-1', request: 1, op: 'get', ts: 1 as Ts, latencyUs: 1 } as const;
  const line = eventLogText({ kind: 'client.acked', ...read, key: 'store-2', value: 'capture-a' });
  expect(withDisplayNames(line)).toContain('reads “store-2” = “capture-a”');
});
