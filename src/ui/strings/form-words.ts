import type { ActionKind } from '../../model/command.ts';

/** An optional parameter also says what holds while its field is empty. */
export type FieldWords = string | readonly [label: string, ifEmpty: string];

export type KindWords = readonly [
  title: string,
  fields: Readonly<Record<string, FieldWords>>,
  searchWords?: string,
];

/** The words of the form for actions and faults. */
export interface FormWords {
  /** By the id of an action or a fault. */
  readonly kinds: Readonly<Record<ActionKind, KindWords> & Record<string, KindWords>>;
  readonly notes: Readonly<Record<string, string>>;
  /** A choice that is missing here is a name in the real system, such as `balance-leader`, and is shown as it is. */
  readonly choices: Readonly<Record<string, string>>;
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
    readonly choice: string;
  };
}
