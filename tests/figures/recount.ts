import { createEngine } from '../../src/engine/index.ts';
import type { SimTime } from '../../src/model/time.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import { physicalMs } from '../../src/model/ts.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';

/** Counts figures from the plain records of a replay. It shares no code with the engine's table, and must not. */

const KINDS =
  /^(client\.|sink\.wrote|txn\.(begun|read|statement|commit|aborted|unknown)|raw\.proposed|queue\.watermark|changefeed\.(checkpoint|state-changed)|command\.applied|syncpoint\.written|puller\.resolved|stream\.(committed|passed|read)|stream\.(restarting|running|published|visible|injected|answered)|raft\.(applied|role-changed|transfer-started|app|committed|recovered|snapshot-applied)|region\.|cdc\.(subscribed|initialized|error|unsubscribed)|process\.crashed|etcd\.lease-expired|capture\.|span\.state-changed|(pd|owner)\.elected|recovery\.|ts\.synced|ts\.led)/;

export function isRecounted({ event }: TraceRecord): boolean {
  return KINDS.test(event.kind);
}

export function recordsOf(scenario: ScenarioDoc, until: SimTime): TraceRecord[] {
  const built = createEngine({ ...scenario, stopWhenDrained: false }, { history: false, checks: [] });
  if (!built.ok) throw new Error(built.error);
  const records: TraceRecord[] = [];
  built.value.observe({
    onRecord: (record) => {
      if (isRecounted(record)) records.push(record);
    },
  });
  built.value.advance(until);
  return records;
}

export interface Write {
  readonly at: SimTime;
  readonly until: SimTime | undefined;
  readonly hasFailed: boolean;
  readonly retriedAt: SimTime | undefined;
  /** When each of its attempts was aborted by a conflict, a deadlock or a rollback. */
  readonly aborts: SimTime[];
  /** A transaction's first record follows its timestamp. Only its commit tells when it began, so without one its start is too late. */
  readonly isStartLate: boolean | undefined;
}

/** The longest that a working PD takes to hand out a timestamp. */
const TIMESTAMP_US = 2_000;
/** The purposes of transactions that only read. */
const READS_ONLY = /^(bank\.add-up|bank\.read|ddl\.reload)$/;
const CONFLICT = /WriteConflict|Deadlock|LockNotFound|AlreadyExist|rolled-back/;

/** Lists raw writes, the statements of named transactions, and the other transactions with all their attempts. */
export function writesOf(records: readonly TraceRecord[]): Write[] {
  const all: TraceRecord[][] = [];
  const newest = new Map<number, TraceRecord[]>();
  for (const record of records) {
    const { event } = record;
    if (!('request' in event) || !('client' in event)) continue;
    const begins =
      event.kind === 'txn.statement' ||
      (event.kind === 'client.invoked' && event.op !== 'get') ||
      (event.kind === 'txn.begun' && !newest.has(event.request) && !READS_ONLY.test(event.says[0]));
    const own = begins ? [] : newest.get(event.request);
    own?.push(record);
    if (!begins || own === undefined) continue;
    newest.set(event.request, own);
    all.push(own);
  }
  return all.map(writeOf);
}

/** Reads one write from its records. */
function writeOf(own: readonly TraceRecord[]): Write {
  const [first] = own as [TraceRecord];
  const isAbort = ({ event }: TraceRecord) =>
    event.kind === 'txn.aborted' && CONFLICT.test(event.error.join());
  const isFailure = (record: TraceRecord) =>
    /\.(failed|unknown|aborted)$/.test(record.event.kind) && !isAbort(record);
  const purpose = first.event.kind === 'txn.begun' ? first.event.says : null;
  // A transfer from an account that lacks the money ends with its read.
  const isIdle = ({ event }: TraceRecord) =>
    event.kind === 'txn.read' && purpose?.[0] === 'bank.move' && balanceOf(event.values[0]) < purpose[1];
  const attempt = own.slice(
    Math.max(
      0,
      own.findLastIndex(({ event }) => event.kind === 'txn.begun'),
    ),
  );
  const end = attempt.find(
    (record) =>
      /\.(acked|committed|answered)$/.test(record.event.kind) ||
      isFailure(record) ||
      isAbort(record) ||
      isIdle(record),
  );
  const commit =
    purpose !== null && end?.event.kind === 'txn.committed' ? end.at - end.event.latencyUs : null;
  return {
    at: commit ?? first.at,
    until: end?.at,
    hasFailed: end !== undefined && isFailure(end),
    retriedAt: own.find(({ event }) => event.kind === 'client.retried')?.at,
    aborts: own.filter(isAbort).map(({ at }) => at),
    isStartLate: purpose === null ? undefined : commit === null,
  };
}

function balanceOf(row: string | null | undefined): number {
  return Number(/\d+/.exec(row ?? '')?.[0] ?? Infinity);
}

export function percentileOf(values: readonly number[], percent: number): number | null {
  return values.toSorted((a, b) => a - b)[Math.ceil((values.length * percent) / 100) - 1] ?? null;
}

function meanOf(values: readonly number[]): number | null {
  return values.length === 0 ? null : values.reduce((sum, us) => sum + us) / values.length;
}

