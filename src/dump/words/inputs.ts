import type { CellFormat, CellLocationKind } from '../read/parsed-text.ts';
import { formatNames, formatInteger, formatMib, formatIds } from './format.ts';
import type { Ids } from './format.ts';
import { plural, storeList } from './grammar.ts';

const unsupportedMessage = (subject: string, advice: string) => (name: string, line: number) =>
  `${name}: line ${line}: ${subject}, which is not supported; ${advice}.`;

const EXPECTED_BY_FORMAT: Readonly<Record<CellFormat, string>> = {
  id: 'an ID',
  count: 'a whole number',
  number: 'a number',
  size: 'a size such as 120.5GiB',
  flag: '1, 0, true or false',
  state: 'Up, Disconnected, Down, Offline or Tombstone',
  'peer-state': 'NORMAL, PENDING or DOWN',
  time: 'a time such as 2025-03-04 18:00:00',
  timestamp: 'a timestamp with all its digits',
  duration: 'a duration such as 1h30m',
  key: 'hexadecimal digits',
  labels: 'a list of keys and values in JSON',
  peers: 'a list with the store of each replica',
  'one-mark': 'a number with an unambiguous decimal or thousands separator (save it without grouping)',
  'all-digits': 'all digits (scientific notation has rounded it; save the column as plain numbers)',
};

function places(unit: CellLocationKind, ids: Ids): string {
  if (ids.length < 2) return ids.length === 0 ? '' : `${unit} ${formatIds(ids)}: `;
  return `${formatInteger(ids.length)} ${unit === 'entry' ? 'entries' : `${unit}s`} (${formatIds(ids)}): `;
}

