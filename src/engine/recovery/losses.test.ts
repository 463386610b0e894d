import { expect, test } from 'vitest';
import { Rng } from '../../base/rng.ts';
import { SharedCheckState } from '../../checks/index.ts';
import { initialTables } from '../../model/catalogue.ts';
import { recordKey } from '../../model/record-key.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { AckedWrites } from './acked-writes.ts';
import { DisasterLosses } from './losses.ts';

const DISASTER = { at: 0, command: 0, says: ['do.disaster'] } as const;
const TABLES = initialTables([{ name: 'a' }]);
const KEYS = TABLES.flatMap(({ id }) => [0, 1, 2].map((handle) => recordKey(id, handle)));

test.each([1, 2, 3])('what a disaster has cost equals a recount after each event (seed %i)', (seed) => {
  const rng = Rng.fromSeed(seed);
  const pick = <T>(list: readonly T[]) => list[rng.below(list.length)] as T;
  let shared = new SharedCheckState(undefined, false, [], 0, { initial: TABLES, jobs: [] });
  let losses = new DisasterLosses(new AckedWrites(shared), null);
  const changefeed = 'cf-1';
  for (let n = 1; n <= 400; n++) {
    const [ts, key, client] = [n as Ts, pick(KEYS), 'client-1'];
    const keys = [...new Set([key, pick(KEYS)])];
    const entry = {
      store: 101,
      region: 1001,
      index: n,
      term: 5,
      version: 1,
      request: n,
      waitedUs: 0,
    } as const;
    const event = pick<TraceEvent>([
      {
        kind: 'txn.committed',
        client,
        request: n,
        startTs: ts,
        commitTs: ts,
        keys,
        latencyUs: 1,
        protocol: 'twoPc',
      },
      { kind: 'client.acked', client, request: n, op: 'delete', key, value: null, ts, latencyUs: 1 },
      {
        kind: 'raw.proposed',
        cluster: 'recovery',
        ...entry,
        key,
        value: 'v',
        ts,
        sourceTs: Math.max(0, n - 9) as Ts,
      },
      { kind: 'ddl.followed', changefeed, startKey: '', endKey: '', filter: [pick(['bank.a', 'bank.*'])] },
      { kind: 'changefeed.overwritten', changefeed, checkpoint: ts },
      { kind: 'changefeed.writes-to', changefeed, sink: pick(['tikv://pd', 'blackhole://']) },
    ]);
    shared.replicated.observe(event);
    losses.observe(n, event);
    if (rng.chance(1, 50)) {
      shared = shared.clone();
      losses = losses.clone(shared);
    }
    const missing = losses.acked.missing();
    const lost = missing.filter((txn) => txn.missing.length === txn.keys.length).length;
    const named = [...new Set(missing.flatMap((txn) => txn.missing))].toSorted();
    expect(losses.caveats(DISASTER)).toMatchObject(
      missing.length === 0 ? [] : [{ keys: named, says: ['damage.disaster', lost, missing.length - lost] }],
    );
  }
});
