import type { ComponentProps } from 'react';
import { must } from '../../base/assert.ts';

interface ButtonProps extends ComponentProps<'button'> {
  /** `ink` is a screen's main action, and `ghost` has no outline. */
  readonly look?: 'ink' | 'ghost' | undefined;
}

/** The page's ordinary button. It submits a form only with `type="submit"`. */
export function Button({ look, className, ...button }: ButtonProps) {
  const classes = ['btn', look && `btn-${look}`, className].filter(Boolean).join(' ');
  return <button type="button" className={classes} {...button} />;
}

interface SelectProps<T> extends Omit<ComponentProps<'select'>, 'value' | 'onChange' | 'children'> {
  readonly value: T;
  readonly options: readonly T[];
  readonly labelOf?: (option: T) => string;
  readonly onChange: (option: T) => void;
}

/** A dropdown that reports the chosen option with its own type, not as the text of its `value` attribute. */
export function Select<T extends string | number>({
  options,
  labelOf = String,
  onChange,
  ...select
}: SelectProps<T>) {
  return (
    <select
      {...select}
      onChange={({ target }) => onChange(must(options[target.selectedIndex], 'the chosen option'))}
    >
      {options.map((option) => (
        <option key={option} value={option}>
          {labelOf(option)}
        </option>
      ))}
    </select>
  );
}

interface InputProps extends Omit<ComponentProps<'input'>, 'onChange'> {
  readonly onChange: (text: string) => void;
}

/** An input for a command, a number or a name, which the browser must neither complete nor check for spelling. */
export function CodeInput({ onChange, ...input }: InputProps) {
  return (
    <input
      spellCheck={false}
      autoComplete="off"
      {...input}
      onChange={({ target }) => onChange(target.value)}
    />
  );
}