/** English sentences on unsupported texts, and on what is assumed if a text is incomplete. */
export const inputSentences = {
  'topic.layout': 'Topology',
  'topic.listed': 'Regions in the pasted output',
  'unread.toml': unsupportedMessage(
    'a TOML configuration',
    'for PD’s settings run `pd-ctl config show`, for a changefeed `cdc cli changefeed query`',
  ),
  'unread.metrics': unsupportedMessage('output of `/metrics`', 'run `pd-ctl store` instead'),
  'unread.sql-error': (name: string, line: number) =>
    `${name}: line ${line}: a SQL error instead of rows; with the PROCESS privilege, run \`SELECT * FROM information_schema.TIKV_STORE_STATUS\`.`,
  'unread.table': unsupportedMessage(
    'a table without a header of known columns',
    'run `SELECT * FROM information_schema.TIKV_STORE_STATUS` and copy it with its header',
  ),
  'unread.kubectl': unsupportedMessage(
    'a kubectl listing',
    'run `kubectl get tidbcluster NAME -o yaml` instead',
  ),
  'unread.captures': unsupportedMessage('a list of TiCDC captures', 'run `cdc cli changefeed list` instead'),
  'unread.json': unsupportedMessage(
    'JSON of an unknown kind',
    'for stores run `pd-ctl store`, for Regions `pd-ctl region`',
  ),
  'unread.yaml': unsupportedMessage(
    'YAML that lists no PD or TiKV servers',
    'run `tiup cluster show-config NAME` instead',
  ),
  'unread.excerpt': unsupportedMessage(
    'output of jq or grep without the names or IDs that it needs',
    'run the command again without the filter',
  ),
  'unread.inventory': unsupportedMessage('an Ansible inventory', 'run `pd-ctl store` instead'),
  'unread.html': unsupportedMessage('a web page', 'run `pd-ctl store` instead'),
  'unread.scenario': unsupportedMessage(
    'a scenario',
    'open it with `raftide run`, or drop it alone on the page',
  ),
  'read.packed': (name: string, packing: 'gzip' | 'zip' | 'binary') =>
    packing === 'binary'
      ? `${name}: a binary file; paste the text of \`pd-ctl store\` instead.`
      : `${name}: compressed with ${packing}; decompress it with \`${packing === 'gzip' ? 'gunzip' : 'unzip'}\` first.`,
  'read.skipped': (name: string, line: number, words: string, others: number) =>
    `${name}: line ${line} (“${words}”) was not recognized${others === 0 ? '' : `, nor ${others === 1 ? 'was' : 'were'} ${plural(others, 'later line')}`}.`,
  'read.some-peers': (name: string) =>
    `${name}: has only some replicas of each Region; for majorities run \`SELECT * FROM information_schema.TIKV_REGION_PEERS\`.`,
  'read.last-region': (name: string, id: number) =>
    `${name}: ends in the middle of Region ${id}, which is skipped.`,
  'read.cell': (
    name: string,
    unit: CellLocationKind,
    ids: number[],
    field: string,
    form: CellFormat,
    got: string,
  ) =>
    `${name}: ${places(unit, ids)}\`${field}\`: expected ${EXPECTED_BY_FORMAT[form]}, got ${got}${ids.length > 1 ? ' in the first' : ''}.`,
  'read.some-rows': (name: string, read: number, count: number) =>
    `${name}: only ${formatInteger(read)} of the ${plural(count, 'row')} that tiup reports are present.`,
  'read.no-anchor': (name: string, line: number, alias: string) =>
    `${name}: line ${line}: the alias \`*${alias}\` has no anchor; expected \`&${alias}\` above it.`,
  'read.aliases': (name: string, line: number, alias: string) =>
    `${name}: line ${line}: aliases such as \`*${alias}\` expand to thousands of copies, so the YAML is not read; run \`tiup cluster show-config NAME\` instead.`,
  'tiup.status': (role: string, status: string, addresses: string, count: number, all: number) =>
    `tiup shows ${status} for ${count} of ${plural(all, `\`${role}\` server`)}: ${addresses}.`,
  'tiup.unasked': 'tiup gets store states from PD, and PD is not responding, so they are unknown.',
  'tiup.unregistered': 'PD has no store at that address: it has never started, or has been removed.',
  'unproven.stores': (ids: Ids) =>
    `This is true only if ${storeList(ids)} ${ids.length === 1 ? 'is' : 'are'} Up, which the pasted output does not show. Add \`pd-ctl store\`.`,
  'unproven.rows': (addresses: string) =>
    `This does not include what tiup shows for ${addresses}. Add \`pd-ctl store\`.`,
  'unproven.members':
    'This is true only if all its members are responding, which the pasted output does not show. Add `pd-ctl health`.',
  'unproven.cells': (fields: string) =>
    `This does not include what could not be read in ${formatNames(fields)}.`,
  'read.members': (count: number) => plural(count, 'PD member'),
  'read.invented': (count: number) => plural(count, 'generated Region'),
  'missing.labels': 'Store locations: the pasted output has no labels. Add `pd-ctl store`.',
  'assumed.all-stores':
    'Whether the store list is complete: Raftide assumes that it is. Add `pd-ctl store` to confirm.',
  'assumed.all-regions':
    'Whether the Region list is complete: the stores have no Region counts to compare with, so Raftide assumes that it is.',
  'assumed.numbers':
    'Store IDs: stores are numbered in the order in which they were pasted. Add `pd-ctl store`, which is matched by address.',
  'assumed.up': 'Whether each store is up: where the pasted output gives no state, Raftide assumes Up.',
  'assumed.voters':
    'Which replicas are learners: all count as voters, except those on a known TiFlash store.',
  'assumed.healthy': (leaders: boolean) =>
    `Which replicas ${leaders ? 'are leaders, or ' : ''}are pending or down: the pasted output does not say. \`pd-ctl region\` has it.`,
  'assumed.unmatched': (address: string, others: number) =>
    `What is on ${address}${others === 0 ? '' : ` and ${plural(others, 'other server')}`}: the pasted output gives no store ID for the address, so it is excluded from the findings.`,
  'assumed.scale-out':
    'The rest of the cluster: a topology without `pd_servers` or `tikv_servers` is a scale-out file. Add `tiup cluster show-config NAME`.',
  'assumed.pods': (zones: number, isGuessed: boolean) =>
    `Where Kubernetes puts the pods: Raftide spreads them over ${plural(zones, 'zone')}${isGuessed ? ' (the file names none)' : ''}, each on its own node.`,
  'assumed.any-node':
    'Where Kubernetes puts the pods: nothing in the file spreads TiKV over zones, so all may land in one. `topologySpreadConstraints` would spread them.',
  'story.layout': 'Your topology',
  'story.invented': (storeCount: number, regionCount: number) =>
    `Your topology of ${plural(storeCount, 'store')}, with ${plural(regionCount, 'generated Region')}.`,
  'story.invented-stop': (stopped: number, all: number) =>
    `The outage leaves ${stopped} of the ${all} generated Regions without a majority.`,
  'run.keyless':
    'The pasted output has no keys, so Regions are ordered by ID, all under the rules of the first key. `TIKV_REGION_STATUS` has keys and sizes.',
  'store.address': (id: number, address: string) => `Store ${id} is ${address}.`,
  'layout.invented': (count: number) =>
    `The file has no Regions, so ${formatInteger(count)} are generated and placed as PD would. Their counts only show proportions; sizes and load do not reflect your cluster.`,
  'layout.few': (wanted: number, voters: number) =>
    `PD needs ${plural(wanted, 'replica')} of each Region but finds room for ${voters}: there are too few stores, or too few locations for \`isolation-level\`.`,
  'layout.unused': (label: string) =>
    `PD will ignore the label \`${label}\`, and may put several replicas in one location: \`replication.location-labels\` does not include it.`,
  'layout.unlabelled': (labels: string) =>
    `\`location-labels\` includes labels that no store in the file has: ${labels}.`,
  'listed.stores': (count: number) => `The ${formatInteger(count)} stores in the pasted output are Up.`,
  'listed.some': (count: number) =>
    `The pasted output lists ${plural(count, 'Region')}, which may not be all.`,
  'listed.regions': (count: number) =>
    `The pasted output lists ${plural(count, 'Region')} without all their replicas.`,
  'listed.sizes': (mib: number, empty: number, id: number, most: number) =>
    `That is ${formatMib(mib)}, with ${plural(empty, 'empty Region')}. The largest is Region ${id}, with ${formatMib(most)}.`,
  'listed.leaders': (store: number, count: number) =>
    `Store ${store} has the most leaders: ${formatInteger(count)}.`,
  'listed.replicas': 'Replica locations: add all of `TIKV_REGION_PEERS` and `TIKV_STORE_STATUS`.',
};
