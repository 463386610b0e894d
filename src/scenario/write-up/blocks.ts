/** One block of an incident's write-up, which `html.ts` and `markdown.ts` render. All strings are plain text. */
export type Block =
  | { readonly is: 'heading'; readonly level: 1 | 2 | 3; readonly text: string }
  | { readonly is: 'paragraph' | 'code'; readonly text: string }
  | { readonly is: 'list'; readonly items: readonly string[] }
  | { readonly is: 'link'; readonly text: string; readonly url: string }
  | { readonly is: 'zones'; readonly zones: readonly ZoneBox[] }
  | {
      readonly is: 'table';
      readonly heads: readonly string[];
      readonly rows: readonly TableRow[];
      /** Says what the rows' sparklines show, where their names do not. */
      readonly curves?: string;
    };

export interface ZoneBox {
  readonly name: string;
  readonly servers: readonly { readonly name: string; readonly isAffected: boolean }[];
}

export interface TableRow {
  readonly cells: readonly string[];
  /** The row's sparkline: evenly spaced values from 0 to 1, with null for a gap. Only the HTML format draws it. */
  readonly curve?: readonly (number | null)[];
}
