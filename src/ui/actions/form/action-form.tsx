import { type ReactNode, useEffect, useRef, useState } from 'react';
import { must } from '../../../base/assert.ts';
import { fail, type Result } from '../../../base/result.ts';
import type { Action } from '../../../model/command.ts';
import type { Frame } from '../../../model/frame.ts';
import type { SimTime } from '../../../model/time.ts';
import { formatAction } from '../../../scenario/actions/index.ts';
import type { DraftAction } from '../../../scenario/actions/index.ts';
import type { RefusalReason } from '../../../worker/protocol.ts';
import { refTo } from '../../base/refs.ts';
import type { ActionFormRequest } from '../../offers/offer.ts';
import { usePage } from '../../state/context.ts';
import { frameWithMessage } from '../../state/messages.ts';
import type { UiState } from '../../state/store.ts';
import { say } from '../../strings/index.ts';
import { CodeInput, Button } from '../../widgets/controls.tsx';
import { ModalDialog } from '../../widgets/dialog.tsx';
import { FieldRow, FieldErrorMessage } from './field-row.tsx';
import {
  actionFromFieldTexts,
  initialFieldTexts,
  type FieldErrors,
  fieldErrorsForRefusal,
  parseTypedAction,
  withUniqueFaultId,
  type FieldTexts,
} from './field-texts.ts';
import {
  formFieldsForAction,
  actionOrFaultKind,
  commandTimeField,
  formStrings,
  actionKindStrings,
} from './fields.ts';
import { dropdownOptionsForField } from './options.ts';
import { presentValueOf } from './present-value.ts';
import { parseFieldValue, formatFieldValue } from './values.ts';
import './form.css';

interface Props {
  readonly question: ActionFormRequest;
  /** The time of the command being edited. If given, the form gets a field for the time too. */
  readonly at?: SimTime;
  /** Called with the completed action. Returning a refusal keeps the form open. */
  readonly onSubmit: (action: Action, at: SimTime) => Promise<RefusalReason | null>;
  readonly onClose: () => void;
  /** Extra buttons for the form's footer. */
  readonly children?: ReactNode;
}

/** The form of any action or fault, made from its declaration. */
export function ActionForm({ question, at, onSubmit, onClose, children }: Props) {
  const { store, crashed } = usePage();
  const [frame] = useState(() => frameFor(question, store.getState()));
  const timeField = commandTimeField(say.timeline.edit.at, store.getState().untilUs);
  const [draft, setDraft] = useState(() => withUniqueFaultId(question.action, store.getState().commands));
  const { entries, setEntries, edit, present } = useFieldTexts(draft, frame);
  const [when, setWhen] = useState(formatFieldValue(timeField, at ?? 0));
  // The command text that the user typed; null while that text is generated from the fields.
  const [typed, setTyped] = useState<string | null>(null);
  const [problems, setProblems] = useState<FieldErrors>({});
  const first = useRef<HTMLInputElement & HTMLSelectElement>(null);
  const isBusy = useRef(false);
  usePausedRun();

  const strings = formStrings();
  const rows = formFieldsForAction(draft).map((field) => ({
    field,
    options: dropdownOptionsForField(actionOrFaultKind(draft), field, frame),
  }));
  const focusedFieldName =
    question.asks ?? (rows.find(({ options }) => options === null) ?? rows[0])?.field.name;
  const action = typed === null ? actionFromFieldTexts(draft, entries, frame) : typedAction(typed);
  const clearFieldError = (name: string) => setProblems(({ [name]: _own, '': _whole, ...others }) => others);

  const handleTyping = (text: string) => {
    setTyped(text);
    setProblems({});
    const parsedAction = parseTypedAction(text);
    if (!parsedAction.ok) return;
    setDraft(parsedAction.value);
    setEntries(initialFieldTexts(parsedAction.value, frame));
  };
  const handleFieldChange = (name: string, text: string) => {
    edit(name, text).forEach(clearFieldError);
    setTyped(null);
  };
  const trySubmit = async (): Promise<FieldErrors | null> => {
    const parsedTime = parseFieldValue(timeField, when);
    if (!action.ok || !parsedTime.ok)
      return { ...(!action.ok && action.error), ...(!parsedTime.ok && { at: parsedTime.error }) };
    const refusal = await onSubmit(action.value, Number(parsedTime.value));
    return refusal === null ? null : fieldErrorsForRefusal(refusal, action.value, frame);
  };
  const submit = async (form: HTMLFormElement) => {
    if (isBusy.current) return;
    isBusy.current = true;
    const fieldErrors = await trySubmit().finally(() => {
      isBusy.current = false;
    });
    if (fieldErrors === null) return onClose();
    setProblems(fieldErrors);
    form.querySelector<HTMLElement>(`[name="${Object.keys(fieldErrors)[0]}"]`)?.focus();
  };

  return (
    <ModalDialog
      title={actionKindStrings(draft)[0]}
      intro={strings.notes[`${draft.do} ${entries['name']}`] ?? strings.notes[actionOrFaultKind(draft)]}
      width="form"
      focus={first}
      onClose={onClose}
    >
      <form
        className="action-form"
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          submit(event.currentTarget).catch(crashed);
        }}
      >
        {rows.map(({ field, options }) => (
          <FieldRow
            key={`${actionOrFaultKind(draft)}/${field.name}`}
            ref={field.name === focusedFieldName ? first : undefined}
            field={field}
            options={options}
            text={entries[field.name] ?? ''}
            note={field.name === 'value' ? present?.words : undefined}
            problem={problems[field.name]}
            onChange={(text) => handleFieldChange(field.name, text)}
          />
        ))}
        {at !== undefined && (
          <FieldRow
            field={timeField}
            options={null}
            text={when}
            problem={problems['at']}
            onChange={setWhen}
          />
        )}
        <CommandText text={typed ?? (action.ok ? formatAction(action.value) : '')} onChange={handleTyping} />
        <FieldErrorMessage words={problems['']} />
        <FormFooter
          submitLabel={at === undefined ? strings.submit : say.timeline.edit.save}
          onClose={onClose}
        >
          {children}
        </FormFooter>
      </form>
    </ModalDialog>
  );
}

