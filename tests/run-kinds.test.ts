// @module-tag long

import { expect, test } from 'vitest';
import { engineOf } from '../src/engine/testing.ts';
import type { TraceEvent } from '../src/model/trace.ts';
import { RUN_KINDS } from './run-kinds.ts';
import type { RunKindName } from './run-kinds.ts';

const isAbort = (error: string) => (event: TraceEvent) =>
  event.kind === 'txn.aborted' && event.error[1] === error;

/** An event without which a run would no longer be of its kind. */
const TYPICAL: Record<RunKindName, (event: TraceEvent) => boolean> = {
  'the first screen': ({ kind }) => kind === 'process.crashed',
  'the first screen on production timers': (event) => event.kind === 'sink.wrote',
  'a bank with conflicts': isAbort('WriteConflict'),
  'a bank with deadlocks': isAbort('Deadlock'),
  'transactions sent statement by statement': ({ kind }) => kind === 'txn.statement',
  'a document with only defaults': (event) => event.kind === 'client.acked' && event.latencyUs > 10_000_000,
  '100 Regions on nine stores': (event) => event.kind === 'raw.proposed' && event.region > 90,
  'readers across zones': (event) => event.kind === 'txn.read' && event.client.includes('nearest'),
  'a disaster recovery': ({ kind }) => kind === 'recovery.served',
  'streaming views': ({ kind }) => kind === 'stream.published',
  'follower replication': ({ kind }) => kind === 'raft.agent-changed',
};

test.each(RUN_KINDS)('$name has what is typical of it while it is busy', ({ name, scenario, busy }) => {
  const engine = engineOf(scenario, false);
  let isSeen = false;
  engine.observe({ onRecord: ({ event }) => void (isSeen ||= TYPICAL[name](event)) });
  while (!isSeen && engine.at < busy.to && !engine.ended) engine.advance(engine.at + 100_000);
  expect(isSeen).toBe(true);
});
