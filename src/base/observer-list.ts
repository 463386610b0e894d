/** For each method of an observer, the observers that have it. */
type ByMethod<O> = { -readonly [K in keyof O]-?: readonly Required<Pick<O, K>>[] };

/**
 * The observers of one object, in the order in which they were added. They are indexed by method, so that a hot loop visits only those
 * that handle its event: `for (const each of list.having.onStep) each.onStep()`.
 */
export class ObserverList<O extends object> {
  /** These arrays are replaced, never mutated, so an observer may add or remove observers while it is being called. */
  readonly having: ByMethod<O>;

  /** `empty` has an empty array for each method that an observer can have. */
  constructor(empty: ByMethod<O>) {
    this.having = empty;
  }

  /** Adds an observer, and returns a function that removes it again. */
  add(observer: O): () => void {
    const having = this.having as Record<keyof O, readonly object[]>;
    const methods = (Object.keys(having) as (keyof O)[]).filter((method) => observer[method] !== undefined);
    for (const method of methods) having[method] = [...having[method], observer];
    return () => {
      for (const method of methods) having[method] = having[method].filter((each) => each !== observer);
    };
  }
}
