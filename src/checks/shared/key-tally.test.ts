import { expect, test } from 'vitest';
import { Rng } from '../../base/rng.ts';
import { encodeJob, initialTables } from '../../model/catalogue.ts';
import { ddlJobKey, recordKey, tableOfKey } from '../../model/record-key.ts';
import { US_PER_S } from '../../model/time.ts';
import type { Ts } from '../../model/ts.ts';
import { downstreamEqualityCheck } from '../capture/downstream-equality.ts';
import { targetCompletenessCheck } from '../capture/target-completeness.ts';
import type { Check } from '../check.ts';
import { tablesCoveredCheck } from '../schemas/tables-covered.ts';
import { TraceBuilder } from '../testing.ts';
import { SharedCheckState } from './shared-state.ts';
import { KeyIdTable } from './key-table.ts';
import { KeyStatusTally } from './key-tally.ts';

test('looks at all keys when an input has changed, and otherwise only at the touched ones', () => {
  const keys = new KeyIdTable();
  for (const key of 'dcba') keys.idOf(key);
  const tally = new KeyStatusTally<true>(keys);
  const seenWith = (input: number, counted: string) => {
    let seen = '';
    tally.update([input], (key) => {
      seen += keys.keyOf(key);
      return counted.includes(keys.keyOf(key)) || null;
    });
    return [seen, tally.named(true).join('')];
  };
  expect(seenWith(1, 'ad')).toEqual(['dcba', 'ad']);
  expect(seenWith(1, 'ad')).toEqual(['', 'ad']);
  tally.touch(keys.idOf('b'));
  expect(seenWith(1, 'abd')).toEqual(['b', 'abd']);
  expect(seenWith(2, 'c')).toEqual(['dcba', 'c']);
});

const TABLES = initialTables([{ name: 'a' }, { name: 'b' }, { name: 'c' }]).slice(1);
const KEYS = [
  'a',
  'b',
  'm',
  'n',
  'x',
  'y',
  ...TABLES.flatMap(({ id }) => [0, 1].map((n) => recordKey(id, n))),
];
/** The start key of both test changefeeds, which skip smaller raw keys. cf-1 writes to the downstream cluster and cf-2 to a queue. */
const START_KEY = 'm';
const START_TS = 5;

interface Version {
  readonly key: string;
  readonly ts: number;
  readonly value: string | null;
  readonly expireS?: number;
}

/** A naive reference model: lists of everything that has happened, from which `recount` computes the expected counts. */
interface Twin {
  readonly upstream: readonly Version[];
  readonly downstream: readonly Version[];
  readonly queue: readonly Version[];
  readonly dropped: readonly number[];
}

interface State {
  readonly shared: SharedCheckState;
  readonly checks: readonly Check[];
  twin: Twin;
  now: number;
}

function recount({ upstream, downstream, queue, dropped }: Twin, now: number) {
  const cluster = { keys: 0, equal: 0, missing: 0, stale: 0, extra: 0 };
  const target = { ...cluster };
  const rows: Record<number, number> = {};
  const isLive = (version?: Version) =>
    version !== undefined && version.value !== null && (version.expireS ?? Infinity) * US_PER_S > now;
  for (const key of KEYS) {
    const newest = upstream.findLast((each) => each.key === key);
    if (newest === undefined) continue;
    const table = tableOfKey(key);
    if (table !== 0 && newest.value !== null) rows[table] = (rows[table] ?? 0) + 1;
    if (key < START_KEY || dropped.includes(table)) continue;

    const copied = downstream.findLast((each) => each.key === key);
    const value = copied?.value ?? null;
    if (value === newest.value) cluster.equal += Number(value !== null);
    else if (newest.value === null) cluster.extra += Number(isLive(copied));
    else if (isLive(newest) || isLive(copied)) cluster[value === null ? 'missing' : 'stale']++;

    const queuedTs = Math.max(0, ...queue.filter((each) => each.key === key).map(({ ts }) => ts));
    if (newest.value === null) target.extra += Number(queuedTs > 0 && queuedTs < newest.ts);
    else if (queuedTs === 0) target.missing++;
    else target[queuedTs < newest.ts ? 'stale' : 'equal']++;
  }
  for (const each of [cluster, target]) each.keys = each.equal + each.missing + each.stale;
  const lacking = [cluster, target].map(({ missing, stale, extra }) => missing + stale + extra);
  return { cluster, targets: [{ changefeed: 'cf-2', ...target }], rows, lacking };
}

function sample({ checks, now }: State) {
  return {
    cluster: checks[0]?.comparison?.(now),
    targets: checks[1]?.targets?.(),
    rows: checks[1]?.rowsByTable?.(),
    arrivals: checks.flatMap((check) => check.arrivals?.(now) ?? []),
    caveats: checks.flatMap((check) => check.caveats?.(now) ?? []),
  };
}

function copyOf(state: State): State {
  const shared = state.shared.clone();
  return { ...state, shared, checks: state.checks.map((check) => check.clone(shared)) };
}

/** Generates random histories of two changefeeds, with samples and seeks in between. */
class Walk {
  private readonly rng: Rng;
  private readonly trace = new TraceBuilder();
  private read = 0;
  private ts = START_TS;
  private readonly copies: State[] = [];
  state: State;

  constructor(seed: number) {
    this.rng = Rng.fromSeed(seed);
    const shared = new SharedCheckState(undefined, false, [], 0, { initial: TABLES, jobs: [] });
    const checks = [downstreamEqualityCheck, targetCompletenessCheck, tablesCoveredCheck].map((spec) =>
      spec.create(shared),
    );
    this.state = { shared, checks, now: 0, twin: { upstream: [], downstream: [], queue: [], dropped: [] } };
    this.trace.queued('cf-2');
    for (const n of [1, 2]) this.trace.subscribed(1, 1, n, [START_KEY, ''], START_TS, `cf-${n}`);
    this.observe();
  }

