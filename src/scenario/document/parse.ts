import * as v from 'valibot';
import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { formatArgument } from '../../model/arguments.ts';
import { SECRET_ERROR } from '../../model/secrets.ts';
import { parseJson } from './json.ts';
import type { Authorship } from './authorship.ts';
import { sortCommands } from './commands.ts';
import type { ScenarioDoc } from './document.ts';
import { withDependentDefaults } from './dependent-defaults.ts';
import { placeDefaultsInZones } from './default-zones.ts';
import { FAST_TIMERS_CONFIG } from './defaults.ts';
import { fieldsIn, type Shape, unwrap } from './schema-fields.ts';
import { formatIssue } from './schema-parts.ts';
import { SCENARIO_SCHEMA } from './schema.ts';
import { dropSecrets } from './secrets.ts';
import { filledIn, upgrade } from './upgrades.ts';
import { validate } from './validate.ts';
import { RealIdUpgrade } from './real-ids.ts';

/** The result of parsing a document. */
export type ParsedScenario = Result<ScenarioDoc> & {
  /** The fields from which a password, key or token was removed, if any. */
  readonly droppedSecrets?: readonly string[];
  /** Which commands the user added, if the document records that. */
  readonly authorship?: Authorship;
};

/**
 * Parses a sparse document of any version: upgrades it, fills in the defaults, and validates its shape and then its consistency. An error
 * is one line with the path in the document and what was expected there.
 */
export function parseScenario(json: unknown): ParsedScenario {
  return parseWithIdUpgrade(json).parsed;
}

/** Like {@link parseScenario}, but also returns the mapping from old to real ids, so that a link's other parameters can be upgraded too. */
export function parseWithIdUpgrade(json: unknown): { parsed: ParsedScenario; ids: RealIdUpgrade | null } {
  const read = readFields(json);
  if (!read.ok) return { parsed: read, ids: null };
  const ids = RealIdUpgrade.of(read.value);
  const scenario = ids?.document(read.value) ?? read.value;
  const problem = validate(scenario);
  return { parsed: problem === null ? { ...read, value: scenario } : fail(problem), ids };
}

function readFields(json: unknown): ParsedScenario {
  if (typeof json !== 'object' || json === null || Array.isArray(json)) {
    return fail(`scenario: expected an object such as {"v": 2, "id": "my-run"}, got ${formatArgument(json)}`);
  }
  const { value, dropped } = dropSecrets(Object.fromEntries(Object.entries(json)));
  const upgradedDocument = upgrade(value);
  if (!upgradedDocument.ok) return upgradedDocument;
  const written = withNamedTimers(upgradedDocument.value);
  const parsed = v.safeParse(SCENARIO_SCHEMA, written, { abortEarly: true });
  if (!parsed.success) {
    const [issue] = parsed.issues;
    return fail(formatIssue(issue, 'scenario', fieldNamesAt(issue.path ?? [])));
  }
  const { $schema: _, timers: _timers, clicks, captioned = [], ...fields } = parsed.output;
  const cluster = placeDefaultsInZones(parsed.output.cluster, written['cluster']);
  const config = withDependentDefaults(parsed.output.config, written['config']);
  const scenario: ScenarioDoc = {
    ...fields,
    cluster,
    config,
    commands: sortCommands(parsed.output.commands),
  };
  // Parsing sorts the commands by time, so convert indexes into the written order to indexes into the sorted one.
  const sorted = (indexes: readonly number[]) => {
    const commands = new Set(indexes.map((index) => parsed.output.commands[index]));
    return scenario.commands.flatMap((command, index) => (commands.has(command) ? index : []));
  };
  return {
    ...ok(scenario),
    ...(dropped.length > 0 && { droppedSecrets: dropped }),
    ...(clicks && {
      authorship: {
        clicks: sorted(clicks),
        captioned: sorted(captioned.filter((index) => clicks.includes(index))),
      },
    }),
  };
}

/**
 * Expands `"timers": "fast"` into the settings that it stands for. The parsed scenario drops the field, so later edits cannot contradict
 * it.
 */
function withNamedTimers(document: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  if (document['timers'] !== 'fast') return document;
  // `maxPeerDownUs` is left to `withDependentDefaults`, since its default follows PD's timeouts on fast timers too.
  const { maxPeerDownUs: _, ...store } = FAST_TIMERS_CONFIG.store;
  return { ...document, config: filledIn(document['config'], { ...FAST_TIMERS_CONFIG, store }) };
}

/**
 * Like {@link parseScenario}, for a document that has just been edited. A secret is refused instead of dropped, since its author can remove
 * it.
 */
export function parseEditedScenario(json: unknown): Result<ScenarioDoc> {
  const parsed = parseScenario(json);
  return parsed.droppedSecrets === undefined
    ? parsed
    : fail(`${parsed.droppedSecrets.join(', ')}: ${SECRET_ERROR}`);
}

/** Like {@link parseScenario}, for JSON text. `source` names the text in error messages. */
export function parseScenarioText(source: string, json: string): ParsedScenario {
  const value = parseJson(json);
  const parsed = value.ok ? parseScenario(value.value) : value;
  return parsed.ok ? parsed : fail(`${source}: ${parsed.error}`);
}

/** Returns the names that the schema allows in place of the last step of an issue's path, for "did you mean". */
function fieldNamesAt(path: readonly v.IssuePathItem[]): string[] {
  let shape: Shape | undefined = SCENARIO_SCHEMA;
  let fields: ReadonlyMap<string, Shape> = new Map();
  for (const step of path) {
    fields = step.type === 'object' ? fieldsIn(shape, step.input) : new Map();
    shape = fields.get(String(step.key)) ?? unwrap(shape)?.item;
  }
  return [...fields.keys()];
}
