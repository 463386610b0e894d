import { unique } from '../lists.ts';
import { asJsonFields, asJsonArray, asNonNegativeNumber, asJsonText } from './json.ts';
import type { JsonFields, Json } from './json.ts';
import { reportBadEntry } from './parsed-text.ts';
import type { ParsedText, ServerKnownByAddress } from './parsed-text.ts';
import { pdMemberOf, serverAtAddress } from './servers.ts';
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
  readonly spec: JsonFields;
  readonly status: JsonFields;
}

function groupsOf(resource: JsonFields): Group[] {
  const kind = asJsonText(resource['kind']).toLowerCase();
  if (kind.endsWith('list')) return asJsonArray(resource['items']).map(asJsonFields).flatMap(groupsOf);
  const name = asJsonText(asJsonFields(resource['metadata'])['name']) || 'cluster';
  const spec = asJsonFields(resource['spec'] ?? resource);
  return ROLES.flatMap((role): Group[] => {
    if (kind === `${role}group`)
      return [
        {
          name,
          role,
          spec: { ...asJsonFields(asJsonFields(spec['template'])['spec']), ...spec },
          status: {},
        },
      ];
    const roleSpec = asJsonFields(spec[role]);
    if ((kind !== 'tidbcluster' && kind !== '') || !('replicas' in roleSpec)) return [];
    const { version, affinity, topologySpreadConstraints } = spec;
    const nodeSelector = { ...asJsonFields(spec['nodeSelector']), ...asJsonFields(roleSpec['nodeSelector']) };
    const status = asJsonFields(asJsonFields(resource['status'])[role]);
    return [
      {
        name,
        role,
        spec: { version, affinity, topologySpreadConstraints, ...roleSpec, nodeSelector },
        status,
      },
    ];
  });
}

/** Adds the servers of Kubernetes resources to the parse result. Returns false if no resource has pods of PD, TiKV or TiFlash. */
export function readKubernetes(
  resources: readonly JsonFields[],
  isWhole: boolean,
  parsed: ParsedText,
): boolean {
  const groups = resources.flatMap(groupsOf);
  if (groups.length === 0) return false;
  parsed.kinds.add('layout');
  parsed.version =
    groups.map(({ spec }) => asJsonText(spec['version'])).find((each) => /\d\.\d/.test(each)) ??
    parsed.version;
  for (const { role, spec } of groups) if (role === 'pd') readReplication(spec['config'], parsed);
  if (groups.some(({ status }) => 'stores' in status)) return readStatus(groups, isWhole, parsed);

  // TiDB Operator gives a store those labels of its node that `location-labels` names (tidb-operator: pkg/manager/member/node.go).
  const labelLevels = (parsed.plannedConfig.get('location-labels') ?? '').toLowerCase().split(',');
  const zoneLabel = labelLevels.find((label) => ZONE_KEY.test(label)) ?? 'zone';
  const hostLabel = labelLevels.find((label) => HOST_KEY.test(label));
  const servers = groups.flatMap(({ name, role, spec }) => {
    const count = asNonNegativeNumber(spec['replicas']) ?? Infinity;
    if (count > PODS_MAX)
      return reportBadEntry(parsed, `${role}.replicas`, `0 to ${PODS_MAX}`, spec['replicas']) ?? [];
    const zones = zonesOf(spec);
    if (role === 'tikv')
      parsed.assumed.push(
        zones.length === 0 ? ['assumed.any-node'] : ['assumed.pods', zones.length, zones === USUAL_ZONES],
      );
    return Array.from({ length: count }, (_, i): ServerKnownByAddress[] => {
      const pod = `${name}-${role}-${i}`;
      const labels = new Map<string, string>();
      if (zones.length > 0) labels.set(zoneLabel, zones[i % zones.length] ?? '');
      if (hostLabel !== undefined) labels.set(hostLabel, pod);
      return [serverAtAddress(role, pod, { labels }) ?? []].flat();
    }).flat();
  });
  const hasRole = (role: string): boolean => servers.some((server) => server.role === role);
  const completeness = isWhole && hasRole('tikv') ? 'all' : 'part';
  parsed.serverLists.push({
    servers,
    extent: completeness,
    hasAllMembers: isWhole && hasRole('pd'),
    isPlanned: true,
  });
  return true;
}

