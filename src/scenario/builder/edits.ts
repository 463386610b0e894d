import { fail, ok, type Result } from '../../base/result.ts';
import type { ZoneId } from '../../model/ids.ts';
import type { ReadPolicy } from '../../model/reads.ts';
import type { SimTime } from '../../model/time.ts';
import { sortCommands } from '../document/commands.ts';
import type { ScenarioCommand, ScenarioDoc } from '../document/document.ts';
import { LIMITS } from '../document/limits.ts';
import { parseEditedScenario } from '../document/parse.ts';
import { omitDefaults } from '../document/omit-defaults.ts';
import { addCityFailure, setCityDistance, moveZoneToCity } from './cities.ts';
import { cityPlacementOf, setCityReplicas, setLeaderCity, syncCityRules } from './city-rules.ts';
import { moveZones, setDistance } from './distances.ts';
import {
  addChangefeed,
  removeChangefeed,
  setRedo,
  setSyncpoints,
  setTableReplicated,
  setChangefeedTarget,
  type ChangefeedTargetKind,
} from './changefeeds.ts';
import {
  type WorkloadPreset,
  setWorkloadPreset,
  setReadPercent,
  setRegionCount,
  setSpanCount,
  setThreads,
} from './load.ts';
import { addReader, moveReader, removeReader, setReadPolicy } from './readers.ts';
import { type EditResult, type EditRefusal, withClusterChanges } from './refusal.ts';
import { replaceCommands } from '../document/renaming.ts';
import {
  addCity,
  addServer,
  addZone,
  removeServer,
  removeZone,
  type ServerKind,
  setLeaderZone,
  setReplicas,
} from './servers.ts';

/** An edit of a scenario, made by one control of the scenario editor. Distances are round trips. */
export type ScenarioEdit =
  | { readonly do: 'addCity' | 'addChangefeed' }
  | { readonly do: 'addZone'; readonly city?: string }
  | { readonly do: 'removeZone' | 'clients' | 'addReader'; readonly zone: ZoneId }
  | { readonly do: 'leaders'; readonly zone: ZoneId | null }
  | { readonly do: 'addServer'; readonly kind: ServerKind; readonly zone: ZoneId }
  | { readonly do: 'removeServer'; readonly kind: ServerKind; readonly index: number }
  | { readonly do: 'regions' | 'replicas' | 'threads' | 'reads'; readonly value: number }
  | { readonly do: 'toCity'; readonly zone: ZoneId; readonly city: string | null }
  | { readonly do: 'moveCity'; readonly city: string; readonly us: number }
  | { readonly do: 'cityReplicas'; readonly city: string; readonly value: number }
  | { readonly do: 'leaderCity'; readonly city: string }
  | { readonly do: 'loseCity'; readonly city: string; readonly at: SimTime }
  | { readonly do: 'moveZone'; readonly zone: ZoneId; readonly us: number }
  | { readonly do: 'distance'; readonly between: readonly ZoneId[]; readonly us: number }
  | { readonly do: 'targetDistance' | 'length'; readonly us: number }
  | { readonly do: 'load'; readonly load: WorkloadPreset }
  | { readonly do: 'removeReader'; readonly reader: string }
  | { readonly do: 'moveReader'; readonly reader: string; readonly zone: ZoneId }
  | { readonly do: 'readPolicy'; readonly reader: string; readonly change: Partial<ReadPolicy> }
  | { readonly do: 'removeChangefeed'; readonly changefeed: string }
  | { readonly do: 'target'; readonly changefeed: string; readonly target: ChangefeedTargetKind }
  | { readonly do: 'spans'; readonly changefeed: string; readonly value: number }
  | { readonly do: 'redo' | 'syncpoints'; readonly changefeed: string; readonly isOn: boolean }
  | { readonly do: 'table'; readonly changefeed: string; readonly table: string; readonly isOn: boolean }
  | { readonly do: 'addCommand'; readonly command: ScenarioCommand }
  | { readonly do: 'moveCommand'; readonly index: number; readonly at: SimTime }
  | { readonly do: 'removeCommand'; readonly index: number };

/**
 * Why an edit was refused: the scenario editor's own reason, or the validator's error for a part of the scenario that the editor has no
 * control for.
 */
export type EditError = { readonly refusal: EditRefusal } | { readonly line: string };

