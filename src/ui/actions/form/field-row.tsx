import { type Ref, useId, useState } from 'react';
import { type FormField, formStrings } from './fields.ts';
import type { DropdownOption } from './options.ts';
import { isBareNumber } from './values.ts';

interface Props {
  readonly field: FormField;
  /** The choices of a dropdown; null for a free-text field. */
  readonly options: readonly DropdownOption[] | null;
  readonly text: string;
  /** A line below the input, such as a setting's present value. */
  readonly note?: string | undefined;
  readonly problem: string | undefined;
  readonly ref?: Ref<HTMLInputElement & HTMLSelectElement> | undefined;
  readonly onChange: (text: string) => void;
}

/** One row of a form: a label, its input, and any validation error. */
export function FieldRow({ field, options, text, note, problem, ref, onChange }: Props) {
  const id = useId();
  const [initial] = useState(text);
  const strings = formStrings();
  const controlProps = {
    id,
    ref,
    name: field.name,
    value: text,
    className: 'field',
    'aria-invalid': problem !== undefined,
    'aria-describedby': `${id}-unit ${id}-note ${id}-problem`,
    onChange: ({ target }: { target: { value: string } }) => onChange(target.value),
  };
  // A command may name something that does not exist at this moment.
  const unlistedValues = [...new Set([initial, text])].filter(
    (each) => each !== '' && options?.every(([value]) => String(value) !== each),
  );
  return (
    <div className="action-field">
      <label htmlFor={id}>{field.label}</label>
      <div>
        {options === null ? (
          <input
            {...controlProps}
            placeholder={field.ifEmpty}
            list={field.choices.length > 0 ? `${id}-list` : undefined}
            spellCheck={false}
            autoComplete="off"
            autoCapitalize="off"
            onFocus={({ target }) => target.select()}
          />
        ) : (
          <select {...controlProps}>
            {(field.optional || text === '') && (
              <option value="">{field.optional ? strings.byDefault(field.ifEmpty) : strings.noChoice}</option>
            )}
            {unlistedValues.map((value) => (
              <option key={value}>{value}</option>
            ))}
            {options.map(([value, name]) => (
              <option key={value} value={value}>
                {name}
              </option>
            ))}
          </select>
        )}
        {options === null && field.choices.length > 0 && (
          <datalist id={`${id}-list`}>
            {field.choices.map((choice) => (
              <option key={choice}>{choice}</option>
            ))}
          </datalist>
        )}
        <span id={`${id}-unit`}>{(text === '' || isBareNumber(text)) && field.unit}</span>
      </div>
      {note !== undefined && <small id={`${id}-note`}>{note}</small>}
      <FieldErrorMessage id={`${id}-problem`} words={problem} />
    </div>
  );
}

export function FieldErrorMessage({ id, words }: { id?: string; words: string | undefined }) {
  return words === undefined ? null : (
    <p id={id} role="alert">
      {words}
    </p>
  );
}
