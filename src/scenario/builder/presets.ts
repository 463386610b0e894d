import { assert } from '../../base/assert.ts';
import type { PdSchedulerName, SystemConfig } from '../../model/config.ts';
import { US_PER_S } from '../../model/time.ts';
import { FAST_TIMERS_CONFIG } from '../document/defaults.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { PRESET_IDS, presetLayout } from '../layouts/presets.ts';
import { libraryDoc } from '../library/index.ts';
import { scenarioFromDefinition } from '../library/story.ts';
import { applyEdit, type ScenarioEdit } from './edits.ts';
import { withFieldChanges } from './refusal.ts';

export const PRESETS = ['empty', ...PRESET_IDS] as const;
export type Preset = (typeof PRESETS)[number];

const OWN_ID = 'my-scenario';

/**
 * The schedulers and checkers that a real PD runs by default, except the merge checker. The builder's Regions stand for full-sized ones but
 * are nearly empty, so it would merge them all within seconds.
 */
const NEW_CLUSTER_SCHEDULERS: readonly PdSchedulerName[] = [
  'balance-leader',
  'balance-region',
  'hot-region',
  'evict-slow-store',
  'rule-checker',
  'joint-state-checker',
];

function withPdDefaults(config: SystemConfig): SystemConfig {
  return { ...config, pd: { ...config.pd, schedulers: NEW_CLUSTER_SCHEDULERS } };
}

const EMPTY_SCENARIO: ScenarioDoc = scenarioFromDefinition({
  id: OWN_ID,
  title: '',
  shows: '',
  cluster: { azs: [{ id: 'az-1', name: 'AZ 1' }], stores: [{ az: 'az-1' }], replicas: 1, etcd: null },
  config: withPdDefaults(FAST_TIMERS_CONFIG),
  untilUs: 60 * US_PER_S,
  rate: 0.5,
});

const THREE_ZONES: readonly ScenarioEdit[] = [
  { do: 'addZone' },
  { do: 'addZone' },
  { do: 'addServer', kind: 'pd', zone: 'az-2' },
  { do: 'addServer', kind: 'pd', zone: 'az-3' },
  { do: 'replicas', value: 3 },
  { do: 'regions', value: 6 },
  { do: 'load', load: 'mixed' },
  { do: 'addChangefeed' },
  { do: 'addServer', kind: 'capture', zone: 'az-2' },
];

/** The workload for a layout preset. It has few threads, since a run on production timers is long and every edit repeats it. */
const LAYOUT_LOAD: readonly ScenarioEdit[] = [
  { do: 'load', load: 'bank' },
  { do: 'threads', value: 4 },
  { do: 'regions', value: 6 },
];

/** Returns the starting point of a new scenario: three zones and a changefeed, on fast timers. */
export function newScenario(title: string): ScenarioDoc {
  return after({ ...EMPTY_SCENARIO, title }, THREE_ZONES);
}

/** Returns the scenario of a preset: the empty cluster, or a deployment layout with a workload. */
export function presetScenario(preset: Preset, title: string): ScenarioDoc {
  if (preset === 'empty') return { ...EMPTY_SCENARIO, title };
  const layout = presetLayout(preset);
  return after(
    { ...layout, config: withPdDefaults(layout.config), id: OWN_ID, title, untilUs: 120 * US_PER_S, rate: 2 },
    LAYOUT_LOAD,
  );
}

function after(start: ScenarioDoc, edits: readonly ScenarioEdit[]): ScenarioDoc {
  return edits.reduce((scenario, edit) => {
    const next = applyEdit(scenario, edit);
    assert(next.ok, `the edit ${edit.do} of a preset`);
    return next.value;
  }, start);
}

/**
 * Returns an editable copy of a built-in scenario: the same run under another name, without the built-in captions, which an edit would make
 * untrue. The copy does not stop when its workload ends, since an edit may remove the workload. Any other scenario keeps its name.
 */
export function editableCopy(scenario: ScenarioDoc, title: string): ScenarioDoc {
  const original = libraryDoc(scenario.id);
  // A scenario that rehearses a planned cluster change no longer matches the plan once edited, so the plan and its captions are dropped.
  if (original === null)
    return scenario.rehearsal === undefined
      ? scenario
      : withFieldChanges(scenario, { rehearsal: undefined, beats: [] });
  const beats = scenario.beats.filter(
    ({ caption }) => !original.beats.some((beat) => beat.caption === caption),
  );
  return {
    ...scenario,
    id: OWN_ID,
    basedOn: scenario.id,
    title: scenario.title === original.title ? title : scenario.title,
    shows: scenario.shows === original.shows ? '' : scenario.shows,
    beats,
    stopWhenDrained: false,
  };
}