/** Returns why the scenario editor would refuse an edit, or null. It is fast enough to call for every control that is drawn. */
export function editRefusalOf(scenario: ScenarioDoc, edit: ScenarioEdit): EditRefusal | null {
  const next = edited(scenario, edit);
  return typeof next === 'string' ? next : null;
}

/** Applies an edit to a scenario. The result is validated like a loaded file, so it can be saved or linked and will open again. */
export function applyEdit(scenario: ScenarioDoc, edit: ScenarioEdit): Result<ScenarioDoc, EditError> {
  const next = edited(scenario, edit);
  if (typeof next === 'string') return fail({ refusal: next });
  const parsedScenario = parseEditedScenario(omitDefaults(next));
  return parsedScenario.ok ? ok(parsedScenario.value) : fail({ line: parsedScenario.error });
}

function edited(scenario: ScenarioDoc, edit: ScenarioEdit): EditResult {
  const next = editedAlone(scenario, edit);
  return typeof next === 'string' ? next : syncCityRules(scenario, next);
}

function editedAlone(scenario: ScenarioDoc, edit: ScenarioEdit): EditResult {
  const { commands, config } = scenario;
  switch (edit.do) {
    case 'addZone':
      return addZone(scenario, edit.city);
    case 'removeZone':
      return removeZone(scenario, edit.zone);
    case 'clients':
      return withClusterChanges(scenario, { clientAz: edit.zone });
    case 'leaders':
      return edit.zone === null &&
        scenario.cluster.placement !== undefined &&
        cityPlacementOf(scenario) !== null
        ? setLeaderCity(scenario, null)
        : setLeaderZone(scenario, edit.zone);
    case 'addServer':
      return addServer(scenario, edit.kind, edit.zone);
    case 'removeServer':
      return removeServer(scenario, edit.kind, edit.index);
    case 'regions':
      return setRegionCount(scenario, edit.value);
    case 'replicas':
      return setReplicas(scenario, edit.value);
    case 'addCity':
      return addCity(scenario);
    case 'toCity':
      return moveZoneToCity(scenario, edit.zone, edit.city);
    case 'moveCity':
      return setCityDistance(scenario, edit.city, edit.us);
    case 'cityReplicas':
      return setCityReplicas(scenario, edit.city, edit.value);
    case 'leaderCity':
      return setLeaderCity(scenario, edit.city);
    case 'loseCity':
      return addCityFailure(scenario, edit.city, edit.at);
    case 'moveZone':
      return moveZones(scenario, [edit.zone], edit.us);
    case 'distance':
      return setDistance(scenario, edit.between, edit.us);
    case 'targetDistance':
      return {
        ...scenario,
        config: { ...config, net: { ...config.net, crossClusterUs: Math.floor(edit.us / 2) } },
      };
    case 'load':
      return setWorkloadPreset(scenario, edit.load);
    case 'threads':
      return setThreads(scenario, edit.value);
    case 'reads':
      return setReadPercent(scenario, edit.value);
    case 'addReader':
      return addReader(scenario, edit.zone);
    case 'removeReader':
      return removeReader(scenario, edit.reader);
    case 'moveReader':
      return moveReader(scenario, edit.reader, edit.zone);
    case 'readPolicy':
      return setReadPolicy(scenario, edit.reader, edit.change);
    case 'addChangefeed':
      return addChangefeed(scenario);
    case 'removeChangefeed':
      return removeChangefeed(scenario, edit.changefeed);
    case 'target':
      return setChangefeedTarget(scenario, edit.changefeed, edit.target);
    case 'spans':
      return setSpanCount(scenario, edit.changefeed, edit.value);
    case 'table':
      return setTableReplicated(scenario, edit.changefeed, edit.table, edit.isOn);
    case 'redo':
      return setRedo(scenario, edit.changefeed, edit.isOn);
    case 'syncpoints':
      return setSyncpoints(scenario, edit.changefeed, edit.isOn);
    case 'length':
      return edit.us > LIMITS.untilUs ? 'limit' : { ...scenario, untilUs: edit.us };
    case 'addCommand':
      return commands.length >= LIMITS.commands
        ? 'limit'
        : { ...scenario, commands: sortCommands([...commands, edit.command]) };
    case 'moveCommand':
      return {
        ...scenario,
        commands: sortCommands(
          commands.map((each, i) => (i === edit.index ? { ...each, at: edit.at } : each)),
        ),
      };
    case 'removeCommand':
      return replaceCommands(
        scenario,
        commands.map((each, i) => (i === edit.index ? null : each)),
      );
  }
}
