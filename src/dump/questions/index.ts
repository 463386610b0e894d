import { missingZonesNote } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { unique } from '../lists.ts';
import type { PastedContentKind } from '../read/parsed-text.ts';
import type { Sentence } from '../words/index.ts';
import { addStoreAddressesToFact } from './addresses.ts';
import { stuckBarrierFacts } from './barrier.ts';
import { healthFacts } from './health.ts';
import { adjustForDrAutoSync } from './dr-auto-sync.ts';
import { makeFact, withoutFalse, FINDING_SEVERITIES } from './fact.ts';
import type { ClusterFact } from './fact.ts';
import { gcFacts } from './gc.ts';
import { hotSpotFacts } from './hot.ts';
import { tiupInstanceFacts } from './instances.ts';
import { lagFacts } from './lag.ts';
import { topologyFileFacts } from './topology-file.ts';
import { leaderFacts } from './leaders.ts';
import { describeImportAssumptions, partialRegionListFacts, partialStoreListFact } from './partial-lists.ts';
import { pdMemberFacts } from './loss-members.ts';
import { storeAndZoneLossFacts } from './loss.ts';
import { regionMergeFacts } from './merges.ts';
import { offlineStoreFacts } from './offline.ts';
import { pdOperatorFacts } from './operators.ts';
import { placementFacts } from './placement.ts';
import { restartScanFacts } from './restart.ts';
import { slowStoreFacts } from './slow.ts';
import { trafficFacts, USD_PER_GB } from './traffic.ts';
import { downgradeUnprovenFacts } from './unproven.ts';
import { pdLeaseFacts } from './pd-lease.ts';
import { logWarningFacts } from './warnings.ts';

/**
 * Options for computing the findings of a topic. With `isAboutProblems`, a topic may skip costly findings that can be neither broken nor a
 * risk.
 */
interface Asking {
  readonly usdPerGb: number;
  readonly isAboutProblems: boolean;
}

/** The functions that compute the findings about an imported cluster, by topic, the most important first. */
const TOPICS = {
  layout: topologyFileFacts,
  broken: (imported: ImportedCluster) => [
    ...healthFacts(imported),
    ...pdMemberFacts(imported),
    ...tiupInstanceFacts(imported),
    partialStoreListFact(imported),
  ],
  offline: offlineStoreFacts,
  loss: (imported: ImportedCluster, { isAboutProblems }: Asking) =>
    adjustForDrAutoSync(storeAndZoneLossFacts(imported, isAboutProblems), imported),
  placement: placementFacts,
  listed: partialRegionListFacts,
  lag: lagFacts,
  gc: gcFacts,
  barrier: stuckBarrierFacts,
  slow: (imported: ImportedCluster) => [...slowStoreFacts(imported), ...pdLeaseFacts(imported)],
  restart: restartScanFacts,
  leaders: leaderFacts,
  hot: hotSpotFacts,
  operators: pdOperatorFacts,
  merges: (imported: ImportedCluster, { isAboutProblems }: Asking) =>
    regionMergeFacts(imported, isAboutProblems),
  traffic: (imported: ImportedCluster, { usdPerGb, isAboutProblems }: Asking) =>
    isAboutProblems ? [] : trafficFacts(imported, usdPerGb),
  warnings: logWarningFacts,
};

const ALL_TOPICS = Object.keys(TOPICS) as (keyof typeof TOPICS)[];

/** The topics of findings that still apply when the Regions are made up from a topology file. */
const OF_LAYOUT: readonly string[] = ['layout', 'loss', 'placement'];

/** The most findings shown for one topic. A day's log can give thousands of one kind. */
const FACTS_MAX = 24;

interface FindingsSection {
  readonly topic: keyof typeof TOPICS | 'missing' | 'plan';
  readonly facts: readonly ClusterFact[];
}

export interface ClusterFindings {
  /** Sentences that summarize the cluster that the texts describe. */
  readonly summary: readonly Sentence[];
  /** Sentences on the parts of the texts that could not be parsed. */
  readonly problems: readonly Sentence[];
  readonly sections: readonly FindingsSection[];
}

/**
 * Returns the findings that follow from the texts without a simulation; beyond `FACTS_MAX` in a topic, the rest are only counted. Topics in
 * which something is broken come first.
 */
