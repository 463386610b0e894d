import type { EmbedView } from '../state/tools.ts';

/** The address of the embedded page: versioned, since pages of others depend on it. */
export function embedAddress(link: string, pane: EmbedView): string {
  const [page = '', hash = ''] = link.split('#');
  const base = page.replace(/\?.*$/, '');
  return `${base}?embed=v1&view=${pane}#${hash}`;
}

/** HTML to paste into another page. It fills its column, and is high enough for the chart in that of a blog. */
export function embedSnippet(link: string, pane: EmbedView, title: string): string {
  const words = title.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');
  return `<iframe src="${embedAddress(link, pane).replace(/&/g, '&amp;')}" title="${words}" height="700" loading="lazy" style="width:100%;box-sizing:border-box;border:1px solid #ccc;border-radius:8px"></iframe>`;
}