/** Counts the writes that ended from `from` to `to`, and those that had waited for longer than `waitsUs` by then. */
export function countWrites(all: readonly Write[], from: SimTime, to: SimTime, waitsUs: number) {
  const isInside = (at = -1) => from <= at && at <= to;
  const ended = all.filter(({ until }) => isInside(until));
  const ages = all.flatMap(({ at, until = Infinity }) => (until > to && to - at > waitsUs ? to - at : []));
  const latencies = [
    ...ended.flatMap(({ at, until = to, hasFailed }) =>
      !hasFailed || until - at > waitsUs ? until - at : [],
    ),
    ...ages,
  ];
  const failed = ended.filter(({ hasFailed }) => hasFailed).length;
  const isUnsure = all.some(({ at, until = to, isStartLate }) => isStartLate && at <= to && until >= from);
  return {
    answered: ended.length - failed,
    failed,
    waiting: ages.length,
    aborted: all.flatMap(({ aborts }) => aborts).filter((at) => isInside(at)).length,
    retried: all.filter(({ retriedAt }) => isInside(retriedAt)).length,
    waited: latencies.filter((us) => us > waitsUs).length,
    latencies,
    slackUs: isUnsure ? TIMESTAMP_US : 0,
    slowestUs: percentileOf(latencies, 100),
    p99Us: percentileOf(latencies, 99),
    meanUs: meanOf(latencies),
    usualUs: meanOf(latencies.filter((us) => us <= waitsUs)),
  };
}

export function recountWrites(records: readonly TraceRecord[], from: SimTime, to: SimTime, waitsUs: number) {
  const all = writesOf(records);
  const commits = all.filter(({ isStartLate, until = -1 }) => isStartLate === false && until >= from);
  return {
    ...countWrites(all, from, to, waitsUs),
    slowestCommitUs: Math.max(0, ...commits.map(({ at, until = at }) => until - at)),
  };
}

/** For each raw write that arrived from `from` to `to`, the time from its first apply upstream to its first apply downstream. */
export function recountChanges(records: readonly TraceRecord[], from: SimTime, to: SimTime): number[] {
  const proposed = new Map<string, { isCopy: boolean; ts: number }[]>();
  const appliedAt = new Map<number, number>();
  const latencies: number[] = [];
  for (const { at, event } of records) {
    if (at > to) break;
    if (event.kind === 'raw.proposed') {
      const [entry, isCopy] = [`${event.region} ${event.index} ${event.term}`, event.cluster !== 'upstream'];
      proposed.set(entry, [
        ...(proposed.get(entry) ?? []),
        { isCopy, ts: isCopy ? event.sourceTs : event.ts },
      ]);
    }
    if (event.kind !== 'raft.applied') continue;
    const entries = event.terms.map((term, i) => `${event.region} ${event.from + i} ${term}`);
    for (const { isCopy, ts } of entries.flatMap((entry) => proposed.get(entry) ?? [])) {
      const since = appliedAt.get(ts);
      if (!isCopy) appliedAt.set(ts, at);
      else if (appliedAt.delete(ts) && since !== undefined && at >= from) latencies.push(at - since);
    }
    for (const entry of entries) proposed.delete(entry);
  }
  return latencies;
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
    if (at > to) break;
    const isEnd = event.kind === 'command.applied' && event.action === 'disaster';
    if (at > from || (isEnd && at === from)) worstUs = Math.max(worstUs, at - reachedUs);
    if (isEnd) return worstUs;
    if (event.kind === 'changefeed.checkpoint' && event.changefeed === id)
      reachedUs = 1_000 * physicalMs(event.checkpoint);
  }
  return Math.max(worstUs, to - reachedUs);
}

/** The longest time since the topic got the watermark that the oldest view reflects; null before a query can read one. */
export function recountWorstViewAgeUs(
  records: readonly TraceRecord[],
  from: SimTime,
  to: SimTime,
): number | null {
  const watermarks = records.flatMap(({ at, event }) =>
    event.kind === 'queue.watermark' ? { at, ts: event.ts } : [],
  );
  const arrivalOf = (upTo: number) => (upTo === 0 ? 0 : (watermarks.find(({ ts }) => ts >= upTo)?.at ?? 0));
  const published = new Map<number, SimTime>();
  const ages: number[] = [];
  let reachedUs = 0;
  for (const { at, event } of records.filter((record) => record.at <= to)) {
    if (event.kind === 'stream.published') published.set(event.version, arrivalOf(event.upToTs));
    if (event.kind !== 'stream.visible') continue;
    if (at > from && reachedUs > 0) ages.push(at - reachedUs);
    reachedUs = published.get(event.version) ?? reachedUs;
  }
  return reachedUs === 0 ? null : Math.max(to - reachedUs, ...ages);
}

/** For how long the slowest request up to `to` went unanswered, reads included, or the cluster after a disaster. */
export function longestRequestUs(records: readonly TraceRecord[], to: SimTime): number {
  const open = new Map<number | 'disaster', SimTime>();
  let longestUs = 0;
  for (const { at, event } of records.filter((record) => record.at <= to)) {
    if (event.kind === 'command.applied' && event.action === 'disaster') open.set('disaster', at);
    if (event.kind === 'client.invoked') open.set(event.request, at);
    if (event.kind !== 'client.acked' && event.kind !== 'recovery.served') continue;
    const key = event.kind === 'client.acked' ? event.request : 'disaster';
    longestUs = Math.max(longestUs, at - (open.get(key) ?? at));
    open.delete(key);
  }
  return Math.max(longestUs, ...[...open.values()].map((at) => to - at));
}

/** The gets, and the reads of readers, that were answered. */
export function readsOf(records: readonly TraceRecord[]): { at: SimTime; client: string }[] {
  const reading = new Set<number>();
  return records.flatMap(({ at, event }) => {
    if (event.kind === 'txn.begun' && event.says[0] === 'bank.read') reading.add(event.request);
    const isAnswer =
      (event.kind === 'txn.read' && reading.has(event.request)) ||
      (event.kind === 'client.acked' && event.op === 'get');
    return isAnswer ? { at, client: event.client } : [];
  });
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
