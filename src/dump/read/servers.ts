import { asJsonFields, asJsonArray, asJsonText } from './json.ts';
import type { JsonFields, Json } from './json.ts';
import { reportParseProblem, reportBadCell } from './parsed-text.ts';
import type { ListCompleteness, ParsedText, ServerKnownByAddress, Store } from './parsed-text.ts';
import { storeJsonOfRow, readStores } from './stores.ts';
import { OMITTED_ROWS_LINE } from './table.ts';

/** Reads where servers run and whether they respond, from `tiup cluster display` and from pd-ctl's `member` and `health`. */

/** Builds a server from its role and address. Null for roles other than PD, TiKV and TiFlash, since those hold no Raft replicas. */
export function serverAtAddress(
  role: string,
  address: string,
  known: Partial<ServerKnownByAddress> = {},
): ServerKnownByAddress | null {
  if (role !== 'pd' && role !== 'tikv' && role !== 'tiflash') return null;
  return {
    role,
    address,
    ports: [],
    id: 0,
    state: 'Up',
    version: '',
    heartbeatMs: null,
    silentMs: 0,
    uptimeMs: null,
    capacity: 0,
    available: 0,
    leaders: null,
    leaderWeight: 1,
    leaderScore: null,
    leaderMib: null,
    replicas: null,
    replicaMib: null,
    used: null,
    regionWeight: null,
    regionScore: 0,
    slowScore: 0,
    sendingSnapshots: 0,
    lacks: { state: known.state === undefined, labels: known.labels === undefined },
    ...known,
    labels: new Map([...(known.labels ?? []), ...(role === 'tiflash' ? [['engine', role] as const] : [])]),
  };
}

interface Row {
  readonly address: string;
  readonly role: string;
  readonly ports: string;
  readonly status: string;
}

/**
 * Matches a row of `tiup cluster display`. Flags add columns and releases rename them, but the first three are fixed, and the status
 * follows the ports and the operating system.
 */
const INSTANCE_ROW =
  /^(\S+:\d+)\s+([a-z][\w-]*)(?: \(patched\))?\s+\S+\s+(?:\S+\s+)??(\d+(?:\/\d+)*)\s+(?:(?:linux|darwin)\/\S+\s+)?(Pending Offline|[A-Za-z][\w/|]*|-)(?:\s|$)/;
const TABLE_HEADER = /^ID\s+Role\s+Host\b/;
const VERSION = /^(?:Cluster|tidb|tikv) version:\s+(\S+)/i;
/** Matches the other lines that tiup prints around its tables. */
const SURROUNDING_LINE =
  /^(?:Cluster (?:type|kind|name)|(?:tidb|tikv) Cluster|Deploy user|SSH type|(?:Dashboard|Grafana) URLs?|TLS encryption|CA certificate|Client (?:private key|certificate)|Location labels|Nodes|Machine\s+Port\s+Store)\b|^-+(?:\s+-+)+$|can be pruned|tiup cluster prune/i;
/** Matches a store's line in `display --labels`, which prints a line for a machine and then one for each of its stores. */
const LABELLED_STORE_ROW = /^(\d+)\s+(\d+)\s+\w+\s+(\d+)\s+(\d+)\s+(\S+)\s+(\S+)\s+\{(.*)\}$/;

export class TiupDisplayReader {
  private rows: Row[] = [];
  private hasHeader = false;
  private hasGap = false;
  /** The machine whose rows are being read in the output of `tiup cluster display --labels`; null outside that table. */
  private machine: string | null = null;
  private readonly parsed: ParsedText;
  private readonly onGap: (offset: number) => void;

  constructor(parsed: ParsedText, onGap: (offset: number) => void) {
    this.parsed = parsed;
    this.onGap = onGap;
  }

  /** Consumes a line of tiup's output. Returns false for any other line. */
  take(words: string, command: string, offset: number): boolean {
    const [, address, role = '', ports = '', status = ''] = INSTANCE_ROW.exec(words) ?? [];
    const total = /^Total nodes: *(\d+)/.exec(words)?.[1];
    const version = VERSION.exec(words)?.[1];
    if (address !== undefined) this.rows.push({ address, role, ports, status });
    else if (total !== undefined) this.end(command, Number(total));
    else if (version !== undefined) this.parsed.version = version;
    else if (TABLE_HEADER.test(words)) {
      this.end(command);
      this.hasHeader = true;
    } else if (SURROUNDING_LINE.test(words)) {
      const labels = /^Location labels:(.*)/.exec(words)?.[1];
      if (labels !== undefined) this.parsed.config.set('location-labels', labels.trim());
      if (words.startsWith('Machine')) this.machine = '';
    } else if (this.hasHeader && (OMITTED_ROWS_LINE.test(words) || /^\S+:\d+(?:\s|$)/.test(words))) {
      this.hasGap = true;
      this.onGap(offset);
    } else return this.labelled(words);
    return true;
  }

  private labelled(words: string): boolean {
    if (this.machine === null) return false;
    const [, port, id, leader_count, region_count, capacity, available, pairs] =
      LABELLED_STORE_ROW.exec(words) ?? [];
    if (pairs === undefined) {
      this.machine = /^[\w.:-]+$/.test(words) ? words : null;
      return this.machine !== null;
    }
    const labels = [...pairs.matchAll(/([^,:]+): ([^,]*)/g)].map(([, key = '', value = '']) => ({
      key,
      value,
    }));
    // Ignore the status in this tiup table: it shows Up even for a store that is down, and omits stores that are being removed.
    const address = `${this.machine}:${port}`;
    readStores(
      [storeJsonOfRow({ id, address, leader_count, region_count, capacity, available, labels })],
      this.parsed,
    );
    return true;
  }

