import { parseTimeMs, tsoPhysicalMs } from '../time.ts';

/** The kinds of log line that the analysis of an imported cluster understands, and what their fields mean. */

/** For each kind of log line: its name, a pattern for its message or error, and the fields that it must have. */
const LOG_KIND_PATTERNS = [
  // Log lines of TiCDC's classic architecture (tiflow: cdc/kv/shared_client.go, cdc/puller/ddl_puller.go, cdc/scheduler/internal/v3).
  ['slow-table', /slow table/, 'checkpointts', 'resolvedts'],
  ['unscanned', /uninitialized slow region|initializes a region too slow/, 'regionid'],
  ['unresolved', /region not receiving resolved event|slow region/, 'regionid'],
  ['silent', /region not receiving event/, 'regionid', 'duration'],
  ['locks', /resolve lock (?:successfully|finishes)/, 'regionid'],
  ['fell-back', /resolvedTs is fallen back/, 'regionid', 'resolvedts', 'lastresolvedts'],
  ['holes', /holes exist|load regions with holes/],
  ['ddl-wait', /ddl puller resolved ts has not advanced|wait resolved ts slow/, 'resolvedts'],
  ['unscheduled', /cannot advance checkpoint since missing|span hole detected/],
  ['gc-lost', /ErrGCTTLExceeded|ErrSnapshotLostByGC|ErrStartTsBeforeGC/],
  // Log lines of TiCDC's new architecture (ticdc: logservice/eventstore/event_store.go, logservice/logpuller, maintainer).
  ['late-table', /resolved ts lag is too large/, 'tableid', 'resolvedts'],
  ['subscriptions', /subscription lag snapshot/],
  ['dispatcher', /slow dispatcher by checkpointTs/, 'checkpointts', 'sentresolvedts', 'receivedresolvedts'],
  ['barrier', /barrier event is not resolved/, 'committs'],
  ['no-heartbeat', /^checkpointTs can not be advanced, since missing capture heartbeat/],
  ['no-bootstrap', /can not advance checkpointTs since not bootstrapped/],
  ['memory', /subscription client (?:pause|resume) push region event/],
  // Log lines of TiDB's GC worker (tidb: pkg/store/gcworker/gc_worker.go).
  ['gc-session', /gc safepoint blocked by a running session/, 'globalminstartts'],
  ['gc-service', /another service in the cluster requires an earlier safe point/, 'minsafepoint'],
  ['gc-blocked', /txn safe point not advanced/, 'newtxnsafepoint'],
  ['gc-skipped', /last safe point is later than current one/],
  ['gc-off', /gc status is disabled/],
  ['gc-failed', /^(?:\[gc worker\] )?(?:resolve locks (?:failed|returns an error)|runGCJob)/],
  ['gc-busy', /already a gc job running/],
  ['gc-round', /starts the whole job|sent safe point to PD/, 'safepoint'],
  // Log lines of TiKV and PD.
  ['gap', /the max gap of/, 'regionid', 'gap'],
  ['leaderless', /leader missing longer than|region (?:has |have )?no leader/, 'regionid'],
  ['merge-gap', /log gap.{0,80}skip merge/, 'regionid'],
  ['slow-poll', /handle \d+ pending peers/, 'takes'],
  ['scanned', /resolver initialized/],
  ['long-scan', /incremental scan takes too long/, 'regionid'],
  ['pd-lease', /no longer a leader because lease has expired/],
  ['pd-fsync', /^slow fdatasync/, 'took'],
  ['safe-point', /update service GC safe point/],
  [
    'operator',
    /^(?:(?:add|replace old|stale) operator|operator (?:finish|timeout|canceled|removed|expired))/,
    'operator',
  ],
] as const;

export type LogKind = (typeof LOG_KIND_PATTERNS)[number][0];

const ANY_KNOWN_MESSAGE = new RegExp(
  LOG_KIND_PATTERNS.map(([, { source }]) => source.replace(/^\^/, '')).join('|'),
);

/** A quick test for whether a log line may be of a known kind. Most lines are not, and their fields then need no parsing. */
export const mayBeKnownLogLine = (line: string): boolean => ANY_KNOWN_MESSAGE.test(line);

export function logKindOf(said: string, fields: Readonly<Record<string, string>>): LogKind | null {
  const [kind = null, , ...needs] = LOG_KIND_PATTERNS.find(([, pattern]) => pattern.test(said)) ?? [];
  const hasField = (name: string): boolean =>
    /(?:ts|safepoint)$/.test(name) ? tsoPhysicalMs(fields[name]) !== null : (fields[name] ?? '') !== '';
  return needs.every(hasField) ? kind : null;
}

/** Normalizes the field names that differ between releases and components, and extracts the fields of a slow Region from their JSON. */
export function normalizeLogFields(message: string, given: Record<string, string>): Record<string, string> {
  const { slowregion = '', region = '', namespace = given['keyspace'] } = given;
  const nestedField = (name: string): string | undefined =>
    new RegExp(`(?:${name})\\\\?": ?\\\\?"?([\\w:.+-]+)\\\\?["},]`).exec(slowregion)?.[1];
  const changefeed = (given['changefeed'] ?? given['changefeedid'])?.replace(/^default\//, '');
  const isQualified = changefeed?.includes('/') === true || (namespace ?? 'default') === 'default';
  const createdAtMs = parseTimeMs(nestedField('Created') ?? '');
  const foundFields = {
    regionid: [
      given['regionid'],
      nestedField('RegionID'),
      region,
      /^\[region (\d+)\]/.exec(message)?.[1],
    ].find((id) => /^[1-9]\d{0,14}$/.test(id ?? '')),
    // Up to v7.5 a Region's resolved ts is called its checkpoint.
    resolvedts: given['resolvedts'] ?? nestedField('ResolvedTs|CheckpointTs'),
    createdms: createdAtMs === null ? undefined : String(createdAtMs),
    subid: given['subid'] ?? given['subscriptionid'],
    tableid: given['tableid'] ?? /table(?:_id:|ID: )(\d+)/.exec(given['span'] ?? '')?.[1],
    changefeed: changefeed === undefined || isQualified ? changefeed : `${namespace}/${changefeed}`,
  };
  const entries = Object.entries({ ...given, ...foundFields });
  return Object.fromEntries(entries.filter((entry): entry is [string, string] => entry[1] !== undefined));
}
