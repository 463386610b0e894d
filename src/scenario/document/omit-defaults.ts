import { isDeepEqual } from '../../base/deep-equal.ts';
import {
  DEFAULT_CHANGEFEED,
  DEFAULT_CHURN,
  DEFAULT_CLUSTER,
  DEFAULT_RUN,
  FAST_TIMERS_CONFIG,
} from './defaults.ts';
import type { ScenarioDoc } from './document.ts';
import { defaultConfigFor, defaultPeerDown } from './dependent-defaults.ts';
import { workloadDefaults } from '../workloads/index.ts';
import { DEFAULT_STREAMING, DEFAULT_VIEW } from '../../model/streaming/spec.ts';
import type { TimersName } from '../../model/timers.ts';

export type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };
export type JsonObject = { readonly [name: string]: Json };

/**
 * Returns the document as it is saved, with only what differs from the defaults. `parseScenario` is the inverse. With `fast`, the document
 * names those timers, and lists the settings that differ from them.
 */
export function omitDefaults(scenario: ScenarioDoc, timers: TimersName = 'production'): JsonObject {
  const { v, id, cluster, config, rules, workload, commands, churn, beats, ...run } = scenario;
  const defaultConfig =
    timers === 'fast'
      ? { ...FAST_TIMERS_CONFIG, store: { ...FAST_TIMERS_CONFIG.store, ...defaultPeerDown(config.pd) } }
      : defaultConfigFor(config);
  return {
    v,
    id,
    ...without(cloneAsJson({ ...run }), cloneAsJson(DEFAULT_RUN)),
    ...unlessEmpty('cluster', {
      ...without(cloneAsJson({ ...cluster, changefeeds: [] }), cloneAsJson(DEFAULT_CLUSTER)),
      ...listUnlessEmpty(
        'changefeeds',
        cluster.changefeeds.map((entry) => without(cloneAsJson(entry), cloneAsJson(DEFAULT_CHANGEFEED))),
      ),
      ...listUnlessEmpty(
        'streaming',
        (cluster.streaming ?? []).map((entry) => ({
          ...without(cloneAsJson(entry), DEFAULT_STREAMING),
          views: entry.views.map((view) => without(cloneAsJson(view), DEFAULT_VIEW)),
        })),
      ),
    }),
    ...(timers === 'fast' && { timers }),
    ...unlessEmpty('config', without(cloneAsJson(config), cloneAsJson(defaultConfig))),
    ...unlessEmpty('rules', {
      ...listUnlessEmpty('off', rules.off),
      ...listUnlessEmpty('on', rules.on ?? []),
    }),
    ...listUnlessEmpty(
      'workload',
      workload.map((entry) => without(cloneAsJson(entry), cloneAsJson(workloadDefaults(entry)))),
    ),
    ...listUnlessEmpty(
      'commands',
      commands.map((entry) => cloneAsJson(entry)),
    ),
    ...listUnlessEmpty(
      'churn',
      churn.map((entry) => without(cloneAsJson(entry), cloneAsJson(DEFAULT_CHURN))),
    ),
    ...listUnlessEmpty(
      'beats',
      beats.map((entry) => ({
        ...cloneAsJson(entry),
        on: 'kind' in entry.on ? without(cloneAsJson(entry.on), { nth: 1 }) : cloneAsJson(entry.on),
      })),
    ),
  };
}

/** True if two scenarios are equal once their defaults are left out, and so give the same run. */
export function sameScenario(a: ScenarioDoc, b: ScenarioDoc): boolean {
  return isDeepEqual(omitDefaults(a), omitDefaults(b));
}

/** Returns a deep copy of plain data, typed as JSON. */
export function cloneAsJson(value: object): JsonObject {
  return JSON.parse(JSON.stringify(value)) as JsonObject;
}

/** `value` without the fields that equal `defaults`; objects are compared field by field, lists as a whole. */
function without(value: JsonObject, defaults: JsonObject): JsonObject {
  const keptEntries: [string, Json][] = [];
  for (const [name, field] of Object.entries(value)) {
    const defaultValue = defaults[name];
    if (defaultValue === undefined) {
      keptEntries.push([name, field]);
    } else if (isObject(field) && isObject(defaultValue)) {
      const differingFields = without(field, defaultValue);
      if (Object.keys(differingFields).length > 0) keptEntries.push([name, differingFields]);
    } else if (!isDeepEqual(field, defaultValue)) {
      keptEntries.push([name, field]);
    }
  }
  return Object.fromEntries(keptEntries);
}

function isList(value: Json): value is readonly Json[] {
  return Array.isArray(value);
}

function isObject(value: Json): value is JsonObject {
  return typeof value === 'object' && value !== null && !isList(value);
}

function unlessEmpty(name: string, value: JsonObject): JsonObject {
  return Object.keys(value).length === 0 ? {} : { [name]: value };
}

function listUnlessEmpty(name: string, value: readonly Json[]): JsonObject {
  return value.length === 0 ? {} : { [name]: value };
}