function FormFooter({
  submitLabel,
  onClose,
  children,
}: Pick<Props, 'onClose' | 'children'> & { submitLabel: string }) {
  return (
    <footer>
      <Button type="submit" look="ink">
        {submitLabel}
      </Button>
      {children}
      <Button look="ghost" onClick={onClose}>
        {say.timeline.edit.cancel}
      </Button>
    </footer>
  );
}

function CommandText({ text, onChange }: { text: string; onChange: (text: string) => void }) {
  return (
    <details>
      <summary>{formStrings().asText}</summary>
      <CodeInput
        className="field num"
        aria-label={say.timeline.edit.action}
        value={text}
        autoCapitalize="off"
        onChange={onChange}
      />
    </details>
  );
}

function typedAction(text: string): Result<Action, FieldErrors> {
  const parsedAction = parseTypedAction(text);
  return parsedAction.ok ? parsedAction : fail({ '': parsedAction.error });
}

/**
 * Returns the frame that the form takes its choices from. The frame includes the action's message even after arrival, as long as the page
 * still draws that message.
 */
function frameFor({ action }: ActionFormRequest, state: UiState) {
  const frame = 'message' in action ? frameWithMessage(state, refTo.message(action.message)) : state.frame;
  return must(frame, 'the frame of a form');
}

/** Pauses the run while the form is open, so that the form's choices stay valid. */
function usePausedRun(): void {
  const { controller, store } = usePage();
  useEffect(() => {
    if (!store.getState().playing) return undefined;
    const { signal } = controller.run.store;
    controller.pause();
    return () => {
      if (!signal.aborted) controller.play();
    };
  }, [controller, store]);
}

/** The texts in a form's fields. In a form that changes a setting, the field `value` starts from the value in force. */
function useFieldTexts(draft: DraftAction, frame: Frame) {
  const { store } = usePage();
  const [scenario] = useState(() => must(store.getState().scenario, 'the scenario of a form'));
  const presentIn = (texts: FieldTexts) => presentValueOf({ ...texts, do: draft.do }, scenario, frame);
  const withPresentValue = (texts: FieldTexts): FieldTexts => {
    const value = presentIn(texts)?.text;
    return value === undefined ? texts : { ...texts, value };
  };
  const [entries, setEntries] = useState(() => {
    const texts = initialFieldTexts(draft, frame);
    return 'value' in draft ? texts : withPresentValue(texts);
  });
  const present = presentIn(entries);
  /** Sets one field's text, and returns the names of the fields that have changed. */
  const edit = (name: string, text: string): string[] => {
    const texts = { ...entries, [name]: text };
    // Choosing another setting fills in that setting's current value. So does choosing another store, unless the user has typed a value.
    const startsAnew =
      present !== null && (name === 'name' || (name === 'store' && entries['value'] === present.text));
    setEntries(startsAnew ? withPresentValue(texts) : texts);
    return startsAnew ? [name, 'value'] : [name];
  };
  return { entries, setEntries, edit, present };
}
