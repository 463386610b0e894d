import { unique } from '../lists.ts';
import { fieldsOf, listOf, numberOf, textOf } from './json.ts';
import type { Fields, Json } from './json.ts';
import { reportBadEntry } from './reading.ts';
import type { Reading, Server } from './reading.ts';
import { pdMemberOf, serverOf } from './servers.ts';
import { storeJsonOfRow, readStores } from './stores.ts';

/** Reads a `TidbCluster` of TiDB Operator 1, the values of its old Helm chart, and the groups of Operator 2. */

const ROLES = ['pd', 'tikv', 'tiflash'] as const;
const ZONE_KEY = /(?:^|\/)zone$/;
const HOST_KEY = /^(?:host|kubernetes\.io\/hostname)$/;
/** The zones to assume if a constraint spreads pods over zones without naming them. Most cloud regions have three. */
const USUAL_ZONES = ['zone-1', 'zone-2', 'zone-3'];
const PODS_MAX = 500;

interface Group {
  readonly name: string;
  readonly role: (typeof ROLES)[number];
  /** The Kubernetes spec of a group of PD, TiKV or TiFlash pods, including what it inherits from the cluster's spec. */
  readonly spec: Fields;
  readonly status: Fields;
}

function groupsOf(resource: Fields): Group[] {
  const kind = textOf(resource['kind']).toLowerCase();
  if (kind.endsWith('list')) return listOf(resource['items']).map(fieldsOf).flatMap(groupsOf);
  const name = textOf(fieldsOf(resource['metadata'])['name']) || 'cluster';
  const spec = fieldsOf(resource['spec'] ?? resource);
  return ROLES.flatMap((role): Group[] => {
    if (kind === `${role}group`)
      return [{ name, role, spec: { ...fieldsOf(fieldsOf(spec['template'])['spec']), ...spec }, status: {} }];
    const own = fieldsOf(spec[role]);
    if ((kind !== 'tidbcluster' && kind !== '') || !('replicas' in own)) return [];
    const { version, affinity, topologySpreadConstraints } = spec;
    const nodeSelector = { ...fieldsOf(spec['nodeSelector']), ...fieldsOf(own['nodeSelector']) };
    const status = fieldsOf(fieldsOf(resource['status'])[role]);
    return [
      { name, role, spec: { version, affinity, topologySpreadConstraints, ...own, nodeSelector }, status },
    ];
  });
}

/** Adds the servers of Kubernetes resources to the parse result. Returns false if no resource has pods of PD, TiKV or TiFlash. */
export function readKubernetes(resources: readonly Fields[], isWhole: boolean, into: Reading): boolean {
  const groups = resources.flatMap(groupsOf);
  if (groups.length === 0) return false;
  into.kinds.add('layout');
  into.version =
    groups.map(({ spec }) => textOf(spec['version'])).find((each) => /\d\.\d/.test(each)) ?? into.version;
  for (const { role, spec } of groups) if (role === 'pd') readReplication(spec['config'], into);
  if (groups.some(({ status }) => 'stores' in status)) return readStatus(groups, isWhole, into);

  // TiDB Operator gives a store those labels of its node that `location-labels` names (tidb-operator: pkg/manager/member/node.go).
  const levels = (into.plannedConfig.get('location-labels') ?? '').toLowerCase().split(',');
  const zoneLabel = levels.find((label) => ZONE_KEY.test(label)) ?? 'zone';
  const hostLabel = levels.find((label) => HOST_KEY.test(label));
  const servers = groups.flatMap(({ name, role, spec }) => {
    const count = numberOf(spec['replicas']) ?? Infinity;
    if (count > PODS_MAX)
      return reportBadEntry(into, `${role}.replicas`, `0 to ${PODS_MAX}`, spec['replicas']) ?? [];
    const zones = zonesOf(spec);
    if (role === 'tikv')
      into.assumed.push(
        zones.length === 0 ? ['assumed.any-node'] : ['assumed.pods', zones.length, zones === USUAL_ZONES],
      );
    return Array.from({ length: count }, (_, i): Server[] => {
      const pod = `${name}-${role}-${i}`;
      const labels = new Map<string, string>();
      if (zones.length > 0) labels.set(zoneLabel, zones[i % zones.length] ?? '');
      if (hostLabel !== undefined) labels.set(hostLabel, pod);
      return [serverOf(role, pod, { labels }) ?? []].flat();
    }).flat();
  });
  const has = (role: string): boolean => servers.some((server) => server.role === role);
  const extent = isWhole && has('tikv') ? 'all' : 'part';
  into.serverLists.push({ servers, extent, hasAllMembers: isWhole && has('pd'), isPlanned: true });
  return true;
}

