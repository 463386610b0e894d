/** The parts of oxlint's syntax tree and rule context that the project's rules read. */

export interface Node {
  readonly type: string;
  readonly name?: string;
  readonly value?: unknown;
  readonly operator?: string;
  readonly left?: Node;
  readonly right?: Node;
  readonly object?: Node;
  readonly property?: Node;
  readonly properties?: readonly { readonly value?: Node }[];
  readonly expression?: Node;
  readonly expressions?: readonly Node[];
  readonly quasis?: readonly { readonly value: { readonly raw: string } }[];
  readonly consequent?: Node;
  readonly alternate?: Node;
  readonly callee?: Node;
  readonly arguments?: readonly Node[];
  readonly elements?: readonly (Node | null)[];
  readonly discriminant?: Node;
  readonly cases?: readonly { readonly test: Node | null }[];
}

export interface Scope {
  readonly upper: Scope | null;
  readonly set: ReadonlyMap<
    string,
    { readonly defs: readonly { readonly node: { readonly id?: Node; readonly init?: Node | null } }[] }
  >;
}

export interface Context {
  readonly sourceCode: { getScope(node: Node): Scope; getText(node: Node): string };
  report(problem: { node: Node; message: string }): void;
}

/** Returns an expression without the `as`, `satisfies`, `?.` or JSX braces around it. */
export function unwrapped(node: Node): Node {
  return node.expression === undefined ? node : unwrapped(node.expression);
}
