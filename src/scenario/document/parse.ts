import * as v from 'valibot';
import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { formatArgument } from '../../model/arguments.ts';
import { SECRET_IN_URI_ERROR } from '../../model/secrets.ts';
import { parseJson } from './json.ts';
import { sortCommands } from './commands.ts';
import type { ScenarioDoc } from './document.ts';
import { withDependentDefaults } from './dependent-defaults.ts';
import { placeDefaultsInZones } from './default-zones.ts';
import { formatIssue } from './schema-parts.ts';
import { SCENARIO_SCHEMA } from './schema.ts';
import { dropSecrets } from './secrets.ts';
import { upgrade } from './upgrades.ts';
import { validate } from './validate.ts';

/** The result of parsing a document. `droppedSecrets` names the fields from which a password, key or token was removed, if any. */
export type ParsedScenario = Result<ScenarioDoc> & { readonly droppedSecrets?: readonly string[] };

/**
 * Parses a sparse document of any version: upgrades it, fills in the defaults, and validates its shape and then its consistency. An error
 * is one line with the path in the document and what was expected there.
 */
export function parseScenario(json: unknown): ParsedScenario {
  if (typeof json !== 'object' || json === null || Array.isArray(json)) {
    return fail(`scenario: expected an object such as {"v": 1, "id": "my-run"}, got ${formatArgument(json)}`);
  }
  const { value, dropped } = dropSecrets(Object.fromEntries(Object.entries(json)));
  const upgraded = upgrade(value);
  if (!upgraded.ok) return upgraded;
  const parsed = v.safeParse(SCENARIO_SCHEMA, upgraded.value, { abortEarly: true });
  if (!parsed.success) {
    const [issue] = parsed.issues;
    const parent = (issue.path ?? []).slice(0, -1).map(({ key }) => String(key));
    return fail(formatIssue(issue, 'scenario', fieldNamesAt(SCENARIO_SCHEMA, parent)));
  }
  const { $schema: _, ...fields } = parsed.output;
  const cluster = placeDefaultsInZones(parsed.output.cluster, upgraded.value['cluster']);
  const config = withDependentDefaults(parsed.output.config, upgraded.value['config']);
  const scenario: ScenarioDoc = {
    ...fields,
    cluster,
    config,
    commands: sortCommands(parsed.output.commands),
  };
  const problem = validate(scenario);
  if (problem !== null) return fail(problem);
  return dropped.length === 0 ? ok(scenario) : { ...ok(scenario), droppedSecrets: dropped };
}

/**
 * Like {@link parseScenario}, for a document that has just been edited. A secret is refused instead of dropped, since its author can remove
 * it.
 */
export function parseEditedScenario(json: unknown): Result<ScenarioDoc> {
  const parsed = parseScenario(json);
  return parsed.droppedSecrets === undefined
    ? parsed
    : fail(`${parsed.droppedSecrets.join(', ')}: ${SECRET_IN_URI_ERROR}`);
}

/** Like {@link parseScenario}, for JSON text. `source` names the text in error messages. */
export function parseScenarioText(source: string, json: string): ParsedScenario {
  const value = parseJson(json);
  const parsed = value.ok ? parseScenario(value.value) : value;
  return parsed.ok ? parsed : fail(`${source}: ${parsed.error}`);
}

/** Returns the names of the fields that `schema` allows in the object at `path`, for "did you mean". */
function fieldNamesAt(schema: v.GenericSchema & NestedSchemas, path: readonly string[]): string[] {
  const { entries = {}, options, wrapped, item } = schema;
  if (wrapped !== undefined) return fieldNamesAt(wrapped, path);
  if (options !== undefined) return [...new Set(options.flatMap((option) => fieldNamesAt(option, path)))];
  const [key, ...rest] = path;
  if (key === undefined) return Object.keys(entries);
  const inner = item ?? entries[key];
  return inner === undefined ? [] : fieldNamesAt(inner, rest);
}

/** The fields in which valibot's objects, unions, optionals and arrays hold other schemas. */
interface NestedSchemas {
  readonly entries?: v.ObjectEntries;
  readonly options?: readonly v.GenericSchema[];
  readonly wrapped?: v.GenericSchema;
  readonly item?: v.GenericSchema;
}
