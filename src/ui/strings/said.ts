/** What every language says: the same groups and parameters, any words. */
export type Said<T> = {
  readonly [K in keyof T]: T[K] extends string
    ? string
    : T[K] extends (...parameters: infer P) => string
      ? (...parameters: P) => string
      : T[K] extends (...parameters: infer P) => readonly string[]
        ? (...parameters: P) => readonly string[]
        : Said<T[K]>;
};
