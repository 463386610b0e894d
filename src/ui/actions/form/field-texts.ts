import { fail, ok, type Result } from '../../../base/result.ts';
import { findFault } from '../../../faults/index.ts';
import { ACTION_DECLARATIONS } from '../../../model/actions/index.ts';
import type { Action } from '../../../model/command.ts';
import type { Frame } from '../../../model/frame.ts';
import type { DraftAction } from '../../../scenario/actions/index.ts';
import { parseAction, parseActionObject } from '../../../scenario/actions/parse-action.ts';
import { isActionFieldInvalid } from '../../../scenario/actions/shapes.ts';
import type { RefusalReason } from '../../../worker/protocol.ts';
import { tell, namesOf } from '../../strings/index.ts';
import {
  faultKindOfDraft,
  type FormField,
  formFieldsForAction,
  actionOrFaultKind,
  type FormFieldValue,
  formStrings,
} from './fields.ts';
import { dropdownOptionsForField } from './options.ts';
import { expectedInputText, parseFieldValue, formatFieldValue } from './values.ts';

/** The text in each field of a form, by field name. */
export type FieldTexts = Readonly<Record<string, string>>;

/** Validation errors by field name. An error of the whole action has the name ''. */
export type FieldErrors = Readonly<Record<string, string>>;

/**
 * Returns the initial text of each field: the draft's value, or else the default. A required field with neither takes the declared example,
 * or the first choice if its dropdown lacks the example.
 */
export function initialFieldTexts(draft: DraftAction, frame: Frame): FieldTexts {
  const draftValues = valuesOf(draft);
  const parsed = parseAction(ACTION_DECLARATIONS[draft.do].example);
  const example = faultKindOfDraft(draft)?.example ?? (parsed.ok ? valuesOf(parsed.value) : {});
  const suggestValue = (field: FormField) => {
    const options = dropdownOptionsForField(actionOrFaultKind(draft), field, frame)?.map(([value]) => value);
    const value = example[field.name] ?? '';
    return options === undefined || options.includes(value) ? value : (options[0] ?? '');
  };
  return Object.fromEntries(
    formFieldsForAction(draft).map((field) => {
      const value = draftValues[field.name] ?? field.standard ?? (field.optional ? '' : suggestValue(field));
      return [field.name, formatFieldValue(field, value)];
    }),
  );
}

/** Builds an action from the draft and the form's field texts, or returns the errors. Values that were not edited stay as in the draft. */
export function actionFromFieldTexts(
  draft: DraftAction,
  entries: FieldTexts,
  frame: Frame,
): Result<Action, FieldErrors> {
  const draftValues = valuesOf(draft);
  const fields = formFieldsForAction(draft);
  const values: Record<string, FormFieldValue> = {};
  const problems: Record<string, string> = {};
  for (const field of fields) {
    const { name } = field;
    const text = entries[name] ?? '';
    if (text === '' && field.optional && draftValues[name] !== '') continue;
    const read = readField(draft, field, text, frame);
    if (!read.ok) problems[name] = read.error;
    else if (name in draftValues || read.value !== field.standard) values[name] = read.value;
  }
  if (Object.keys(problems).length > 0) return fail(problems);
  const filledDraft = draft.do === 'fault' ? { ...draft, with: values } : { do: draft.do, ...values };
  const action = parseActionObject(fields.length === 0 ? draft : filledDraft);
  if (action.ok) return ok(action.value);
  const [, name = '', line = action.error] = /^\w+: (\w+): (.+)/.exec(action.error) ?? [];
  return fail(name in entries ? { [name]: line } : { '': action.error });
}

function readField(draft: DraftAction, field: FormField, text: string, frame: Frame): Result<FormFieldValue> {
  if (text === '' && dropdownOptionsForField(actionOrFaultKind(draft), field, frame) !== null)
    return fail(formStrings().expected.choice);
  // TiKV accepts the empty key, but an empty field is an oversight. The command's text can still give that key, as `key=""`.
  if (text === '' && field.type === 'typedKey' && valuesOf(draft)[field.name] !== '')
    return fail(expectedInputText(field));
  const parsedValue = parseFieldValue(field, text);
  return parsedValue.ok && isActionFieldInvalid(draft.do, field.name, parsedValue.value)
    ? fail(expectedInputText(field))
    : parsedValue;
}

/** Parses an action that the user typed. Unlike in a document, a fault must have the parameters that the catalogue declares. */
export function parseTypedAction(text: string): Result<Action> {
  const action = parseAction(text.trim());
  if (!action.ok || action.value.do !== 'fault') return action;
  const kind = findFault(action.value.fault);
  const params = kind.ok ? kind.value.check(action.value.with) : kind;
  return params.ok ? action : fail(tell(params.error, namesOf(null)));
}

/**
 * Puts the engine's refusal beside the last field whose value it names, or else on the whole form. Text values come before numbers, which
 * may be equal by chance.
 */
export function fieldErrorsForRefusal(refusal: RefusalReason, action: Action, frame: Frame): FieldErrors {
  if (typeof refusal === 'string') return { '': refusal };
  const values = valuesOf(action);
  const refusalParts: readonly unknown[] = refusal[0] === 'no.but-one-of' ? refusal[1] : refusal;
  const mentionedFields = formFieldsForAction(action).filter(
    ({ name }) => name in values && refusalParts.includes(values[name]),
  );
  const field =
    mentionedFields.findLast(({ name }) => typeof values[name] === 'string') ?? mentionedFields.at(-1);
  return { [field?.name ?? '']: tell(refusal, namesOf(frame)) };
}

/** Gives a new fault an id that no other command has, so that the fault can be healed later. */
export function withUniqueFaultId(draft: DraftAction, commands: readonly Action[]): DraftAction {
  if (draft.do !== 'fault' || draft.id !== undefined) return draft;
  for (let number = 1; ; number++) {
    const id = `${actionOrFaultKind(draft)}-${number}`;
    if (!commands.some((each) => 'id' in each && each.id === id)) return { ...draft, id };
  }
}

function valuesOf(draft: DraftAction): Readonly<Record<string, FormFieldValue>> {
  return draft.do === 'fault' ? (draft.with ?? {}) : { ...draft };
}
