import type { EmbedView } from '../state/tools.ts';

/** The address of the embedded page: versioned, since pages of others depend on it. */
export function embedAddress(link: string, pane: EmbedView): string {
  const [page = '', hash = ''] = link.split('#');
  const base = page.replace(/\?.*$/, '');
  return `${base}?embed=v1&view=${pane}#${hash}`;
}

/** HTML to paste into another page. */
export function embedSnippet(link: string, pane: EmbedView, title: string): string {
  const words = title.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');
  return `<iframe src="${embedAddress(link, pane).replace(/&/g, '&amp;')}" title="${words}" width="900" height="600" loading="lazy" style="border:1px solid #ccc;border-radius:8px"></iframe>`;
}
