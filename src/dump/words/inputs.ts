import { num, size } from './figures.ts';
import { n } from './grammar.ts';

const unread = (what: string, instead: string) => (name: string, line: number) =>
  `${name}: line ${line}: ${what}, which is not read; ${instead}.`;

/** Texts that are not read, and what is assumed where a text has only a part. */
export const inputWords = {
  'topic.layout': 'The layout',
  'topic.listed': 'The Regions in the texts',
  'unread.toml': unread(
    'a configuration in TOML',
    'for PD’s settings run `pd-ctl config show`, for a changefeed `cdc cli changefeed query`',
  ),
  'unread.metrics': unread('output of `/metrics`', 'run `pd-ctl store` instead'),
  'unread.sql-error': (name: string, line: number) =>
    `${name}: line ${line}: an SQL error instead of rows; with the PROCESS privilege, run \`SELECT * FROM information_schema.TIKV_STORE_STATUS\`.`,
  'unread.table': unread(
    'a table without a header of known columns',
    'run `SELECT * FROM information_schema.TIKV_STORE_STATUS` and copy it with its header',
  ),
  'unread.kubectl': unread('a listing of kubectl', 'run `kubectl get tidbcluster NAME -o yaml` instead'),
  'unread.json': unread(
    'JSON of an unknown kind',
    'for stores run `pd-ctl store`, for Regions `pd-ctl region`',
  ),
  'unread.yaml': unread(
    'YAML that lists no PD or TiKV servers',
    'run `tiup cluster show-config NAME` instead',
  ),
  'unread.excerpt': unread(
    'output of jq or grep without the names or ids that it needs',
    'run the command again without the filter',
  ),
  'unread.inventory': unread('an inventory of Ansible', 'run `pd-ctl store` instead'),
  'unread.html': unread('a web page', 'run `pd-ctl store` instead'),
  'unread.scenario': unread('a scenario', 'open it with `raftide run`, or drop it alone on the page'),
  'read.packed': (name: string, packing: 'gzip' | 'zip' | 'binary') =>
    packing === 'binary'
      ? `${name}: a binary file; paste the text of \`pd-ctl store\` instead.`
      : `${name}: packed with ${packing}; unpack it with \`${packing === 'gzip' ? 'gunzip' : 'unzip'}\` first.`,
  'read.skipped': (name: string, line: number, words: string, others: number) =>
    `${name}: line ${line} (“${words}”) is not understood${others === 0 ? '' : `, nor ${others === 1 ? 'is' : 'are'} ${n(others, 'later line')}`}.`,
  'read.some-peers': (name: string) =>
    `${name}: has only some replicas of each Region; for majorities run \`SELECT * FROM information_schema.TIKV_REGION_PEERS\`.`,
  'read.last-region': (name: string, id: number) => `${name}: ends within Region ${id}, which is left out.`,
  'read.members': (count: number) => n(count, 'PD member'),
  'read.invented': (count: number) => n(count, 'invented Region'),
  'missing.labels': 'Where the stores stand: the texts leave their labels out. Add `pd-ctl store`.',
  'assumed.all-stores':
    'Whether these are all stores: the text does not show it, and Raftide assumes so. `pd-ctl store` would settle it.',
  'assumed.all-regions':
    'Whether these are all Regions: the stores have no counts to compare with, and Raftide assumes so.',
  'assumed.numbers':
    'The ids of the stores: they are numbered in the order of the text. Add `pd-ctl store`, which is joined by address.',
  'assumed.up': 'Whether each store answers: where the texts give no state, Raftide assumes Up.',
  'assumed.voters':
    'Which replicas are learners: all count as voters, except those on a known TiFlash store.',
  'assumed.healthy': (leaders: boolean) =>
    `Which replicas ${leaders ? 'lead, ' : ''}lag or are silent: the texts leave it out. \`pd-ctl region\` has it.`,
  'assumed.unmatched': (address: string, others: number) =>
    `What is on ${address}${others === 0 ? '' : ` and ${n(others, 'other server')}`}: the texts give no store id for the address, so no fact counts it.`,
  'assumed.unregistered': (addresses: string) =>
    `The state of ${addresses}: tiup shows N/A, so PD knows no store there. It has never started, or has been removed.`,
  'assumed.scale-out':
    'The rest of the cluster: a topology without `pd_servers` or `tikv_servers` is one for a scale-out. Add `tiup cluster show-config NAME`.',
  'assumed.pods': (zones: number, isGuessed: boolean) =>
    `Where Kubernetes puts the pods: Raftide deals them over ${n(zones, 'zone')}${isGuessed ? ' (the file names none)' : ''}, each on a node of its own.`,
  'assumed.any-node':
    'Where Kubernetes puts the pods: nothing in the file spreads TiKV over zones, so all may land in one. `topologySpreadConstraints` would spread them.',
  'story.layout': 'Your layout',
  'story.invented': (storeCount: number, regionCount: number) =>
    `Your layout of ${n(storeCount, 'store')}, with ${n(regionCount, 'invented Region')}.`,
  'story.invented-stop': (stopped: number, all: number) =>
    `The outage leaves ${stopped} of the ${all} invented Regions without a majority.`,
  'run.keyless':
    'The texts have no keys, so Regions stand in the order of their ids, all under the rules of the first key. `TIKV_REGION_STATUS` has keys and sizes.',
  'store.address': (id: number, address: string) => `Store ${id} is ${address}.`,
  'layout.invented': (count: number) =>
    `The file has no Regions, so ${num(count)} are invented and placed as PD would. Their counts show shares; sizes and load are not yours.`,
  'layout.few': (wanted: number, voters: number) =>
    `PD wants ${n(wanted, 'replica')} of each Region and finds room for ${voters}: there are too few stores, or too few places for \`isolation-level\`.`,
  'layout.unused': (label: string) =>
    `PD will ignore the label \`${label}\`, and may put several replicas into one place: \`replication.location-labels\` does not name it.`,
  'layout.unlabelled': (labels: string) =>
    `\`location-labels\` names what the file gives no store: ${labels}.`,
  'listed.stores': (count: number) => `The ${num(count)} stores in the texts are Up.`,
  'listed.some': (count: number) => `The texts list ${n(count, 'Region')}, which may not be all.`,
  'listed.regions': (count: number) => `The texts list ${n(count, 'Region')} without all their replicas.`,
  'listed.sizes': (mib: number, empty: number, id: number, most: number) =>
    `That is ${size(mib)}, with ${n(empty, 'empty Region')}. The largest is Region ${id}, with ${size(most)}.`,
  'listed.leaders': (store: number, count: number) => `Store ${store} leads the most: ${num(count)}.`,
  'listed.replicas': 'Where their replicas lie: add all of `TIKV_REGION_PEERS` and `TIKV_STORE_STATUS`.',
};
