/** One block of an incident report, which `html.ts` and `markdown.ts` render. Its texts are plain, without markup. */
export type Block =
  | { readonly is: 'heading'; readonly level: 1 | 2 | 3; readonly text: string }
  | { readonly is: 'paragraph' | 'note'; readonly text: Text }
  | { readonly is: 'code'; readonly text: string }
  | { readonly is: 'list'; readonly items: readonly Text[] }
  | { readonly is: 'link'; readonly text: string; readonly url: string }
  /** Only HTML has pictures, so their SVG is drawn on demand. */
  | {
      readonly is: 'picture';
      readonly caption: string;
      readonly wide: () => string;
      readonly narrow: () => string;
    }
  | { readonly is: 'table'; readonly heads: readonly string[]; readonly rows: readonly (readonly Text[])[] };

/** A line of text, parts of which may be bold or code. */
export type Text = string | readonly (string | { readonly is: 'strong' | 'code'; readonly text: string })[];

export const strong = (text: string) => ({ is: 'strong', text }) as const;
export const code = (text: string) => ({ is: 'code', text }) as const;

export function partsOf(text: Text): Exclude<Text, string> {
  return typeof text === 'string' ? [text] : text;
}
