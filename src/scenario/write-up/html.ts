import { escapeHtml } from '../../base/text.ts';
import type { Block, TableRow, ZoneBox } from './blocks.ts';

/** The write-up's CSS. It is set inline, since editors drop style sheets from pasted HTML. */
const STYLES = {
  body: 'font:15px/1.5 system-ui,sans-serif;max-width:820px;margin:32px auto;padding:0 16px;color:#1d2733;background:#fff;overflow-wrap:break-word',
  title: 'font-size:26px;line-height:1.2',
  code: 'font-size:12px;font-variant-ligatures:none;white-space:pre-wrap;overflow-wrap:anywhere;background:#f4f6f8;padding:10px',
  cell: 'padding:4px 12px 4px 0;border-bottom:1px solid #ccc;text-align:left;vertical-align:top',
  caption: 'caption-side:bottom;padding-top:4px;text-align:left;font-size:13px',
  zone: 'flex:1 1 150px;border:1px solid #ccc;border-radius:8px;padding:6px 8px',
  server: 'display:inline-block;margin:3px 4px 0 0;padding:0 6px;border-radius:4px;font-size:13px',
};
/** A table with more columns than this scrolls on a phone, where its cells would be too narrow to read. */
const NARROW_COLUMNS = 3;
const CURVE_HEIGHT = 40;

/** Returns a write-up as one HTML file without scripts. Its first block is its title. */
export function blocksAsHtml(blocks: readonly Block[], language: string): string {
  const title = blocks.find((block) => block.is === 'heading')?.text ?? '';
  return [
    `<!doctype html>\n<html lang="${escapeHtml(language)}">`,
    '<head><meta charset="utf-8"><meta name="viewport" content="width=device-width">',
    `<title>${escapeHtml(title)}</title></head>`,
    `<body><article style="${STYLES.body}">`,
    ...blocks.map(htmlOf),
    '</article></body></html>\n',
  ].join('\n');
}

function element(tag: string, text: string, style = ''): string {
  return `<${tag}${style && ` style="${style}"`}>${escapeHtml(text)}</${tag}>`;
}

function htmlOf(block: Block): string {
  switch (block.is) {
    case 'heading':
      return element(`h${block.level}`, block.text, block.level === 1 ? STYLES.title : '');
    case 'paragraph':
      return element('p', block.text);
    case 'code':
      return element('pre', block.text, STYLES.code);
    case 'list':
      return `<ul>${block.items.map((item) => element('li', item)).join('')}</ul>`;
    case 'link':
      return `<p><a href="${escapeHtml(block.url)}">${escapeHtml(block.text)}</a></p>`;
    case 'zones':
      return `<div style="display:flex;flex-wrap:wrap;gap:8px">${block.zones.map(zoneOf).join('')}</div>`;
    case 'table': {
      const heads = block.heads.map((head) => element('th', head, STYLES.cell)).join('');
      const minWidth = block.heads.length > NARROW_COLUMNS ? ';min-width:640px' : '';
      const caption = block.curves === undefined ? '' : element('caption', block.curves, STYLES.caption);
      const table = `<table style="border-collapse:collapse;width:100%;font-size:14px${minWidth}">`;
      return `<div style="overflow-x:auto">${table}${caption}<tr>${heads}</tr>\n${block.rows.map(rowOf).join('\n')}</table></div>`;
    }
  }
}

function zoneOf({ name, servers }: ZoneBox): string {
  const chips = servers.map(({ name: server, isAffected }) =>
    isAffected
      ? element('b', server, `${STYLES.server};background:#fde3e0;color:#a3231a`)
      : element('span', server, `${STYLES.server};background:#eef1f4`),
  );
  return `<div style="${STYLES.zone}">${element('div', name, 'font-weight:600')}${chips.join('')}</div>`;
}

function rowOf({ cells: [first = '', ...others], curve }: TableRow): string {
  const width = curve === undefined ? 'white-space:nowrap' : `width:${others.length > 1 ? 30 : 80}%`;
  const name = `<td style="${STYLES.cell};${width}">${escapeHtml(first)}${curve ? svgOf(curve) : ''}</td>`;
  return `<tr>${name}${others.map((cell) => element('td', cell, STYLES.cell)).join('')}</tr>`;
}

/** The curve is stretched to its cell, and has no text of its own, so it reads at any width. */
function svgOf(curve: readonly (number | null)[]): string {
  const points = curve.flatMap((share, i) =>
    share === null ? [] : `${i},${((1 - share) * CURVE_HEIGHT).toFixed(1)}`,
  );
  const box = `viewBox="0 -1 ${Math.max(1, curve.length - 1)} ${CURVE_HEIGHT + 2}" preserveAspectRatio="none"`;
  const line = 'fill="none" stroke="#1b6f8a" stroke-width="1.5" vector-effect="non-scaling-stroke"';
  return `<svg ${box} aria-hidden="true" style="display:block;width:100%;height:${CURVE_HEIGHT}px"><polyline ${line} points="${points.join(' ')}"/></svg>`;
}
