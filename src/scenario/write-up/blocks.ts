/** The parts of a write-up, which `html.ts` and `markdown.ts` each print in their own way. All strings are plain text. */
export type Block =
  | { readonly is: 'heading'; readonly level: 1 | 2 | 3; readonly text: string }
  | { readonly is: 'paragraph' | 'code'; readonly text: string }
  | { readonly is: 'list'; readonly items: readonly string[] }
  | { readonly is: 'link'; readonly text: string; readonly url: string }
  | { readonly is: 'zones'; readonly zones: readonly ZoneBox[] }
  | { readonly is: 'table'; readonly heads: readonly string[]; readonly rows: readonly TableRow[] };

export interface ZoneBox {
  readonly name: string;
  readonly servers: readonly { readonly name: string; readonly isAffected: boolean }[];
}

export interface TableRow {
  readonly cells: readonly string[];
  /** Evenly spaced values, as shares of the curve's height; null where there is none. Only HTML draws them. */
  readonly curve?: readonly (number | null)[];
}
