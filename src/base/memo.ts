/** Whether two lists have the same elements, by identity. */
export function haveSameItems(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.length === b.length && a.every((each, i) => each === b[i]);
}

/** The newest result of a computation, kept until one of its inputs changes. */
export class Memo<T> {
  private kept: { readonly inputs: readonly unknown[]; readonly value: T } | null = null;

  get(inputs: readonly unknown[], compute: () => T): T {
    if (this.kept === null || !haveSameItems(this.kept.inputs, inputs))
      this.kept = { inputs, value: compute() };
    return this.kept.value;
  }
}
