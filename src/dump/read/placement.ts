import { CONSTRAINT_OPS } from '../../model/placement/labels.ts';
import type { LabelConstraint } from '../../model/placement/labels.ts';
import { RULE_ROLES } from '../../model/placement/rules.ts';
import type { PlacementRule, RuleGroup } from '../../model/placement/rules.ts';
import { readKey } from '../keys.ts';
import type { PastedJsonContext } from './json-output.ts';
import { cellFormatsOf, parseTableCellsInPlace } from './cells.ts';
import { asJsonFields, asJsonArray, asNonNegativeNumber, asJsonText } from './json.ts';
import type { JsonFields, Json } from './json.ts';
import { reportBadEntry } from './parsed-text.ts';
import type { ParsedText } from './parsed-text.ts';

/** What one pasted text says about placement rules, store limits and the replication mode. */
export interface ParsedPlacement {
  /** The placement rules, with keys in hexadecimal and label names in lower case, as in Regions and stores. */
  readonly rules: PlacementRule[];
  readonly groups: RuleGroup[];
  /** The rows of `SHOW PLACEMENT`. They name tables but no keys, so no rules can be derived from them. */
  readonly policies: { readonly target: string; readonly state: string }[];
  readonly limits: Map<number, Partial<StoreLimit>>;
  /** The replication mode, and the settings and the state of DR auto-sync. */
  readonly mode: Map<string, string>;
}

/** A store's limits on adding and removing replicas, in replicas per minute. */
export interface StoreLimit {
  readonly addPeer: number;
  readonly removePeer: number;
}

/**
 * The highest replica count accepted in a rule, far more than any real rule has. It is limited because fitting tries subsets of the
 * replicas.
 */
const COUNT_MAX = 16;
/** Matches commands and URLs that return only some of the placement rules. */
const SOME_RULES = /--(?:group|id|region)\b|rule-bundle get|rules\/(?:group|region|key)|rule\/\w/;

const LIMIT_FORMS = cellFormatsOf({ number: 'add-peer remove-peer rate' });

const isRule = (fields: JsonFields): boolean =>
  'group_id' in fields && ('role' in fields || 'count' in fields);
const isBundle = (fields: JsonFields): boolean => 'group_id' in fields && 'rules' in fields;
/**
 * True if a JSON object is a placement rule group. PD omits an `index` of 0 and a false `override`, so a bare `{"id": "pd"}` is recognised
 * only by the command line that printed it.
 */
const isGroup = (fields: JsonFields, command: string): boolean =>
  typeof fields['id'] === 'string' &&
  Object.keys(fields).every((name) => ['id', 'index', 'override'].includes(name)) &&
  ('index' in fields || 'override' in fields || /rule.group/.test(command));

/** Reads rules, rule bundles, rule groups, store limits and the replication mode. False when the value is none of them. */
export function readPlacement(value: Json | undefined, source: PastedJsonContext): boolean {
  const { parsed, command, isWhole } = source;
  const items = (Array.isArray(value) ? value : [value]).map(asJsonFields);
  const isList = Array.isArray(value) && isWhole(value);
  if (items.some((each) => isRule(each) || isBundle(each))) {
    parsed.kinds.add('rules');
    const wasItemRead = items.map((each, i) =>
      isBundle(each) ? readBundle(each, parsed) : isWhole(each) && readRule(each, `rules.${i}`, parsed),
    );
    if (isList && wasItemRead.every(Boolean) && !SOME_RULES.test(command)) parsed.whole.add('rules');
    return true;
  }
  if (items.some((each) => isGroup(each, command))) {
    parsed.kinds.add('rule-groups');
    if (isList) parsed.whole.add('rule-groups');
    for (const { id, index, override } of items.filter((each) => isWhole(each)))
      parsed.placement.groups.push(groupOf(id, index, override));
    return true;
  }
  const fields = asJsonFields(value);
  // `config show all` includes the replication mode and the store limits among the other settings.
  readMode(asJsonFields(fields['replication-mode']), parsed);
  readLimits(asJsonFields(fields['schedule'])['store-limit'] ?? fields['store-limit'], source);
  return readMode(fields, parsed) || readLimits(value, source);
}

function groupOf(id: Json | undefined, index: Json | undefined, override: Json | undefined): RuleGroup {
  return { id: asJsonText(id), index: Number(asJsonText(index)) || 0, override: override === true };
}

function readBundle(bundle: JsonFields, parsed: ParsedText): boolean {
  const { group_id: id, group_index: index, group_override: override, rules } = bundle;
  parsed.placement.groups.push(groupOf(id, index, override));
  return asJsonArray(rules)
    .map((rule, i) =>
      readRule({ group_id: id, ...asJsonFields(rule) }, `${asJsonText(id)}.rules.${i}`, parsed),
    )
    .every(Boolean);
}

