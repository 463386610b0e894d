import { unplaced } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { unique } from '../lists.ts';
import type { Kind } from '../read/reading.ts';
import type { Sentence } from '../words/index.ts';
import { withAddresses } from './addresses.ts';
import { barrier } from './barrier.ts';
import { broken } from './broken.ts';
import { underReplicationMode } from './dr-auto-sync.ts';
import { fact, holding, STATES } from './fact.ts';
import type { Fact } from './fact.ts';
import { gc } from './gc.ts';
import { hot } from './hot.ts';
import { instances } from './instances.ts';
import { lag } from './lag.ts';
import { layout } from './layout.ts';
import { leaders } from './leaders.ts';
import { assumptions, listed, someStores } from './listed.ts';
import { members } from './loss-members.ts';
import { loss } from './loss.ts';
import { merges } from './merges.ts';
import { offline } from './offline.ts';
import { operators } from './operators.ts';
import { placement } from './placement.ts';
import { restart } from './restart.ts';
import { slow } from './slow.ts';
import { traffic, USD_PER_GB } from './traffic.ts';
import { proven } from './unproven.ts';
import { warnings } from './warnings.ts';

/** Options for computing the facts of a topic. With `isTroubleOnly`, a topic may skip costly facts that can be neither broken nor a risk. */
interface Asking {
  readonly usdPerGb: number;
  readonly isTroubleOnly: boolean;
}

/** The functions that compute each topic's facts, the most important topic first. Each topic has its own file. */
const TOPICS = {
  layout,
  broken: (imported: ImportedCluster) => [
    ...broken(imported),
    ...members(imported),
    ...instances(imported),
    someStores(imported),
  ],
  offline,
  loss: (imported: ImportedCluster, { isTroubleOnly }: Asking) =>
    underReplicationMode(loss(imported, isTroubleOnly), imported),
  placement,
  listed,
  lag,
  gc,
  barrier,
  slow,
  restart,
  leaders,
  hot,
  operators,
  merges: (imported: ImportedCluster, { isTroubleOnly }: Asking) => merges(imported, isTroubleOnly),
  traffic: (imported: ImportedCluster, { usdPerGb, isTroubleOnly }: Asking) =>
    isTroubleOnly ? [] : traffic(imported, usdPerGb),
  warnings,
};

const ALL_TOPICS = Object.keys(TOPICS) as (keyof typeof TOPICS)[];

/** The topics that can be answered from made-up Regions. */
const OF_LAYOUT: readonly string[] = ['layout', 'loss', 'placement'];

/** The most facts shown for one topic. A day's log can give thousands of one kind. */
const FACTS_MAX = 24;

export interface Section {
  readonly topic: keyof typeof TOPICS | 'missing' | 'plan';
  readonly facts: readonly Fact[];
}

export interface Findings {
  /** Sentences that summarize the cluster that the texts describe. */
  readonly summary: readonly Sentence[];
  /** Sentences on the parts of the texts that could not be parsed. */
  readonly problems: readonly Sentence[];
  readonly sections: readonly Section[];
}

/** Returns all facts that follow from the texts without a simulation. Topics in which something is broken come first. */
export function findingsOf(imported: ImportedCluster, usdPerGb = USD_PER_GB, topics = ALL_TOPICS): Findings {
  return answers(imported, topics, { usdPerGb, isTroubleOnly: false });
}

/** Returns only the facts that are broken or a risk, and the unknown ones about health and losses. */
export function troubleOf(imported: ImportedCluster): Findings {
  const all = answers(imported, ALL_TOPICS, { usdPerGb: 0, isTroubleOnly: true });
  const sections = all.sections.flatMap(({ topic, facts }) => {
    const kept = facts.filter(
      ({ state }) =>
        state === 'broken' ||
        state === 'risk' ||
        (state === 'unknown' && (topic === 'broken' || topic === 'loss')),
    );
    return kept.length === 0 ? [] : [{ topic, facts: kept }];
  });
  return { ...all, sections };
}

function answers(imported: ImportedCluster, topics: typeof ALL_TOPICS, asking: Asking): Findings {
  const { version, nowMs, stores, zones, zoneLabel, regions, whole } = imported;
  const isBroken = ({ facts }: Section): number => Number(facts[0]?.state === 'broken');
  const sections = topics
    .filter((topic) => !imported.isInvented || OF_LAYOUT.includes(topic))
    .map((topic): Section => ({
      topic,
      facts: mostUrgent(proven(holding(TOPICS[topic](imported, asking)), topic, imported)).map((each) =>
        withAddresses(each, imported),
      ),
    }))
    .filter(({ facts }) => facts.length > 0)
    .sort((a, b) => isBroken(b) - isBroken(a));
  const facts = [...assumptions(imported), ...missing(imported, sections.length > 0)].map((says) =>
    fact('unknown', says),
  );
  return {
    summary: holding<Sentence>([
      stores.size > 0 && ['read.stores', stores.size, whole.has('store')],
      zoneLabel !== null && ['read.zones', zones.size - Number(zones.has('')), zoneLabel],
      imported.members.length > 0 && ['read.members', imported.members.length],
      regions.length > 0 &&
        (imported.isInvented
          ? ['read.invented', regions.length]
          : ['read.regions', regions.length, whole.has('region')]),
      version !== '' && ['read.version', version],
      nowMs !== null && ['read.time', nowMs],
    ]),
    problems: imported.readings.flatMap(({ problems }) => problems),
    sections: facts.length === 0 ? sections : [...sections, { topic: 'missing', facts }],
  };
}

function mostUrgent(facts: Fact[]): Fact[] {
  const rest = facts.sort((a, b) => STATES.indexOf(a.state) - STATES.indexOf(b.state)).splice(FACTS_MAX);
  if (rest[0] === undefined) return facts;
  const regions = unique(rest.flatMap((each) => each.regions));
  const stores = unique(rest.flatMap((each) => each.stores));
  return [...facts, fact(rest[0].state, ['more', rest.length], [], { regions, stores })];
}

const OF_CLUSTER: readonly Kind[] = ['store', 'region', 'servers'];

function missing(imported: ImportedCluster, isAnswered: boolean): Sentence[] {
  const { kinds, whole, settings } = imported;
  if (imported.isInvented) return holding([unplaced(imported)]);
  // Ask for a missing list only if it would improve the answers about a text that was pasted.
  const lacks = (kind: Kind, wantedBy: readonly Kind[]): boolean =>
    !whole.has(kind) && wantedBy.some((each) => kinds.has(each));
  return holding<Sentence>([
    !isAnswered && kinds.has('log') && imported.logs.length === 0 && ['log.quiet'],
    !isAnswered && kinds.size > 0 && ['missing.answer'],
    lacks('store', OF_CLUSTER) && ['missing.store'],
    lacks('region', [...OF_CLUSTER, 'config']) && ['missing.region'],
    lacks('config', OF_CLUSTER) && [
      'missing.config',
      imported.hasRules ? 0 : settings.maxReplicas,
      settings.mergeMib,
    ],
    lacks('scheduler', ['store', 'scheduler']) && ['missing.scheduler'],
    whole.has('store') && unplaced(imported),
    imported.changefeeds.length > 0 && imported.nowMs === null && ['missing.time'],
    whole.has('region') && [
      'missing.rules',
      imported.hasRules || !settings.usesRules,
      imported.members.length > 0,
    ],
  ]);
}
