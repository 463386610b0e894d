import { type DraftAction, formatAction } from '../../scenario/actions/index.ts';
import type { Action } from '../../model/command.ts';
import { tokenize } from '../../scenario/actions/tokens.ts';
import { formEn } from '../strings/en/form.ts';
import { withUniqueFaultId } from './form/field-texts.ts';
import {
  actionKindStrings,
  actionOrFaultKind,
  EMPTY_ACTION_DRAFTS,
  type FormField,
  type FormFieldValue,
  formFieldsForAction,
} from './form/fields.ts';
import { parseFieldValue } from './form/values.ts';

/** Reads an action from plain words, such as "split region 2 at g". The actions' declarations supply the verbs and the order of values. */

/** The verbs that neither an action's id nor the title of its form supplies. */
const OTHER_VERBS: Readonly<Record<string, readonly string[]>> = {
  splitRegion: ['split'],
  mergeRegion: ['merge'],
  transferLeader: ['move leader', 'transfer'],
  addPeer: ['add replica'],
  removePeer: ['remove replica'],
  movePeer: ['move replica'],
  setLoad: ['load'],
  put: ['write'],
  terminate: ['stop'],
  pause: ['freeze'],
  killAz: ['power off'],
  restartAz: ['power on'],
};
const NOUNS = new Set(['region', 'store', 'capture', 'pd', 'client', 'az']);
const FILLERS = new Set(['the', 'of', 'at', 'by', 'on', 'in', 'for', 'and', 'from', 'to', 'into', '×']);
/** The parameters that a value after a preposition is for, if the action has one of them. */
const PARAMS_BY_PREPOSITION: Readonly<Record<string, readonly string[]>> = {
  from: ['from'],
  to: ['to', 'store'],
  into: ['target'],
};

const normalized = (word = '') => word.toLowerCase().replace(/^zone$/, 'az');

function verbsOf(draft: DraftAction): string[][] {
  const kind = actionOrFaultKind(draft);
  const title = actionKindStrings(draft, formEn)[0].replaceAll(/ (an?|the)\b/g, '');
  return [kind, kind.replaceAll(/-|(?=[A-Z])/g, ' '), title, ...(OTHER_VERBS[kind] ?? [])].map((verb) =>
    verb.split(' ').map(normalized),
  );
}

/**
 * Returns the action text that a phrase means; null unless it has a verb, and values that all fit that action. The text may still lack a
 * parameter. A new fault gets an id that none of `commands` has.
 */
export function actionTextOfPhrase(phrase: string, commands: readonly Action[]): string | null {
  const tokens = tokenize(phrase.replaceAll(/(?<=\d) (?=(?:us|ms|s|%)(?: |$))/g, ''));
  if (!tokens.ok || tokens.value.some(({ name }) => name !== '')) return null;
  const words = tokens.value.map(({ value }) => value);
  const readings = EMPTY_ACTION_DRAFTS.flatMap((draft) => verbsOf(draft).map((verb) => ({ draft, verb })))
    .filter(
      ({ verb }) => verb.length < words.length && verb.every((word, i) => word === normalized(words[i])),
    )
    .sort((a, b) => b.verb.length - a.verb.length);
  // Only the longest verb counts, so that "delete store x y" is never read as the deletion of a key.
  for (const { draft, verb } of readings.filter((each) => each.verb.length === readings[0]?.verb.length)) {
    // In "kill zone 2", the verb's last word also says what the number is.
    const rest = words.slice(verb.length - Number(NOUNS.has(verb.at(-1) ?? '')));
    const fields = formFieldsForAction(draft);
    const values = valuesOf(rest, fields);
    // Words that skip the action's subject, such as "split brain", are a search for something else.
    if (values === null || !((fields[0]?.name ?? '') in values)) continue;
    const filled = draft.do === 'fault' ? { ...draft, with: values } : { ...draft, ...values };
    return formatAction(withUniqueFaultId(filled, commands));
  }
  return null;
}

/** Gives each value among `words` to the first free field that can take it; null if a value fits none. */
function valuesOf(words: readonly string[], fields: readonly FormField[]) {
  const values: Record<string, FormFieldValue> = {};
  const takesAnyWord = fields[0]?.type === 'typedKey';
  let preposition = '';
  for (let i = 0; i < words.length; i++) {
    const word = normalized(words[i]);
    const hasNext = i + 1 < words.length;
    if (!takesAnyWord && hasNext && FILLERS.has(word)) {
      preposition = word;
      continue;
    }
    const noun = !takesAnyWord && hasNext && NOUNS.has(word) ? word : null;
    const text = words[noun === null ? i : ++i] ?? '';
    const named = PARAMS_BY_PREPOSITION[preposition] ?? [];
    const preferred = fields.filter(({ name }) => named.includes(name));
    const [fitting] = (preferred.length > 0 ? preferred : fields).flatMap((field) => {
      const value = field.name in values ? null : valueFor(field, noun, text);
      return value === null ? [] : [{ name: field.name, value }];
    });
    if (fitting === undefined) return null;
    values[fitting.name] = fitting.value;
    preposition = '';
  }
  return values;
}

/** Returns a word as the value of a field; null if it does not fit. `noun` is the word before it, as in "store 2". */
function valueFor(field: FormField, noun: string | null, text: string): FormFieldValue | null {
  const { type } = field;
  if (type === 'process' || type === 'endpoint' || type === 'az') {
    const id = (noun === null ? text : `${noun}-${text}`).toLowerCase();
    if (noun === 'region' || !/^[a-z]+-\w/.test(id)) return null;
    if (!id.startsWith('az-')) return type === 'az' ? null : id;
    return { process: null, endpoint: `az:${id}`, az: id }[type];
  }
  if (noun !== null && noun !== type) return null;
  if (type === 'choice' && !field.choices.includes(text)) return null;
  const value = parseFieldValue(field, text);
  return value.ok ? value.value : null;
}