function readRule(fields: JsonFields, path: string, parsed: ParsedText): boolean {
  const refuse = (name: string, expected: string): false =>
    reportBadEntry(parsed, `${path}.${name}`, expected, fields[name]) ?? false;
  const role = RULE_ROLES.find((each) => each === asJsonText(fields['role']).toLowerCase());
  if (role === undefined) return refuse('role', RULE_ROLES.join(', '));
  const count = asNonNegativeNumber(fields['count']) ?? 0;
  if (!Number.isInteger(count) || count < 1 || count > COUNT_MAX) return refuse('count', `1 to ${COUNT_MAX}`);
  if (!/^(?:-?\d+)?$/.test(asJsonText(fields['index']))) return refuse('index', 'a number');
  const [startKey, endKey] = [
    readKey(asJsonText(fields['start_key'])),
    readKey(asJsonText(fields['end_key'])),
  ];
  if (startKey === null) return refuse('start_key', 'hexadecimal digits');
  if (endKey === null) return refuse('end_key', 'hexadecimal digits');
  const constraints: LabelConstraint[] = [];
  for (const { key, op: opName, values } of asJsonArray(fields['label_constraints']).map(asJsonFields)) {
    const op = CONSTRAINT_OPS.find((each) => each === opName);
    if (op === undefined) return refuse('label_constraints', `an op of ${CONSTRAINT_OPS.join(', ')}`);
    constraints.push({ key: asJsonText(key).toLowerCase(), op, values: asJsonArray(values).map(asJsonText) });
  }
  parsed.placement.rules.push({
    ...groupOf(fields['id'], fields['index'], fields['override']),
    group: asJsonText(fields['group_id']),
    startKey,
    endKey,
    role,
    count,
    constraints,
    locationLabels: asJsonArray(fields['location_labels']).map((label) => asJsonText(label).toLowerCase()),
    isolationLevel: asJsonText(fields['isolation_level']).toLowerCase(),
  });
  return true;
}

/** Reads the replication mode from `config show replication-mode`, or from the status in PD's API. */
function readMode(fields: JsonFields, parsed: ParsedText): boolean {
  const name = asJsonText(fields['replication-mode'] ?? fields['mode']).replaceAll('_', '-');
  if (name !== 'majority' && name !== 'dr-auto-sync') return false;
  const { mode } = parsed.placement;
  parsed.kinds.add('replication-mode');
  mode.set('mode', name);
  for (const [key, value] of Object.entries(asJsonFields(fields['dr-auto-sync'])))
    mode.set(key.replaceAll('_', '-'), asJsonText(value));
  return true;
}

/** Reads store limits, keyed by store id. Up to v4.0.1 there is one rate for both adding and removing. */
function readLimits(value: Json | undefined, { parsed, isWhole }: PastedJsonContext): boolean {
  let hasLimits = false;
  for (const [store, limit] of Object.entries(asJsonFields(value))) {
    const fields = asJsonFields(limit);
    if (!/^\d+$/.test(store) || !isWhole(limit)) continue;
    parseTableCellsInPlace([fields], LIMIT_FORMS, () => ['store', Number(store)], parsed);
    const addPeer = asNonNegativeNumber(fields['add-peer'] ?? fields['rate']);
    const removePeer = asNonNegativeNumber(fields['remove-peer'] ?? fields['rate']);
    if ((addPeer ?? removePeer) === null) continue;
    hasLimits = true;
    parsed.kinds.add('store-limit');
    parsed.placement.limits.set(Number(store), {
      ...(addPeer === null ? {} : { addPeer }),
      ...(removePeer === null ? {} : { removePeer }),
    });
  }
  return hasLimits;
}

const POLICY_ROW =
  /^\|?\s*((?:POLICY|DATABASE|TABLE|RANGE) [^\s|,]+(?: PARTITION [^\s|,]+)?)[\s|,]+"?[A-Z_]+=/;
const POLICY_FIELD = /^Target: ((?:POLICY|DATABASE|TABLE|RANGE) .+)/;
const POLICY_STATEMENT = /\b(?:CREATE|ALTER) PLACEMENT POLICY (?:IF NOT EXISTS )?`?([\w-]+)/i;

/** Parses a row of `SHOW PLACEMENT` in any output format, or a CREATE or ALTER PLACEMENT POLICY statement. Returns false for other lines. */
export function readPlacementPolicyLine(line: string, parsed: ParsedText): boolean {
  const { policies } = parsed.placement;
  const state = /\b(SCHEDULED|INPROGRESS|PENDING)[\s|"]*$/.exec(line)?.[1] ?? '';
  const last = policies.at(-1);
  if (line.startsWith('Scheduling_State:') && last !== undefined) {
    policies[policies.length - 1] = { ...last, state };
    return true;
  }
  const policyStatement = POLICY_STATEMENT.exec(line)?.[1];
  const target =
    policyStatement === undefined
      ? (POLICY_ROW.exec(line) ?? POLICY_FIELD.exec(line))?.[1]
      : `POLICY ${policyStatement}`;
  if (target === undefined) return false;
  parsed.kinds.add('policies');
  policies.push({ target, state });
  return true;
}
