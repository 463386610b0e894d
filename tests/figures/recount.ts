import { createEngine } from '../../src/engine/index.ts';
import type { SimTime } from '../../src/model/time.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import { physicalMs } from '../../src/model/ts.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';

/** Counts figures from the plain records of a replay. It shares no code with the engine's table, and must not. */

const KINDS =
  /^(client\.|sink\.wrote|txn\.(commit|aborted)|raw\.proposed|changefeed\.(checkpoint|state-changed)|command\.applied|syncpoint\.written|puller\.resolved|stream\.(committed|passed|read)|stream\.(restarting|running|published|injected|answered)|raft\.(role-changed|transfer-started|app|committed|recovered|snapshot-applied)|region\.|cdc\.(subscribed|initialized|error|unsubscribed)|process\.crashed|etcd\.lease-expired|capture\.|span\.state-changed|(pd|owner)\.elected|recovery\.|ts\.synced|ts\.led)/;

export function recordsOf(scenario: ScenarioDoc, until: SimTime): TraceRecord[] {
  const built = createEngine({ ...scenario, stopWhenDrained: false }, { history: false, checks: [] });
  if (!built.ok) throw new Error(built.error);
  const records: TraceRecord[] = [];
  built.value.onRecord = (record) => void (KINDS.test(record.event.kind) && records.push(record));
  built.value.advance(until);
  return records;
}

interface Write {
  readonly at: SimTime;
  until?: SimTime;
  retriedAt?: SimTime;
  hasFailed?: boolean;
}

/** Of raw writes. A transaction's first record follows its timestamp, so the trace gives only a least latency for those. */
export function recountWrites(records: readonly TraceRecord[], from: SimTime, to: SimTime, waitsUs: number) {
  const all = new Map<number, Write>();
  for (const { at, event } of records) {
    if (event.kind === 'client.invoked' && event.op !== 'get') all.set(event.request, { at });
    const write =
      event.kind.startsWith('client.') && 'request' in event ? all.get(Number(event.request)) : undefined;
    if (write === undefined) continue;
    if (event.kind === 'client.retried') write.retriedAt ??= at;
    if (/acked|failed|unknown/.test(event.kind))
      Object.assign(write, { until: at, hasFailed: event.kind !== 'client.acked' });
  }
  const writes = [...all.values()].filter(({ until = to }) => until >= from);
  // A commit's latency covers all its attempts, of which each is a write.
  const aborted = new Set(
    records.flatMap(({ event }) => (event.kind === 'txn.aborted' ? event.request : [])),
  );
  const latencies = writes
    .flatMap(({ at, until = to, hasFailed }) =>
      hasFailed === false || until - at > waitsUs ? until - at : [],
    )
    .sort((a, b) => a - b);
  return {
    failed: writes.filter(({ hasFailed }) => hasFailed).length,
    retried: writes.filter(({ retriedAt = -1 }) => retriedAt >= from).length,
    waited: latencies.filter((us) => us > waitsUs).length,
    slowestUs: latencies.at(-1) ?? null,
    meanUs: latencies.length === 0 ? null : latencies.reduce((sum, us) => sum + us) / latencies.length,
    p99Us: latencies[Math.ceil(0.99 * latencies.length) - 1] ?? null,
    slowestCommitUs: Math.max(
      0,
      ...records.map(({ at, event }) =>
        event.kind === 'txn.committed' && at >= from && !aborted.has(event.request) ? event.latencyUs : 0,
      ),
    ),
  };
}

/** Of a changefeed that exists from the start, under true clocks. */
export function recountWorstLagUs(
  records: readonly TraceRecord[],
  id: string,
  from: SimTime,
  to: SimTime,
): number {
  let [worstUs, reachedUs] = [0, 0];
  for (const { at, event } of records) {
    const isEnd = event.kind === 'command.applied' && event.action === 'disaster';
    if (at > from || (isEnd && at === from)) worstUs = Math.max(worstUs, at - reachedUs);
    if (isEnd) return worstUs;
    if (event.kind === 'changefeed.checkpoint' && event.changefeed === id)
      reachedUs = 1_000 * physicalMs(event.checkpoint);
  }
  return Math.max(worstUs, to - reachedUs);
}

/** A printed time in µs, a size in bytes, or a count; null for a dash. `slack` is half of its last digit, after a rounding to thousandths. */
export function read(cell: string): { value: number; slack: number } | null {
  if (cell === 'none') return { value: 0, slack: 0 };
  const [, whole, decimals = '', unit = ''] =
    /^(\d+)(?:\.(\d+))?(µs|ms|s|B|kB|MB)?(?:of\d+)?$/.exec(cell.replaceAll(/[\s,]/g, '')) ?? [];
  if (whole === undefined) return null;
  const factor = { ms: 1e3, s: 1e6, kB: 1e3, MB: 1e6 }[unit] ?? 1;
  return {
    value: Number(`${whole}.${decimals}`) * factor,
    slack: unit === '' ? 0 : factor / 2 / 10 ** decimals.length + factor / 2_000,
  };
}