/** Reads the status that `kubectl get -o yaml` adds for a running cluster. */
function readStatus(groups: readonly Group[], isWhole: boolean, into: Reading): true {
  const valuesOf = (map: Json | undefined): Fields[] => Object.values(fieldsOf(map)).map(fieldsOf);
  const rows = groups.flatMap(({ role, status }) =>
    [...valuesOf(status['stores']), ...valuesOf(status['peerStores'])].map(
      ({ id, ip, state, leaderCount }) => ({
        ...{ id, address: ip, state, leader_count: leaderCount },
        ...(role === 'tiflash' ? { engine: role } : {}),
      }),
    ),
  );
  if (readStores(rows.map(storeJsonOfRow), into).length === rows.length && isWhole) into.whole.add('store');
  const servers = groups.flatMap(({ role, status }) =>
    role === 'pd'
      ? [...valuesOf(status['members']), ...valuesOf(status['peerMembers'])].flatMap(
          (each) => pdMemberOf(each, into) ?? [],
        )
      : [],
  );
  into.serverLists.push({ servers, extent: 'part', hasAllMembers: isWhole, isPlanned: false });
  return true;
}

/** Reads three replication settings from PD's configuration, which is either a map or a text in TOML. */
function readReplication(config: Json | undefined, into: Reading): void {
  for (const name of ['location-labels', 'max-replicas', 'isolation-level']) {
    const line = new RegExp(`^\\s*(?:replication\\.)?${name}\\s*=\\s*(\\[[^\\]]*\\]|[^\\s#]+)`, 'm');
    const value = line.exec(textOf(config))?.[1] ?? fieldsOf(fieldsOf(config)['replication'])[name];
    if (value === undefined) continue;
    const text = Array.isArray(value) ? value.map(textOf).join(',') : textOf(value);
    into.plannedConfig.set(name, text.replaceAll(/[[\]"'\s]/g, ''));
  }
}

/** Returns the zones over which a group's pods are spread; empty if Kubernetes may put them anywhere. */
function zonesOf(spec: Fields): readonly string[] {
  const named: string[] = [];
  let isSpread = false;
  const visit = (value: Json | undefined, mayAvoid: boolean): void => {
    if (Array.isArray(value)) return value.forEach((each) => visit(each, mayAvoid));
    const fields = fieldsOf(value);
    if (ZONE_KEY.test(textOf(fields['key'])) && fields['operator'] === 'In')
      named.push(...listOf(fields['values']).map(textOf));
    isSpread ||= mayAvoid && ZONE_KEY.test(textOf(fields['topologyKey']));
    for (const [name, inner] of Object.entries(fields))
      if (ZONE_KEY.test(name) && textOf(inner) !== '') named.push(textOf(inner));
      else if (typeof inner === 'object') visit(inner, mayAvoid);
  };
  const { nodeAffinity, podAntiAffinity } = fieldsOf(spec['affinity']);
  for (const choice of [spec['nodeSelector'], nodeAffinity, spec['schedulePolicies']]) visit(choice, false);
  for (const rule of [spec['topologySpreadConstraints'], podAntiAffinity]) visit(rule, true);
  if (named.length === 0) return isSpread ? USUAL_ZONES : [];
  const mayGoAnywhere = named.length > 1 && !isSpread && !('schedulePolicies' in spec);
  return mayGoAnywhere ? [] : unique(named);
}
