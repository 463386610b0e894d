import type { Result } from '../../base/result.ts';
import { fail } from '../../base/result.ts';
import { withSinkParameter } from '../../model/sink-advice.ts';
import { DEFAULT_SINK } from '../../model/sink-uri.ts';
import { parseSize } from '../../model/size.ts';
import type { ScenarioDoc } from './document.ts';
import { didYouMean } from '../nearest-spelling.ts';
import { parseEditedScenario } from './parse.ts';
import { pathText } from './path-text.ts';
import { fieldsIn, type Shape, unwrap } from './schema-fields.ts';
import { SCENARIO_SCHEMA } from './schema.ts';
import type { Json } from './omit-defaults.ts';
import { cloneAsJson } from './omit-defaults.ts';

type Mutable = null | boolean | number | string | Mutable[] | MutableObject;
type MutableObject = { [name: string]: Mutable };

/**
 * Sets fields of a scenario in order: `config.raft.tickUs=300ms`, `workload.0.threads=400`. A field name applied to a list means its first
 * entry, so `workload.threads=400` sets the first workload's. A missing field is added. Only the final result is validated, like any
 * document.
 */
export function setScenarioFields(
  scenario: ScenarioDoc,
  assignments: readonly string[],
): Result<ScenarioDoc> {
  const root = cloneAsJson(scenario) as MutableObject;
  for (const assignment of assignments) {
    const problem = assign(root, assignment);
    if (problem !== null) return assignments.length === 1 ? fail(problem) : fail(`${assignment}: ${problem}`);
  }
  return parseEditedScenario(root);
}

/** Sets one field of `root`. Returns null on success, otherwise one line that says why it failed. */
function assign(root: MutableObject, assignment: string): string | null {
  const equalsIndex = assignment.indexOf('=');
  const pathSource = assignment.slice(0, Math.max(equalsIndex, 0)).trim();
  if (pathSource === '')
    return `expected path=value such as workload.threads=400, got ${JSON.stringify(assignment)}`;
  if (pathSource === 'timers')
    return 'timers: cannot be set in a loaded scenario, whose settings are filled in; use --timers, or write it in the document';
  return assignAt(root, stepsOf(pathSource), assignment.slice(equalsIndex + 1));
}

function assignAt(root: MutableObject, steps: readonly string[], text: string): string | null {
  const path: (string | number)[] = [];
  let parent: Mutable = root;
  let shape: Shape | undefined = SCENARIO_SCHEMA;
  for (const [i, step] of steps.entries()) {
    const last = i === steps.length - 1;
    if (Array.isArray(parent) && !/^\d+$/.test(step)) {
      const first: Mutable | undefined = parent[0];
      if (first === undefined) return `${pathText(path)}: this scenario has none, so ${step} cannot be set`;
      parent = first;
      shape = unwrap(shape)?.item;
      path.push(0);
    }
    if (Array.isArray(parent)) {
      const index = Number(step);
      const item: Mutable | undefined = parent[index];
      if (item === undefined)
        return `${pathText(path)}: expected an index below ${parent.length}, got ${step}`;
      if (last) parent[index] = readValue(text, item, step);
      else parent = item;
      shape = unwrap(shape)?.item;
      path.push(index);
      continue;
    }
    if (typeof parent !== 'object' || parent === null) {
      return `${pathText(path)}: is ${JSON.stringify(parent)}, it has no field ${JSON.stringify(step)}`;
    }
    const fields = fieldsIn(shape, parent);
    shape = fields.get(step) ?? entryShape(shape, step);
    if (shape === undefined && !Object.hasOwn(parent, step))
      return unknownPath(root, [...fields.keys()], path, step);
    if (step === 'sink' && !last)
      return assignInSink(parent, pathText([...path, step]), steps.slice(i + 1).join('.'), text);
    const current: Mutable = parent[step] ?? emptyOf(shape);
    parent[step] = last ? readValue(text, current, step) : current;
    parent = current;
    path.push(step);
  }
  return null;
}

/** The parameters of a sink's URI are set like fields: `cluster.changefeeds.0.sink.worker-count=4`. */
function assignInSink(owner: MutableObject, where: string, name: string, text: string): string | null {
  const uri = typeof owner['sink'] === 'string' ? owner['sink'] : DEFAULT_SINK;
  const changedUri = withSinkParameter(uri, name, String(sizeIn(name, text) ?? text.trim()));
  if (!changedUri.ok) return `${where}: ${changedUri.error}`;
  owner['sink'] = changedUri.value;
  return null;
}

function sizeIn(name: string, text: string): number | null {
  return /bytes|(file|row)-size$/i.test(name) ? parseSize(text) : null;
}

export function stepsOf(path: string): string[] {
  // The id of a server limit, such as `sink.tries`, contains a dot, and must stay one path step.
  const limit = /^limits\.(.+)/.exec(path)?.[1];
  return limit === undefined ? path.replaceAll(/\[(\d+)\]/g, '.$1').split('.') : ['limits', limit];
}

/** Returns the schema of a record's entry; undefined if `shape` is not a record. A record takes any name, which the validator checks later. */
function entryShape(shape: Shape | undefined, name: string): Shape | undefined {
  return /^[a-z]\w*$/.test(name) && !(name in Object.prototype) ? unwrap(shape)?.value : undefined;
}

/** Returns the initial value for a field that the document lacks: an empty list, an empty object, or null. */
function emptyOf(shape: Shape | undefined): Mutable {
  const { item, entries, value } = unwrap(shape) ?? {};
  if (item !== undefined) return [];
  return entries === undefined && value === undefined ? null : {};
}

/**
 * Parses an assigned value, as JSON if possible and otherwise as a size or as text. A text field takes unquoted text as it is, and a list
 * also takes comma-separated items. Durations are left to the schema.
 */
function readValue(text: string, current: Mutable, name: string): Mutable {
  const trimmed = text.trim();
  if (name.endsWith('Us') && /^\d+(\.\d+)?\s*[a-zµ]+$/.test(trimmed)) return trimmed;
  if (typeof current === 'string' && !name.endsWith('Us') && !trimmed.startsWith('"')) return text;
  if (Array.isArray(current) && !trimmed.startsWith('[')) {
    return trimmed === '' ? [] : trimmed.split(',').map((item) => item.trim());
  }
  try {
    return JSON.parse(trimmed) as Mutable;
  } catch {
    return sizeIn(name, text) ?? text;
  }
}

function unknownPath(
  root: Json,
  siblings: readonly string[],
  path: readonly (string | number)[],
  step: string,
): string {
  const fieldPath = pathText([...path, step]);
  const spellingHint = didYouMean(step, siblings);
  if (spellingHint !== '') return `${fieldPath}: there is no such field${spellingHint}`;
  const pathsElsewhere = leafPaths(root, [])
    .filter((leaf) => leaf.at(-1) === step)
    .map(pathText);
  if (pathsElsewhere.length > 0)
    return `${fieldPath}: there is no such field (did you mean ${pathsElsewhere.slice(0, 3).join(' or ')}?)`;
  return `${fieldPath}: there is no such field; ${path.length === 0 ? 'a scenario' : pathText(path)} has ${siblings.join(', ')}`;
}

function leafPaths(value: Json, path: readonly (string | number)[]): (string | number)[][] {
  if (typeof value !== 'object' || value === null) return [[...path]];
  const fields: [string | number, Json][] = Array.isArray(value)
    ? [...value.entries()]
    : Object.entries(value);
  return fields.flatMap(([name, field]) => leafPaths(field, [...path, name]));
}