/** Reads the status that `kubectl get -o yaml` adds for a running cluster. */
function readStatus(groups: readonly Group[], isWhole: boolean, parsed: ParsedText): true {
  const valuesOf = (map: Json | undefined): JsonFields[] =>
    Object.values(asJsonFields(map)).map(asJsonFields);
  const rows = groups.flatMap(({ role, status }) =>
    [...valuesOf(status['stores']), ...valuesOf(status['peerStores'])].map(
      ({ id, ip, state, leaderCount }) => ({
        id,
        address: ip,
        state,
        leader_count: leaderCount,
        ...(role === 'tiflash' ? { engine: role } : {}),
      }),
    ),
  );
  if (readStores(rows.map(storeJsonOfRow), parsed).length === rows.length && isWhole)
    parsed.whole.add('store');
  const servers = groups.flatMap(({ role, status }) =>
    role === 'pd'
      ? [...valuesOf(status['members']), ...valuesOf(status['peerMembers'])].flatMap(
          (each) => pdMemberOf(each, parsed) ?? [],
        )
      : [],
  );
  parsed.serverLists.push({ servers, extent: 'part', hasAllMembers: isWhole, isPlanned: false });
  return true;
}

/** Reads three replication settings from PD's configuration, which is either a map or a text in TOML. */
function readReplication(config: Json | undefined, parsed: ParsedText): void {
  for (const name of ['location-labels', 'max-replicas', 'isolation-level']) {
    const line = new RegExp(`^\\s*(?:replication\\.)?${name}\\s*=\\s*(\\[[^\\]]*\\]|[^\\s#]+)`, 'm');
    const value =
      line.exec(asJsonText(config))?.[1] ?? asJsonFields(asJsonFields(config)['replication'])[name];
    if (value === undefined) continue;
    const text = Array.isArray(value) ? value.map(asJsonText).join(',') : asJsonText(value);
    parsed.plannedConfig.set(name, text.replaceAll(/[[\]"'\s]/g, ''));
  }
}

/**
 * Returns the zones over which a group's pods are spread, with assumed names if the spec gives none. Empty if nothing confines the pods to
 * one zone or spreads them over several.
 */
function zonesOf(spec: JsonFields): readonly string[] {
  const namedValues: string[] = [];
  let isSpread = false;
  const visit = (value: Json | undefined, mayAvoid: boolean): void => {
    if (Array.isArray(value)) return value.forEach((each) => visit(each, mayAvoid));
    const fields = asJsonFields(value);
    if (ZONE_KEY.test(asJsonText(fields['key'])) && fields['operator'] === 'In')
      namedValues.push(...asJsonArray(fields['values']).map(asJsonText));
    isSpread ||= mayAvoid && ZONE_KEY.test(asJsonText(fields['topologyKey']));
    for (const [name, inner] of Object.entries(fields))
      if (ZONE_KEY.test(name) && asJsonText(inner) !== '') namedValues.push(asJsonText(inner));
      else if (typeof inner === 'object') visit(inner, mayAvoid);
  };
  const { nodeAffinity, podAntiAffinity } = asJsonFields(spec['affinity']);
  for (const choice of [spec['nodeSelector'], nodeAffinity, spec['schedulePolicies']]) visit(choice, false);
  for (const rule of [spec['topologySpreadConstraints'], podAntiAffinity]) visit(rule, true);
  if (namedValues.length === 0) return isSpread ? USUAL_ZONES : [];
  const mayGoAnywhere = namedValues.length > 1 && !isSpread && !('schedulePolicies' in spec);
  return mayGoAnywhere ? [] : unique(namedValues);
}