  /** Plays a few events, or rewinds to an earlier copy. With `operates`, an operator also acts, which the reference model ignores. */
  step(operates: boolean): void {
    const { rng, copies } = this;
    if (rng.chance(1, 15)) copies.push(copyOf(this.state));
    if (copies.length > 0 && rng.chance(1, 40)) this.state = copyOf(this.pick(copies));
    for (let left = rng.below(3); left > 0; left--) this.happen();
    if (operates && rng.chance(1, 4)) this.operate();
    this.state.now += rng.below(US_PER_S / 2);
    this.observe();
  }

  private happen(): void {
    const { rng, trace, state } = this;
    const { twin } = state;
    const ts = ++this.ts;
    const kind = twin.upstream.length === 0 ? 0 : rng.below(60);
    if (kind < 20) {
      const key = this.pick(KEYS);
      const value = rng.chance(1, 4) ? null : `v${rng.below(3)}`;
      const expires = value !== null && tableOfKey(key) === 0 && rng.chance(1, 2);
      const ttl = expires ? { expireS: Math.floor(state.now / US_PER_S) + 1 + rng.below(4) } : {};
      trace.write(key, ts, value, ttl);
      state.twin = { ...twin, upstream: [...twin.upstream, { key, ts, value, ...ttl }] };
    } else if (kind < 35) {
      const version = this.pick(twin.upstream.slice(-6));
      const { key, value, expireS } = version;
      const ttl = expireS === undefined ? {} : { expireS };
      trace.write(key, ts, value, { cluster: 'recovery', sourceTs: version.ts as Ts, ...ttl });
      state.twin = { ...twin, downstream: [...twin.downstream, version] };
    } else if (kind < 50) {
      const version = this.pick(twin.upstream.slice(-6));
      trace.inQueue('cf-2', `${version.key}@${version.ts}`);
      state.twin = { ...twin, queue: [...twin.queue, version] };
    } else if (kind < 59) trace.checkpoint(ts - rng.below(20), this.pick(['cf-1', 'cf-2']));
    else {
      const before = this.pick(TABLES);
      trace.write(ddlJobKey(ts), ts, encodeJob({ version: ts, op: 'dropTable', before, after: null }));
      state.twin = { ...twin, dropped: [...twin.dropped, before.id] };
    }
  }

  private operate(): void {
    const { rng, trace } = this;
    const request = 1 + rng.below(2);
    const changefeed = `cf-${request}`;
    const checkpoint = (this.ts - rng.below(5)) as Ts;
    const command = (action: 'resumeChangefeed' | 'updateChangefeed') => {
      const says = ['do.remove-changefeed', changefeed] as const;
      return trace.add({ kind: 'command.applied', id: `c${this.ts}`, action, says });
    };
    const operations = [
      () => command('resumeChangefeed').add({ kind: 'changefeed.overwritten', changefeed, checkpoint }),
      () => {
        const filter = [this.pick(['bank.a', 'bank.b', 'bank.*'])];
        const stored = {
          process: 'capture-a',
          resolved: checkpoint,
          state: 'normal',
          fresh: false,
          revision: 1,
        };
        command('updateChangefeed')
          .add({ kind: 'ddl.followed', changefeed, startKey: '', endKey: '', filter })
          .add({ kind: 'changefeed.persisted', changefeed, checkpoint, ...stored });
      },
      () => trace.subscribed(1, 1, request, [this.pick(['b', 'm']), ''], checkpoint, changefeed),
      () => trace.sent(1, 1, 2, this.pick(KEYS), checkpoint, 'scan'),
      () => trace.drained(),
    ];
    this.pick(operations)();
  }

  private observe(): void {
    const { trace, state } = this;
    // A write counts as effective only when the next record arrives, so add one.
    trace.windowSaved(0);
    for (const record of trace.records.slice(this.read)) {
      state.shared.replicated.observe(record.event);
      state.shared.forfeited.observe(record, state.shared.replicated);
      for (const check of state.checks) check.observe(record, () => {});
    }
    this.read = trace.records.length;
  }

  private pick<T>(list: readonly T[]): T {
    return list[this.rng.below(list.length)] as T;
  }
}

const SEEDS = [1, 2, 3, 4, 5];

test.each(SEEDS)(
  'counts equal a plain recount, with deletes, TTLs, dropped tables and seeks (seed %i)',
  (seed) => {
    const walk = new Walk(seed);
    for (let step = 0; step < 150; step++) {
      walk.step(false);
      const { cluster, targets, rows, arrivals } = sample(walk.state);
      const lacking = arrivals.map((each) => each.lacking);
      expect({ cluster, targets, rows, lacking }).toEqual(recount(walk.state.twin, walk.state.now));
    }
  },
);

test('after skips, new filters and scans, a sample equals that of a copy, which counts from scratch', () => {
  const caveats = new Set<string>();
  for (const seed of SEEDS) {
    const walk = new Walk(seed);
    for (let step = 0; step < 150; step++) {
      walk.step(true);
      const found = sample(walk.state);
      expect(found, `seed ${seed}, step ${step}`).toEqual(sample(copyOf(walk.state)));
      for (const { says } of found.caveats) caveats.add(says[0]);
    }
  }
  expect([...caveats].toSorted()).toEqual(['damage.left-behind', 'damage.skipped', 'damage.taken-in-late']);
});
