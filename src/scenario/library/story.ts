import type { ClusterSpec, ScenarioDoc } from '../document/document.ts';
import { DEFAULT_CLUSTER, DEFAULT_CONFIG, DEFAULT_RUN } from '../document/defaults.ts';
import { defaultHandshakeTimers } from '../document/dependent-defaults.ts';
import type { StoryId } from './catalogue.ts';

/** A scenario whose id is known to the compiler: by default, the id of a built-in scenario. */
export type Story<Id extends string = StoryId> = ScenarioDoc & { readonly id: Id };

/** The fields that a story must or may give; the rest get their defaults. */
export type StoryDefinition<Id extends string = StoryId> = Partial<
  Omit<ScenarioDoc, 'v' | 'id' | 'cluster'>
> &
  Pick<ScenarioDoc, 'title' | 'shows'> & { readonly id: Id; readonly cluster: Partial<ClusterSpec> };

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
export function defineStory(parts: StoryDefinition): Story {
  return scenarioFromDefinition(parts);
}

/** Builds a complete scenario from the parts that differ from the defaults. Benchmarks and the scenario editor give it ids of their own. */
export function scenarioFromDefinition<Id extends string>(parts: StoryDefinition<Id>): Story<Id> {
  const { id, cluster, ...rest } = parts;
  return {
    v: 1,
    id,
    ...DEFAULT_RUN,
    config: DEFAULT_CONFIG,
    rules: { off: [] },
    workload: [],
    commands: [],
    churn: [],
    beats: [],
    ...rest,
    cluster: { ...DEFAULT_CLUSTER, ...cluster },
  };
}
