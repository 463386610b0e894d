import { escapeHtml } from '../../base/text.ts';
import type { EmbedView } from '../state/tools.ts';

/** Returns the URL that embeds one pane of a run. The URL has a version, since other people's pages depend on it. */
function embedAddress(link: string, pane: EmbedView): string {
  const [page = '', hash = ''] = link.split('#');
  const baseUrl = page.replace(/\?.*$/, '');
  return `${baseUrl}?embed=v1&view=${pane}#${hash}`;
}

/**
 * Returns the iframe HTML to paste into another page. The iframe fills the width, and is tall enough for the chart in a typical blog
 * column.
 */
export function embedSnippet(link: string, pane: EmbedView, title: string): string {
  return `<iframe src="${escapeHtml(embedAddress(link, pane))}" title="${escapeHtml(title)}" height="700" loading="lazy" style="width:100%;box-sizing:border-box;border:1px solid #ccc;border-radius:8px"></iframe>`;
}
