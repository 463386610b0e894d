import { parseAllDocuments, visit } from 'yaml';
import type { Document } from 'yaml';
import { asJsonFields, asJsonArray, asNonNegativeNumber, asJsonText } from './json.ts';
import type { JsonFields, Json } from './json.ts';
import { readKubernetes } from './kubernetes.ts';
import { reportBadCell } from './parsed-text.ts';
import type { ParsedText } from './parsed-text.ts';
import { serverAtAddress } from './servers.ts';

/** Reads the layout of a cluster that may not exist yet: tiup's topology file, or the resources of TiDB Operator. */

/** Matches a line with which a topology file or a Kubernetes resource begins. */
export const YAML_FIRST_LINE =
  /^\s*(?:(?:global|monitored|server_configs|component_versions|topology|spec|metadata|rbac|pd|tikv|[a-z_]+_servers):\s*(?:#.*|[[{].*)?$|(?:apiVersion|kind|clusterName|tidb_version): )/;
const YAML_LINE = /^(?:[\w."'/-]+:(?:\s|$)|- |---|<<:)/;
/** The most characters of YAML that are read: far more than a thousand servers need. */
const YAML_CHARS_MAX = 1_000_000;
/**
 * The YAML library's limit on aliases, raised from its default of 100. The library multiplies the uses of an anchor by those of the anchors
 * within it.
 */
const ALIASES_MAX = 5_000;

interface AliasFault {
  readonly fault: 'no-anchor' | 'aliases';
  readonly offset: number;
  readonly name: string;
}

/** Returns the offset at which the YAML that begins at `offset` ends: before a code fence, a prompt or prose. */
export function yamlEnd(text: string, offset: number): number {
  const lines = text.slice(offset, offset + YAML_CHARS_MAX).split('\n');
  const indent = lines[0]?.search(/\S/) ?? 0;
  let end = offset;
  for (const line of lines) {
    const trimmedLine = line.trim();
    const isDeeper = line.search(/\S/) > indent && !trimmedLine.startsWith('```');
    if (trimmedLine !== '' && !trimmedLine.startsWith('#') && !isDeeper && !YAML_LINE.test(trimmedLine))
      break;
    if (/^(?:Error|Warning|Cluster \w+): /.test(line)) break;
    end += line.length + 1;
  }
  return end;
}

/**
 * Adds a YAML text to the parse result, up to its first syntax error. Returns whether the text was recognised, and the offset of that
 * error.
 */
export function readYaml(
  yaml: string,
  parsed: ParsedText,
): { isRead: boolean; mistake: number | null; alias?: AliasFault | undefined } {
  const separatorPattern = new RegExp(`^ {0,${yaml.search(/\S/)}}---`, 'gm');
  let text = yaml.replaceAll(separatorPattern, (mark) => '---'.padEnd(mark.length));
  let errorPosition: number | null = null;
  let documents: readonly Document[] = [];
  try {
    // Keep all YAML values as strings: a label `01` is not the number 1.
    const parse = () =>
      parseAllDocuments(text, { schema: 'failsafe', merge: true, uniqueKeys: false, logLevel: 'silent' });
    documents = parse();
    const [error] = documents.flatMap(({ errors }) => errors);
    if (error !== undefined) {
      errorPosition = error.pos[0];
      text = text.slice(0, text.lastIndexOf('\n', errorPosition) + 1);
      documents = parse();
    }
    const values = documents.map((each) => asJsonFields(each.toJS({ maxAliasCount: ALIASES_MAX }) as Json));
    const isFullyParsed = errorPosition === null;
    const topologies = values.filter((each) => readTopology(each, isFullyParsed, parsed));
    return {
      isRead: readKubernetes(values, isFullyParsed, parsed) || topologies.length > 0,
      mistake: errorPosition,
    };
  } catch {
    // Converting the YAML to values throws only for a faulty alias or excessively deep nesting.
    return { isRead: false, mistake: errorPosition ?? 0, alias: aliasFault(documents) };
  }
}

/**
 * Returns the YAML alias to blame for a failure: the first without an anchor, or else, since the aliases must have expanded too far, the
 * last one.
 */
function aliasFault(documents: readonly Document[]): AliasFault | undefined {
  let found: AliasFault | undefined;
  for (const document of documents) {
    const anchors = new Set<string | undefined>();
    visit(document, {
      Value: (_, { anchor }) => void anchors.add(anchor),
      Alias: (_, { source: name, range }) => {
        if (found?.fault !== 'no-anchor')
          found = { fault: anchors.has(name) ? 'aliases' : 'no-anchor', offset: range?.[0] ?? 0, name };
      },
    });
  }
  return found;
}

const ROLES = [
  ['pd', 'client_port', 2379],
  ['tikv', 'port', 20160],
  ['tiflash', 'flash_service_port', 3930],
] as const;

/** Reads tiup's `topology.yaml`, the output of `show-config`, or `meta.yaml`, which nests the same under `topology`. */
function readTopology(document: JsonFields, isWhole: boolean, parsed: ParsedText): boolean {
  const file = { ...document, ...asJsonFields(document['topology']) };
  const serverConfigs = asJsonFields(file['server_configs']);
  const serversOf = (role: string): JsonFields[] =>
    asJsonArray(file[`${role}_servers`])
      .map(asJsonFields)
      .filter(({ host }) => asJsonText(host) !== '');
  const servers = ROLES.flatMap(([role, portName, defaultPort]) =>
    serversOf(role).flatMap((server) => {
      const config = settingsOf([
        serverConfigs[role === 'tiflash' ? 'tiflash-learner' : role],
        server['config'],
        server['learner_config'],
      ]);
      const labels = [...config].flatMap(([name, value]) => {
        const label = /^(?:server\.)?labels\.(.+)/.exec(name)?.[1];
        return label === undefined ? [] : [[label.toLowerCase(), value] as const];
      });
      const host = asJsonText(server['host']);
      if (asJsonText(server[portName]) !== '' && asNonNegativeNumber(server[portName]) === null)
        reportBadCell(parsed, null, `${host}: ${portName}`, 'count', server[portName]);
      const address = `${host.includes(':') ? `[${host}]` : host}:${asNonNegativeNumber(server[portName]) ?? defaultPort}`;
      return serverAtAddress(role, address, { labels: new Map(labels) }) ?? [];
    }),
  );
  const config = settingsOf([serverConfigs['pd'], ...serversOf('pd').map((server) => server['config'])]);
  if (servers.length === 0) return false;
  // A topology file without PD, or without TiKV, is not a whole cluster but an input for tiup's `scale-out`.
  const isCluster = isWhole && serversOf('pd').length > 0 && serversOf('tikv').length > 0;
  parsed.serverLists.push({
    servers,
    extent: isCluster ? 'all' : 'part',
    hasAllMembers: isCluster,
    isPlanned: true,
  });
  if (isWhole && !isCluster) parsed.assumed.push(['assumed.scale-out']);
  parsed.version = asJsonText(file['tidb_version']) || parsed.version;
  for (const [name, value] of config) {
    const [, section, setting = ''] =
      /^(replication|schedule|replication-mode)\.(?:dr-auto-sync\.)?([\w-]+)$/.exec(name) ?? [];
    if (section === 'replication-mode')
      parsed.placement.mode.set(setting === section ? 'mode' : setting, value);
    else if (section !== undefined) parsed.plannedConfig.set(setting, value);
  }
  parsed.kinds.add('layout');
  return true;
}

/** Flattens tiup's settings to dotted names, since tiup treats `a.b: 1` and `a: {b: 1}` alike. Later sections override earlier ones. */
function settingsOf(sections: readonly (Json | undefined)[]): Map<string, string> {
  const settings = new Map<string, string>();
  const walk = (value: Json | undefined, path: readonly string[]): void => {
    if (Array.isArray(value)) settings.set(path.join('.'), value.map(asJsonText).join(','));
    else if (typeof value === 'string') settings.set(path.join('.'), value.trim());
    else for (const [name, inner] of Object.entries(asJsonFields(value))) walk(inner, [...path, name]);
  };
  for (const section of sections) walk(section, []);
  return settings;
}
