import { safeParse } from 'valibot';
import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import type { Action, TimedCommand } from '../../model/command.ts';
import { errorWithoutSecrets, SECRET_ERROR } from '../../model/secrets.ts';
import { whySinkUriRefused } from '../../model/sink-advice.ts';
import { parseDuration, US_PER_S } from '../../model/time.ts';
import { isCommandLine, readCommandLine } from './command-lines.ts';
import { ACTION_SCHEMAS } from './shapes.ts';
import type { ActionParam } from './index.ts';
import { ACTIONS, actionSpec } from './index.ts';
import { LIMITS } from '../document/limits.ts';
import { didYouMean } from '../nearest-spelling.ts';
import { formatIssue } from '../document/schema-parts.ts';
import { dropSecrets } from '../document/secrets.ts';
import type { Token } from './tokens.ts';
import { normalizeActionText, tokenize } from './tokens.ts';

/** Parses actions. Only their shape is validated here; the engine decides whether an action is possible. */

/** Reads an action given as JSON (`{do: 'splitRegion', region: 3}`). */
export function parseActionObject(json: unknown): Result<Action> {
  if (typeof json !== 'object' || json === null || !('do' in json) || typeof json.do !== 'string') {
    return fail('action: expected an object with a "do" field');
  }
  const kind = json.do;
  const actionSchema = ACTION_SCHEMAS.get(kind);
  if (actionSchema === undefined) return fail(unknownAction(kind));
  const parsed = safeParse(actionSchema, json, { abortEarly: true });
  if (!parsed.success) return fail(`${kind}: ${formatIssue(parsed.issues[0], 'action')}`);
  const [secret] = dropSecrets(parsed.output).dropped;
  if (secret !== undefined) return fail(`${kind}: ${secret}: ${SECRET_ERROR}`);
  const sinkError = 'sink' in parsed.output ? whySinkUriRefused(parsed.output.sink) : null;
  return sinkError === null ? ok(parsed.output) : fail(`${kind}: sink: ${sinkError}`);
}

/** Reads `splitRegion region=3 key=g`; values with blanks are quoted: `put key=a value="two words"`. */
export function parseAction(source: string): Result<Action> {
  return leniently(source, readAction);
}

function readAction(source: string): Result<Action> {
  if (isCommandLine(source)) {
    const fields = readCommandLine(source);
    return fields.ok ? parseActionObject(fields.value) : fields;
  }
  const tokens = tokenize(source);
  return tokens.ok ? fromTokens(tokens.value) : tokens;
}

/** Parses a command such as `at=5s splitRegion region=3`. `at` may appear anywhere, and a bare number is seconds. */
export function parseTimedCommand(source: string): Result<TimedCommand> {
  return leniently(source, readTimed);
}

/**
 * Parses action text as it is, and only on failure again after normalizing its quotes and spaces. That way valid text keeps its meaning: a
 * value may begin with an apostrophe.
 */
function leniently<T>(source: string, read: (source: string) => Result<T>): Result<T> {
  const exactResult = read(source);
  if (exactResult.ok) return exactResult;
  const normalizedResult = read(normalizeActionText(source));
  return normalizedResult.ok ? normalizedResult : fail(errorWithoutSecrets(source, exactResult.error));
}

function readTimed(source: string): Result<TimedCommand> {
  const tokens = tokenize(source);
  if (!tokens.ok) return tokens;
  const timeTokens = tokens.value.filter((token) => token.name === 'at');
  const moment = timeTokens[0];
  if (moment === undefined || timeTokens.length > 1) {
    return fail(`expected exactly one time such as at=5s in ${JSON.stringify(source)}`);
  }
  const at = parseDuration(moment.value);
  if (at === null || at > LIMITS.untilUs) {
    return fail(
      `at: expected a time such as 5s or 300ms, at most ${LIMITS.untilUs / US_PER_S}s, got ${JSON.stringify(moment.value)}`,
    );
  }
  const line = source.replace(/(?:^|\s)at=\S+/, '');
  const action = isCommandLine(line)
    ? readAction(line)
    : fromTokens(tokens.value.filter((token) => token.name !== 'at'));
  return action.ok ? ok({ at, action: action.value }) : action;
}

/** Maps the names that other tools and people use for actions to Raftide's, for "did you mean" hints. */
const ACTION_BY_ALIAS: Readonly<Record<string, string>> = {
  'scalein|scale-in|offline|offlinestore|removestore': 'deleteStore',
  'scaleout|scale-out|joinstore': 'addStore',
  'placement-rules|keepleaders|leaderaz': 'placeLeaders',
  'evict|evictleaders|evict-leader-scheduler': 'evictLeader',
  'setconfig|config|configset|config-set': 'pdConfig',
  'tikvconfig|modify-tikv-config|setstoreconfig': 'storeConfig',
  'unsaferecover|unsaferecovery|unsafe|recover': 'removeFailedStores',
  'reload|restartall|rollingupgrade': 'rollingRestart',
};

function unknownAction(word: string): string {
  const ids = ACTIONS.map((spec) => spec.id);
  const [, meant] =
    Object.entries(ACTION_BY_ALIAS).find(([names]) => names.split('|').includes(word.toLowerCase())) ?? [];
  if (meant !== undefined) return `no action ${JSON.stringify(word)} (did you mean ${meant}?)`;
  return `no action ${JSON.stringify(word)}${didYouMean(word, ids) || `; there are ${ids.join(', ')}`}`;
}

function fromTokens(tokens: readonly Token[]): Result<Action> {
  const [head, ...rest] = tokens;
  if (head === undefined || head.name !== '') return fail('expected an action such as splitRegion region=3');
  const spec = actionSpec(head.value);
  if (spec === null) return fail(unknownAction(head.value));
  const usageHint = `, as in: ${spec.example}`;
  const fields = new Map<string, string | number>();
  const extraParams = new Map<string, string | number>();
  for (const token of rest) {
    if (token.name === '')
      return fail(`${spec.id}: expected name=value, got ${JSON.stringify(token.value)}${usageHint}`);
    const declaredParam = spec.params.find((entry) => entry.name === token.name);
    if (fields.has(token.name) || extraParams.has(token.name))
      return fail(`${spec.id}: ${token.name} is given twice`);
    if (declaredParam !== undefined)
      fields.set(token.name, isNumeric(declaredParam) ? numberOr(token) : token.value);
    else if (spec.id === 'fault') extraParams.set(token.name, numberOr(token));
    else return fail(`${spec.id}: no parameter ${JSON.stringify(token.name)}${usageHint}`);
  }
  for (const entry of spec.params) {
    if (!entry.optional && !fields.has(entry.name))
      return fail(`${spec.id}: ${entry.name} is missing${usageHint}`);
  }
  const rawAction: Record<string, unknown> = { do: spec.id, ...Object.fromEntries(fields) };
  if (spec.id === 'fault') rawAction['with'] = Object.fromEntries(extraParams);
  return parseActionObject(rawAction);
}

function isNumeric(entry: ActionParam): boolean {
  return NUMERIC_PARAM_TYPES.has(entry.type);
}

const NUMERIC_PARAM_TYPES: ReadonlySet<ActionParam['type']> = new Set([
  'region',
  'store',
  'number',
  'duration',
]);

/** Returns a token's value as a number if it is an unquoted integer, otherwise as text. */
function numberOr(token: Token): string | number {
  if (token.quoted || !/^(0|-?[1-9]\d{0,14})$/.test(token.value)) return token.value;
  return Number(token.value);
}
