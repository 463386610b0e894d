import type { SystemConfig } from '../../model/config.ts';
import type { ClusterSpec, ScenarioDoc } from '../document/document.ts';
import { DEFAULT_CLUSTER, DEFAULT_CONFIG, DEFAULT_RUN, FAST_TIMERS_CONFIG } from '../document/defaults.ts';
import { defaultHandshakeTimers } from '../document/dependent-defaults.ts';
import type { StoryId } from './catalogue.ts';
import { DOCUMENT_VERSION, V1_CONFIG, V1_WORKLOADS } from '../document/upgrades.ts';
import { DEFAULT_BANK } from '../workloads/bank.ts';
import { DEFAULT_JOURNAL } from '../workloads/journal.ts';

/** A scenario whose id is known to the compiler: by default, the id of a built-in scenario. */
export type Story<Id extends string = StoryId> = ScenarioDoc & { readonly id: Id };

/** The fields that a story must or may give; the rest get their defaults. */
export type StoryDefinition<Id extends string = StoryId> = Partial<
  Omit<ScenarioDoc, 'v' | 'id' | 'cluster'>
> &
  Pick<ScenarioDoc, 'title' | 'shows'> & { readonly id: Id; readonly cluster: Partial<ClusterSpec> };

/**
 * The settings of stories, on fast timers. A story switches on only what it shows, so that nothing else moves. These are the defaults of
 * version 1 of documents. Hunts and benchmarks start from them too, so that a seed keeps its run.
 */
export const STORY_CONFIG = withV1Settings(FAST_TIMERS_CONFIG);

/** The settings of stories, on production timers. */
export const STORY_PRODUCTION_CONFIG = withV1Settings(DEFAULT_CONFIG);

function withV1Settings(config: SystemConfig): SystemConfig {
  const groups = Object.entries(V1_CONFIG).map(([name, v1Settings]) => [
    name,
    { ...config[name as keyof typeof V1_CONFIG], ...v1Settings },
  ]);
  return { ...config, ...Object.fromEntries(groups) };
}

/** The workloads of stories that show Percolator's two phases, which TiDB's defaults would shorten. */
export const OPTIMISTIC_BANK = { ...DEFAULT_BANK, ...V1_WORKLOADS.bank };
export const OPTIMISTIC_JOURNAL = { ...DEFAULT_JOURNAL, ...V1_WORKLOADS.journal };

/** The three default zones, and a distant one for the downstream cluster. */
export const FOUR_ZONES: ClusterSpec['azs'] = [...DEFAULT_CLUSTER.azs, { id: 'dr', name: 'Recovery site' }];

/**
 * Restores the production keepalive, for a story that needs connections to outlast a pause or a cut. Fast timers would break them after 1.3
 * s and 0.3 s.
 */
export function withProductionKeepalive(config: ScenarioDoc['config']): ScenarioDoc['config'] {
  const net = { ...config.net, keepaliveTimeoutUs: DEFAULT_CONFIG.net.keepaliveTimeoutUs };
  return { ...config, net: { ...net, ...defaultHandshakeTimers(net) } };
}

/** Defines a story of the library. An id without a row in the catalogue does not compile. */
export function defineStory(definition: StoryDefinition): Story {
  return scenarioFromDefinition(definition);
}

/** Builds a complete scenario from the parts that differ from the defaults. Benchmarks and the scenario editor give it ids of their own. */
export function scenarioFromDefinition<Id extends string>(definition: StoryDefinition<Id>): Story<Id> {
  const { id, cluster, ...rest } = definition;
  return {
    v: DOCUMENT_VERSION,
    id,
    ...DEFAULT_RUN,
    config: STORY_PRODUCTION_CONFIG,
    rules: { off: [] },
    workload: [],
    commands: [],
    churn: [],
    beats: [],
    ...rest,
    cluster: { ...DEFAULT_CLUSTER, ...cluster },
  };
}
