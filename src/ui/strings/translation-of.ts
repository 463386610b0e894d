/** The type of a translation of the English strings `T`: the same groups and function parameters, with any text. */
export type TranslationOf<T> = {
  readonly [K in keyof T]: T[K] extends string
    ? string
    : T[K] extends (...parameters: infer P) => string
      ? (...parameters: P) => string
      : T[K] extends (...parameters: infer P) => readonly string[]
        ? (...parameters: P) => readonly string[]
        : TranslationOf<T[K]>;
};
