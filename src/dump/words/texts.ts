import { formatUtc } from '../time.ts';
import { formatInteger, formatMib } from './format.ts';
import type { Ids } from './format.ts';
import { plural, regionList, storeList } from './grammar.ts';

/** English sentences on what was read, what is missing, and how a simulation differs from the real cluster. */
export const importSentences = {
  'topic.broken': 'Current health',
  'topic.offline': 'Stores being removed',
  'topic.loss': 'Failure tolerance',
  'topic.lag': 'What is blocking checkpoints',
  'topic.gc': 'What is blocking GC',
  'topic.barrier': 'What is blocking barriers',
  'topic.slow': 'Slow stores',
  'topic.restart': 'Lag after a restart',
  'topic.leaders': 'Leaders',
  'topic.hot': 'Hotspots',
  'topic.operators': 'PD operators',
  'topic.merges': 'Empty Regions and merges',
  'topic.traffic': 'Cross-AZ traffic',
  'topic.missing': 'What the pasted output does not show',
  'story.title': 'Imported from PD',
  'story.shows': (storeCount: number, regionCount: number) =>
    `${storeCount} stores and ${regionCount} Regions as PD reported them.`,
  'story.start': 'Your cluster: replicas and leaders start where PD reported them.',
  'story.reduced': (each: number) =>
    `Your cluster, reduced: one Region here represents up to ${each} real ones.`,
  'story.survives': 'Every Region keeps its majority. Those that have lost their leader elect another.',
  'story.stops': (stopped: number, all: number, first: number) =>
    `The outage leaves ${stopped} of ${all} Regions without a majority. The first is Region ${first}.`,
  more: (count: number) => `And ${formatInteger(count)} more of this kind.`,
  'read.version': (version: string) => `v${version}`,
  'read.time': (ms: number) => `as of ${formatUtc(ms)}`,
  'read.stores': (count: number, whole: boolean) =>
    `${plural(count, 'store')}${whole ? '' : ' (possibly incomplete)'}`,
  'read.zones': (count: number, label: string) => `${plural(count, 'zone')} by the label \`${label}\``,
  'read.regions': (count: number, whole: boolean) =>
    `${plural(count, 'Region')}${whole ? '' : ' (part of the cluster)'}`,
  'read.nothing': (name: string) =>
    `${name}: nothing recognized; expected output of pd-ctl, tiup, cdc cli or SQL, a topology, log lines, or an await-tree. Start with \`pd-ctl store\`.`,
  'read.unreached': (name: string) =>
    `${name}: the command did not reach its server, so it printed no data; try another PD address.`,
  'read.failed': (name: string) => `${name}: the command printed an error instead of data.`,
  'read.cut': (name: string, line: number) =>
    `${name}: truncated or corrupted at line ${line}; only complete entries are read.`,
  'read.uneven': (name: string, line: number, cells: number, columns: number) =>
    `${name}: truncated or corrupted at line ${line}, which has ${plural(cells, 'cell')} where the header has ${columns}; only complete rows are read.`,
  'read.no-rows': (name: string, line: number) => `${name}: line ${line}: a header without rows.`,
  'read.empty': (name: string) => `${name}: an empty list; what it means depends on the command above it.`,
  'read.some-regions': (name: string, read: number, count: number) =>
    `${name}: ${formatInteger(read)} of ${plural(count, 'Region')} read.`,
  'read.some-stores': (name: string, read: number, count: number) =>
    `${name}: ${formatInteger(read)} of ${plural(count, 'store')} read.`,
  'read.expected': (name: string, path: string, expected: string, got: string) =>
    `${name}: ${path}: expected ${expected}, got ${got}`,
  'read.too-large': (name: string, mib: number) => `${name}: too large; the limit is ${formatMib(mib)}.`,
  'read.unreadable': (name: string) => `${name}: cannot be read; expected a text file.`,
  'missing.answer':
    'There are no findings yet. Paste complete command output, or log lines such as `slow region`, `slow table` and `operator timeout`.',
  'missing.store': 'Which stores are up, and in which zones: paste all of `pd-ctl store`.',
  'missing.region': 'Region-by-Region findings for the whole cluster: paste all of `pd-ctl region`.',
  'missing.config': (replicas: number, mib: number) =>
    `PD’s settings: paste \`config show\`. Until then Raftide assumes ${replicas === 0 ? '' : `${plural(replicas, 'replica')} and `}merges up to ${formatMib(mib)}.`,
  'missing.scheduler': 'Which schedulers are running: paste all of `scheduler show`.',
  'missing.zones': (labels: string) =>
    `Store locations: ${labels === '' ? 'they have no labels' : `choose the label that names a zone (${labels})`}.`,
  'missing.label': (ids: Ids, label: string) =>
    `The zone of ${storeList(ids)}: the label \`${label}\` is missing there. Such stores are excluded from zone outages.`,
  'missing.time':
    'How far a changefeed lags: its output does not say when it was taken. Add a log line or `pd-ctl store` from the same time.',
  'missing.rules': (hasRules: boolean, hasMembers: boolean) =>
    `${hasRules ? '' : 'Placement rules (paste `config placement-rules show`), '}\`merge_option=deny\`, and where ${hasMembers ? '' : 'PD’s members (paste `tiup cluster display`) and '}clients run.`,
  'run.needs-stores': 'A simulation needs every store: paste the output of `pd-ctl store`, without a number.',
  'run.needs-regions':
    'A simulation needs the whole key space: paste the output of `pd-ctl region`, without a number or a subcommand such as `topwrite`.',
  'run.needs-keys': (region: number) =>
    `Region ${region} has no start_key: this looks like \`region check\`; paste the output of \`pd-ctl region\`.`,
  'run.other-cluster': 'No voter is on a listed store: expected stores and Regions from the same cluster.',
  'run.too-many-stores': (count: number, max: number) => `At most ${max} stores are simulated, got ${count}.`,
  'run.id-too-high': (kind: 'store' | 'Region', id: number, limit: number) =>
    `The ID of ${kind} ${id} is too high to simulate; expected IDs below ${limit}.`,
  'run.invalid': (why: string) => `This cluster cannot be simulated: ${why}`,
  'run.renamed': (pairs: string) => `Zones get new names: ${pairs}.`,
  'run.one-zone': (count: number, max: number) =>
    `The cluster diagram draws at most ${max} zones, not ${count}: all stores are shown in one zone.`,
  'run.left-out': (tombstones: number) => `Left out: ${plural(tombstones, 'tombstone')}.`,
  'run.dead': (ids: Ids) => `Down from the start, as in the pasted output: ${storeList(ids)}.`,
  'run.removed': (ids: Ids) =>
    `Voters are left on ${storeList(ids)}, which PD has removed. They count toward their Regions’ quorum but never respond.`,
  'run.offline': (ids: Ids) => `PD continues to move replicas off ${storeList(ids)}.`,
  'run.recovers': (ids: Ids) =>
    `${regionList(ids)} will recover in the simulation: the pasted output does not say why a leader is missing, a replica lags or a change hangs.`,
  'run.reduced': (all: number, kept: number, alone: number, each: number) =>
    `${plural(all, 'Region')} become ${formatInteger(kept)}. Up to ${each} neighbors are combined, and stores keep their shares of leaders, replicas and load. PD does not merge them, and balances them only for a plan.${alone === 0 ? '' : ` Kept separate because they are at risk or hot: ${plural(alone, 'Region')}.`}`,
  'run.keys-replaced': 'Keys are replaced by numbers. Their order and the table boundaries are preserved.',
  'run.even-load': 'The pasted output has no flow statistics, so load is spread evenly over the Regions.',
  'run.assumed': (isPdKnown: boolean) =>
    `PD’s members ${isPdKnown ? 'start in their real zones and states' : 'are spread over the zones'}. Elections and heartbeats run ten times faster than in production. Store limits and snapshots run at their real rates, unless a plan says otherwise.`,
};
