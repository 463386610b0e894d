import { FAULTS, type FaultParam } from '../../../faults/index.ts';
import type { Param, ParamValueKind } from '../../../model/actions/declaration.ts';
import { ACTION_KINDS, ACTION_DECLARATIONS } from '../../../model/actions/index.ts';
import { US_PER_MS, US_PER_S } from '../../../model/time.ts';
import type { DraftAction } from '../../../scenario/actions/index.ts';
import { formEn } from '../../strings/en/form.ts';
import type { FormStrings, ActionFormStrings } from '../../strings/form-strings.ts';
import { lazyStrings } from '../../strings/index.ts';

/** A parameter of an action or of a fault, as the form shows it. */
export interface FormField extends Pick<Param, 'optional' | 'min' | 'max' | 'choices' | 'tso'> {
  readonly name: string;
  readonly type: ParamValueKind | FaultParam['type'];
  readonly label: string;
  /** Placeholder text that says what applies while an optional field is empty. */
  readonly ifEmpty: string;
  /** The default of a fault's parameter. */
  readonly standard: FormFieldValue | null;
  /** The unit assumed for a number typed without one. */
  readonly unit: keyof typeof UNIT_SCALES;
}

export type FormFieldValue = string | number;

/** Factors from a form's units to those of actions, which are microseconds and parts per million. */
export const UNIT_SCALES = { '': 1, ms: US_PER_MS, s: US_PER_S, '%': 10_000 } as const;

const LONG_DURATIONS = new Set(['forUs', 'targetTs', 'safeInterval', 'gcttl']);

/** An empty draft of every action and fault. */
export const EMPTY_ACTION_DRAFTS: readonly DraftAction[] = ACTION_KINDS.flatMap((kind): DraftAction[] =>
  kind === 'fault' ? FAULTS.map(({ id }) => ({ do: kind, fault: id })) : [{ do: kind } as DraftAction],
);

export function formStrings(): FormStrings {
  return lazyStrings('form', formEn);
}

export function faultKindOfDraft(draft: DraftAction) {
  return draft.do === 'fault' ? FAULTS.find(({ id }) => id === draft.fault) : undefined;
}

/** Returns an unfinished action's kind or, if it starts a fault, the kind of fault. */
export function actionOrFaultKind(draft: DraftAction): string {
  return faultKindOfDraft(draft)?.id ?? draft.do;
}

export function actionKindStrings(draft: DraftAction, { kinds } = formStrings()): ActionFormStrings {
  return kinds[actionOrFaultKind(draft)] ?? kinds[draft.do];
}

export function formFieldsForAction(draft: DraftAction): readonly FormField[] {
  const [, labels] = actionKindStrings(draft);
  return paramsOf(draft).map((param) => {
    const [label = '', ifEmpty = ''] = [labels[param.name]].flat();
    return { ...param, label, ifEmpty, unit: unitOf(param) };
  });
}

function paramsOf(draft: DraftAction): readonly Omit<FormField, 'label' | 'ifEmpty' | 'unit'>[] {
  if (draft.do === 'fault')
    return faultKindOfDraft(draft)?.params.map((param) => ({ ...param, optional: false })) ?? [];
  // The form for `continueRun` has no fields: the engine fills in that action's only parameter.
  if (draft.do === 'continueRun') return [];
  return Object.entries<Param>(ACTION_DECLARATIONS[draft.do].params).map(([name, param]) => ({
    ...param,
    name,
    standard: null,
  }));
}

function unitOf({ name, type }: Pick<FormField, 'name' | 'type'>): FormField['unit'] {
  if (type === 'moment' || type === 'seconds' || LONG_DURATIONS.has(name)) return 's';
  if (type === 'duration' || type === 'offset') return 'ms';
  return name === 'lossPpm' ? '%' : '';
}

/** Returns the form field for the time at which a command runs. */
export function commandTimeField(label: string, untilUs: number): FormField {
  return {
    name: 'at',
    type: 'duration',
    label,
    unit: 's',
    min: 0,
    max: untilUs,
    optional: false,
    ifEmpty: '',
    standard: null,
    choices: [],
  };
}