export function diagnoseCluster(
  imported: ImportedCluster,
  usdPerGb = USD_PER_GB,
  topics = ALL_TOPICS,
): ClusterFindings {
  return answers(imported, topics, { usdPerGb, isAboutProblems: false });
}

/** Returns only the findings that are broken or a risk, and the undecided ones about health and about store or zone failures. */
export function diagnoseProblemsOnly(imported: ImportedCluster): ClusterFindings {
  const allFindings = answers(imported, ALL_TOPICS, { usdPerGb: 0, isAboutProblems: true });
  const sections = allFindings.sections.flatMap(({ topic, facts }) => {
    const keptFacts = facts.filter(
      ({ state }) =>
        state === 'broken' ||
        state === 'risk' ||
        (state === 'unknown' && (topic === 'broken' || topic === 'loss')),
    );
    return keptFacts.length === 0 ? [] : [{ topic, facts: keptFacts }];
  });
  return { ...allFindings, sections };
}

function answers(imported: ImportedCluster, topics: typeof ALL_TOPICS, asking: Asking): ClusterFindings {
  const { version, nowMs, stores, zones, zoneLabel, regions, whole } = imported;
  const isBroken = ({ facts }: FindingsSection): number => Number(facts[0]?.state === 'broken');
  const sections = topics
    .filter((topic) => !imported.isInvented || OF_LAYOUT.includes(topic))
    .map((topic): FindingsSection => ({
      topic,
      facts: mostUrgent(
        downgradeUnprovenFacts(withoutFalse(TOPICS[topic](imported, asking)), topic, imported),
      ).map((each) => addStoreAddressesToFact(each, imported)),
    }))
    .filter(({ facts }) => facts.length > 0)
    .sort((a, b) => isBroken(b) - isBroken(a));
  const facts = [...describeImportAssumptions(imported), ...missing(imported, sections.length > 0)].map(
    (says) => makeFact('unknown', says),
  );
  return {
    summary: withoutFalse<Sentence>([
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

function mostUrgent(facts: ClusterFact[]): ClusterFact[] {
  const overflowFacts = facts
    .sort((a, b) => FINDING_SEVERITIES.indexOf(a.state) - FINDING_SEVERITIES.indexOf(b.state))
    .splice(FACTS_MAX);
  if (overflowFacts[0] === undefined) return facts;
  const regions = unique(overflowFacts.flatMap((each) => each.regions));
  const stores = unique(overflowFacts.flatMap((each) => each.stores));
  return [
    ...facts,
    makeFact(overflowFacts[0].state, ['more', overflowFacts.length], [], { regions, stores }),
  ];
}

const OF_CLUSTER: readonly PastedContentKind[] = ['store', 'region', 'servers'];

function missing(imported: ImportedCluster, isAnswered: boolean): Sentence[] {
  const { kinds, whole, settings } = imported;
  if (imported.isInvented) return withoutFalse([missingZonesNote(imported)]);
  // Ask the user for a missing list, such as the stores, only if it would improve the analysis of something that was pasted.
  const isMissing = (kind: PastedContentKind, wantedBy: readonly PastedContentKind[]): boolean =>
    !whole.has(kind) && wantedBy.some((each) => kinds.has(each));
  return withoutFalse<Sentence>([
    !isAnswered && kinds.has('log') && imported.logs.length === 0 && ['log.quiet'],
    !isAnswered && kinds.size > 0 && ['missing.answer'],
    isMissing('store', OF_CLUSTER) && ['missing.store'],
    isMissing('region', [...OF_CLUSTER, 'config']) && ['missing.region'],
    isMissing('config', OF_CLUSTER) && [
      'missing.config',
      imported.hasRules ? 0 : settings.maxReplicas,
      settings.mergeMib,
    ],
    isMissing('scheduler', ['store', 'scheduler']) && ['missing.scheduler'],
    whole.has('store') && missingZonesNote(imported),
    imported.changefeeds.length > 0 && imported.nowMs === null && ['missing.time'],
    whole.has('region') && [
      'missing.rules',
      imported.hasRules || !settings.usesRules,
      imported.members.length > 0,
    ],
  ]);
}