  end(command: string, total: number | null = null): void {
    const { rows, hasHeader, hasGap } = this;
    this.rows = [];
    this.hasHeader = false;
    this.hasGap = false;
    if (rows.length === 0) return;
    const keepsRole = (role: string): boolean =>
      !hasGap &&
      !/\s(?:-N|--node)\b|\|\s*(?:head|tail)/.test(command) &&
      (/(?:grep|\s-R|--role)\b(.*)/.exec(command)?.[1] ?? role).includes(role);
    const isTruncated = total !== null && total > rows.length && hasHeader;
    if (isTruncated && !hasGap && !command.includes('|'))
      reportParseProblem(this.parsed, ['read.some-rows', this.parsed.name, rows.length, total]);
    const hasAllRows = total === rows.length;
    const isLikelyComplete =
      hasHeader || command.includes('grep') || rows.filter(({ role }) => role === 'tikv').length >= 3;
    // tiup sorts its rows by role, so if rows of other roles come before and after PD's, all PD members are listed.
    const isFramed = (hasHeader || rows[0]?.role !== 'pd') && rows.at(-1)?.role !== 'pd';
    const hasAllMembers =
      keepsRole('pd') && !isTruncated && (hasAllRows || isFramed || command.includes('grep'));
    const extent = keepsRole('tikv') && !isTruncated ? extentOf(hasAllRows, isLikelyComplete) : 'part';
    addRows(rows, { extent, hasAllMembers }, (role) => hasAllRows && keepsRole(role), this.parsed);
  }
}

function extentOf(isAll: boolean, isLikely: boolean): ListCompleteness {
  if (isAll) return 'all';
  return isLikely ? 'likely' : 'part';
}

const isUpStatus = (status: string): boolean => /^(?:up|healthy)\b/i.test(status);

function addRows(
  rows: readonly Row[],
  list: Pick<ParsedText['serverLists'][number], 'extent' | 'hasAllMembers'>,
  hasAll: (role: string) => boolean,
  parsed: ParsedText,
): void {
  const members = rows.filter(({ role }) => role === 'pd');
  // tiup gets the stores' status from PD. If PD does not respond, tiup prints N/A or Down (tiup: pkg/cluster/spec/tikv.go).
  const isAsked =
    members.length === 0
      ? rows.some(({ role, status }) => role === 'tikv' && isUpStatus(status))
      : members.some(({ status }) => isUpStatus(status));
  const instances = rows.map(({ address, role, ports, status }) => ({
    address,
    role,
    status,
    ports: ports.split('/'),
    isOfAll: hasAll(role),
    state: isAsked || (role !== 'tikv' && role !== 'tiflash') ? stateIn(status) : null,
  }));
  const servers = instances.flatMap(
    ({ address, role, ports, state }) =>
      serverAtAddress(role, address, state === null ? { ports } : { ports, state }) ?? [],
  );
  for (const instance of instances) parsed.instances.push(instance);
  parsed.serverLists.push({ ...list, servers, isPlanned: false });
  parsed.kinds.add('servers');
}

/** Converts tiup's status to a store state; null for N/A and unknown words. */
function stateIn(status: string): Store['state'] | null {
  if (/offline|leaving/i.test(status)) return 'Offline';
  if (/^tombstone/i.test(status)) return 'Tombstone';
  if (/^disconnected/i.test(status)) return 'Disconnected';
  if (isUpStatus(status)) return 'Up';
  return /^(?:down|err|unhealthy|inactive|failed|unreachable)/i.test(status) ? 'Down' : null;
}

/** Reads the JSON of `display --format json`, `member` or `health`. Returns false for any other value. */
export function readServers(value: Json | undefined, isWhole: boolean, parsed: ParsedText): boolean {
  const { instances, cluster_meta: meta, members } = asJsonFields(value);
  const completeness = isWhole ? 'all' : 'part';
  if (meta !== undefined && instances !== undefined) {
    parsed.version = asJsonText(asJsonFields(meta)['cluster_version']);
    const rows = asJsonArray(instances)
      .map(asJsonFields)
      .map(({ id, role, ports, status }) => ({
        address: asJsonText(id),
        role: asJsonText(role).replace(' (patched)', ''),
        ports: asJsonText(ports),
        status: asJsonText(status),
      }));
    addRows(rows, { extent: completeness, hasAllMembers: isWhole }, () => isWhole, parsed);
    return true;
  }
  const servers = asJsonArray(members ?? value).flatMap(
    (each) => pdMemberOf(asJsonFields(each), parsed) ?? [],
  );
  if (servers.length === 0) return false;
  parsed.serverLists.push({ servers, extent: 'part', hasAllMembers: isWhole, isPlanned: false });
  parsed.kinds.add('servers');
  return true;
}

export function pdMemberOf(
  { client_urls, clientURL, health }: JsonFields,
  parsed: ParsedText,
): ServerKnownByAddress | null {
  const address = asJsonText(asJsonArray(client_urls)[0] ?? clientURL).replace(/^\w+:\/\//, '');
  if (address === '') return null;
  const hasHealthFlag = /^(?:true|false)$/.test(asJsonText(health));
  if (!hasHealthFlag && health !== undefined)
    reportBadCell(parsed, null, `${address}: health`, 'flag', health);
  return serverAtAddress(
    'pd',
    address,
    hasHealthFlag ? { state: asJsonText(health) === 'true' ? 'Up' : 'Down' } : {},
  );
}
