import { formatUtc } from '../time.ts';
import { formatInteger, formatMib } from './format.ts';
import type { Ids } from './format.ts';
import { plural, regionList, storeList } from './grammar.ts';

/** English sentences on what was read, what is missing, and how a simulation differs from the real cluster. */
export const importSentences = {
  'topic.broken': 'Health now',
  'topic.offline': 'Stores that are leaving',
  'topic.loss': 'If something dies',
  'topic.lag': 'Who holds checkpoints back',
  'topic.gc': 'Who holds garbage collection back',
  'topic.barrier': 'Who holds barriers back',
  'topic.slow': 'Slow stores',
  'topic.restart': 'Lag after a restart',
  'topic.leaders': 'Leaders',
  'topic.hot': 'Hot spots',
  'topic.operators': 'What PD is doing',
  'topic.merges': 'Empty Regions and merges',
  'topic.traffic': 'Traffic between zones',
  'topic.missing': 'What these texts cannot say',
  'story.title': 'Imported from PD',
  'story.shows': (storeCount: number, regionCount: number) =>
    `${storeCount} stores and ${regionCount} Regions as PD reported them.`,
  'story.start': 'Your cluster: replicas and leaders start where PD reported them.',
  'story.reduced': (each: number) =>
    `Your cluster, reduced: one Region here stands for up to ${each} real ones.`,
  'story.survives': 'Every Region keeps its majority. Those that have lost their leader elect another.',
  'story.stops': (stopped: number, all: number, first: number) =>
    `The outage leaves ${stopped} of ${all} Regions without a majority. The first is Region ${first}.`,
  more: (count: number) => `And ${formatInteger(count)} more of this kind.`,
  'read.version': (version: string) => `v${version}`,
  'read.time': (ms: number) => `as of ${formatUtc(ms)}`,
  'read.stores': (count: number, whole: boolean) =>
    `${plural(count, 'store')}${whole ? '' : ' (maybe not all)'}`,
  'read.zones': (count: number, label: string) => `${plural(count, 'zone')} by the label \`${label}\``,
  'read.regions': (count: number, whole: boolean) =>
    `${plural(count, 'Region')}${whole ? '' : ' (a part of the cluster)'}`,
  'read.nothing': (name: string) =>
    `${name}: nothing recognised; expected output of pd-ctl, tiup, cdc cli or SQL, a topology, log lines, or an await-tree. Begin with \`pd-ctl store\`.`,
  'read.unreached': (name: string) =>
    `${name}: the command did not reach its server, so it printed no data; try another PD address.`,
  'read.failed': (name: string) => `${name}: the command printed an error instead of data.`,
  'read.cut': (name: string, line: number) =>
    `${name}: cut or damaged in line ${line}; only complete entries are read.`,
  'read.uneven': (name: string, line: number, cells: number, columns: number) =>
    `${name}: cut or damaged in line ${line}, which has ${plural(cells, 'cell')} where the header has ${columns}; only complete rows are read.`,
  'read.no-rows': (name: string, line: number) => `${name}: line ${line}: a header without rows.`,
  'read.empty': (name: string) => `${name}: an empty list; what it means depends on the command above it.`,
  'read.some-regions': (name: string, read: number, count: number) =>
    `${name}: ${formatInteger(read)} of ${plural(count, 'Region')} read.`,
  'read.some-stores': (name: string, read: number, count: number) =>
    `${name}: ${formatInteger(read)} of ${plural(count, 'store')} read.`,
  'read.expected': (name: string, path: string, expected: string, got: string) =>
    `${name}: ${path}: expected ${expected}, got ${got}`,
  'read.too-large': (name: string, mib: number) => `${name}: too large; at most ${formatMib(mib)} are read.`,
  'read.unreadable': (name: string) => `${name}: cannot be read; expected a file of text.`,
  'missing.answer':
    'These texts answer no question yet. Paste whole answers, or log lines such as `slow region`, `slow table` and `operator timeout`.',
  'missing.store': 'Which stores live, and in which zones: paste all of `pd-ctl store`.',
  'missing.region': 'What holds for the whole cluster, Region by Region: paste all of `pd-ctl region`.',
  'missing.config': (replicas: number, mib: number) =>
    `PD’s settings: paste \`config show\`. Until then Raftide assumes ${replicas === 0 ? '' : `${plural(replicas, 'replica')} and `}merges up to ${formatMib(mib)}.`,
  'missing.scheduler': 'Which schedulers run: paste all of `scheduler show`.',
  'missing.zones': (labels: string) =>
    `Where the stores stand: ${labels === '' ? 'they carry no labels' : `choose the label that names a zone (${labels})`}.`,
  'missing.label': (ids: Ids, label: string) =>
    `The zone of ${storeList(ids)}: the label \`${label}\` is missing there. No zone’s outage counts such a store.`,
  'missing.time':
    'How far a changefeed lags: its answer carries no time. Add a log line or `pd-ctl store` of the same moment.',
  'missing.rules': (hasRules: boolean, hasMembers: boolean) =>
    `${hasRules ? '' : 'Placement rules (paste `config placement-rules show`), '}\`merge_option=deny\`, and where ${hasMembers ? '' : 'PD’s members (paste `tiup cluster display`) and '}clients run.`,
  'run.needs-stores': 'A simulation needs every store: give the output of `pd-ctl store`, without a number.',
  'run.needs-regions':
    'A simulation needs the whole key space: give the output of `pd-ctl region`, without a number or a subcommand such as `topwrite`.',
  'run.needs-keys': (region: number) =>
    `Region ${region} has no start_key: this looks like \`region check\`; give the output of \`pd-ctl region\`.`,
  'run.other-cluster': 'No voter lies on a listed store: expected stores and Regions of one cluster.',
  'run.too-many-stores': (count: number, max: number) => `At most ${max} stores are simulated, got ${count}.`,
  'run.id-too-high': (kind: 'store' | 'Region', id: number, limit: number) =>
    `The ID of ${kind} ${id} is too high to simulate; expected IDs below ${limit}.`,
  'run.invalid': (why: string) => `This cluster cannot be simulated: ${why}`,
  'run.renamed': (pairs: string) => `Zones get new names: ${pairs}.`,
  'run.one-zone': (count: number, max: number) =>
    `The map draws at most ${max} zones, not ${count}: all stores stand in one.`,
  'run.left-out': (tombstones: number) => `Left out: ${plural(tombstones, 'tombstone')}.`,
  'run.dead': (ids: Ids) => `Dead from the start, as in the dump: ${storeList(ids)}.`,
  'run.removed': (ids: Ids) =>
    `Voters are left on ${storeList(ids)}, which PD has removed. They count in their majorities and never answer.`,
  'run.offline': (ids: Ids) => `PD goes on emptying ${storeList(ids)}.`,
  'run.recovers': (ids: Ids) =>
    `${regionList(ids)} will recover in the simulation: a dump does not say why a leader is missing, a replica lags or a change hangs.`,
  'run.reduced': (all: number, kept: number, alone: number, each: number) =>
    `${plural(all, 'Region')} become ${formatInteger(kept)}. Up to ${each} neighbours are joined, and stores keep their shares of leaders, replicas and load. PD does not merge them, and balances them only for a plan.${alone === 0 ? '' : ` Kept apart as endangered or busy: ${plural(alone, 'Region')}.`}`,
  'run.keys-replaced': 'Keys are replaced by numbers. Their order and the borders of tables stay.',
  'run.even-load': 'The dump reports no flow: load falls evenly on the Regions.',
  'run.assumed': (isPdKnown: boolean) =>
    `PD’s members ${isPdKnown ? 'start in their real zones and states' : 'are spread over the zones'}. Elections and heartbeats run ten times faster than in production. Store limits and snapshots run at their real rates, unless a plan says otherwise.`,
};
