import { isDeepEqual } from '../../base/deep-equal.ts';
import { ACTION_SCHEMAS } from '../actions/shapes.ts';
import type { ScenarioCommand, ScenarioDoc } from '../document/document.ts';
import { parseJson } from '../document/json.ts';
import type { RealIdUpgrade } from '../document/real-ids.ts';
import { stepsOf } from '../document/set-fields.ts';

/** The fields of a Region that hold one store ID or a list of them. */
const STORE_FIELDS = new Set(['leader', 'voters', 'learners', 'pending', 'down', 'outgoing']);

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

/**
 * Converts the store and Region IDs in a value that `--set` or `--over` assigns to the field at `path`. A run depends on such IDs only
 * through its commands and its Regions' placement.
 */
export function upgradeFieldValue(
  path: string,
  text: string,
  ids: RealIdUpgrade,
  scenario: ScenarioDoc,
): string {
  const json = parseJson(text);
  const value = json.ok ? json.value : text.trim();
  const [head, ...steps] = stepsOf(path.trim());
  let upgraded: unknown = value;
  if (head === 'commands') upgraded = inCommands(steps, value, ids, scenario.commands);
  else if (head === 'cluster') upgraded = inCluster(steps, value, ids);
  if (isDeepEqual(upgraded, value)) return text;
  return typeof upgraded === 'string' && !text.includes('"') ? upgraded : JSON.stringify(upgraded);
}

function inCluster(steps: readonly string[], value: unknown, ids: RealIdUpgrade): unknown {
  if (Array.isArray(value)) return value.map((item) => inCluster(steps, item, ids));
  if (isObject(value))
    return Object.fromEntries(
      Object.entries(value).map(([name, field]) => [name, inCluster([...steps, name], field, ids)]),
    );
  const holdsStore = steps[0] === 'regions' && steps.some((step) => STORE_FIELDS.has(step));
  return holdsStore && typeof value === 'number' ? ids.store(value) : value;
}

function inCommands(
  steps: readonly string[],
  value: unknown,
  ids: RealIdUpgrade,
  commands: readonly ScenarioCommand[],
): unknown {
  if (steps.length === 0)
    return Array.isArray(value) ? value.map((each) => upgradeCommand(each, ids)) : value;
  // A field's name without an index means the first command's field.
  const hasIndex = /^\d+$/.test(steps[0] ?? '');
  const command = commands[hasIndex ? Number(steps[0]) : 0];
  const [field, param] = steps.slice(hasIndex ? 1 : 0);
  if (field === undefined) return upgradeCommand(value, ids);
  // The list of `removeFailedStores` is text, even if it has one ID.
  const given = field === 'stores' && typeof value === 'number' ? String(value) : value;
  const upgraded = upgradeCommand(
    { ...command, [field]: param === undefined ? given : { [param]: given } },
    ids,
  );
  const result = isObject(upgraded) ? upgraded[field] : value;
  return param !== undefined && isObject(result) ? result[param] : result;
}

/** Converts the IDs in a command that has not been validated yet. A malformed one is left for the validation to refuse. */
function upgradeCommand(json: unknown, ids: RealIdUpgrade): unknown {
  if (!isObject(json) || !ACTION_SCHEMAS.has(String(json['do']))) return json;
  const isWellFormed = typeof (json['stores'] ?? '') === 'string' && isObject(json['with'] ?? {});
  const hasNull = Object.values(json).includes(null);
  // The cast is safe, because renaming reads no other field without checking its type.
  return isWellFormed && !hasNull ? ids.command(json as ScenarioCommand) : json;
}
