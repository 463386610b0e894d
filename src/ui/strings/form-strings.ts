import type { ActionKind } from '../../model/command.ts';

/** A form field's label. An optional parameter also has a text that says what applies while the field is empty. */
type FieldStrings = string | readonly [label: string, ifEmpty: string];

export type ActionFormStrings = readonly [
  title: string,
  fields: Readonly<Record<string, FieldStrings>>,
  searchWords?: string,
];

/** The strings of the form that edits actions and faults. */
export interface FormStrings {
  /** The title, field labels and search terms of each form, by the id of its action or fault. */
  readonly kinds: Readonly<Record<ActionKind, ActionFormStrings> & Record<string, ActionFormStrings>>;
  /** A line above the form, by the id of its action or fault, or by an action and a setting's name with a space between them. */
  readonly notes: Readonly<Record<string, string>>;
  /** Labels for a field's choices. A choice without a label is a name in the real system, such as `balance-leader`, and is shown unchanged. */
  readonly choices: Readonly<Record<string, string>>;
  /** A setting's value in force, and its rows in the palette. */
  readonly settings: {
    readonly now: (value: string) => string;
    readonly except: (value: string, stores: readonly string[]) => string;
    readonly change: (name: string) => string;
    readonly vary: (name: string) => string;
  };
  readonly submit: string;
  readonly asText: string;
  readonly healNow: string;
  readonly search: string;
  readonly noChoice: string;
  byDefault(value: string): string;
  readonly expected: {
    range(min: string, max: string): string;
    whole(min: number, max: number): string;
    key(most: number): string;
    text(most: number): string;
    like(example: string): string;
    readonly seconds: string;
    readonly choice: string;
  };
}
