import type { ReactNode } from 'react';

export interface SwitchChoice<T> {
  readonly id: T;
  readonly words: ReactNode;
  /** The choice's name for screen readers, if the visible text is an abbreviation. */
  readonly name?: string;
  readonly hint?: string;
}

/** A row of buttons, one of which is chosen. The class `chips` styles it as a filter. */
export function Switch<T extends string>({
  label,
  choices,
  chosen,
  onChoose,
  className = 'switch',
}: {
  label: string;
  choices: readonly SwitchChoice<T>[];
  chosen: T | null;
  onChoose: (id: T) => void;
  className?: 'switch' | 'chips';
}) {
  return (
    <fieldset className={className} aria-label={label}>
      {choices.map(({ id, words, name, hint }) => (
        <button
          key={id}
          type="button"
          aria-label={name}
          title={hint}
          aria-pressed={id === chosen}
          onClick={() => id === chosen || onChoose(id)}
        >
          {words}
        </button>
      ))}
    </fieldset>
  );
}
