import { escapeHtml } from '../../base/text.ts';
import { withoutSecretsInText } from '../../model/secrets.ts';
import { partsOf, type Block, type Text } from './blocks.ts';
import { DARK_TRACK_COLORS } from './picture.ts';

/** The report's CSS. It is set inline, since editors drop style sheets from pasted HTML. Its grays are translucent, to suit light and dark pages. */
const STYLES = {
  body: 'font:15px/1.55 system-ui,sans-serif;max-width:860px;margin:32px auto;padding:0 16px;overflow-wrap:break-word',
  h1: 'font-size:24px;line-height:1.25;margin:0 0 16px',
  h2: 'font-size:19px;margin:32px 0 8px;padding-bottom:4px;border-bottom:1px solid #8885',
  h3: 'font-size:15px;margin:20px 0 4px',
  note: 'margin:12px 0;padding:8px 12px;border-left:3px solid #888;background:#8881;font-size:14px',
  list: 'margin:8px 0;padding-left:20px',
  item: 'margin:4px 0',
  code: 'font-size:13px;font-variant-ligatures:none;overflow-wrap:anywhere',
  pre: 'font-size:12px;font-variant-ligatures:none;white-space:pre-wrap;overflow-wrap:anywhere;background:#8882;padding:10px',
  figure: 'margin:16px 0',
  caption: 'font-size:13px;opacity:0.8',
  table: 'border-collapse:collapse;width:100%;font-size:14px;font-variant-numeric:tabular-nums',
  cell: 'padding:4px 12px 4px 0;border-bottom:1px solid #8884;text-align:left;vertical-align:top',
};
/** The rules that cannot be inline. Without them, a picture is wide and light. */
const STYLE_SHEET = [
  'svg{display:block;max-width:100%;height:auto;border-radius:6px}',
  '@media (max-width:600px){.wide{display:none}.narrow{display:block!important}}',
  `@media screen and (prefers-color-scheme:dark){svg{${Object.entries(DARK_TRACK_COLORS)
    .map(([name, color]) => `--${name}:${color}`)
    .join(';')}}}`,
].join('');
/** A table with more columns than this scrolls on a phone, where its cells would be too narrow to read. */
const NARROW_COLUMNS = 3;

/** Returns an incident report as one HTML file without scripts. Its first block is its title. */
export function blocksAsHtml(blocks: readonly Block[], language: string): string {
  const title = blocks.find((block) => block.is === 'heading')?.text ?? '';
  return [
    `<!doctype html>\n<html lang="${escapeHtml(language)}">`,
    '<head><meta charset="utf-8"><meta name="viewport" content="width=device-width">',
    '<meta name="color-scheme" content="light dark">',
    `<title>${plain(title)}</title><style>${STYLE_SHEET}</style></head>`,
    `<body><main style="${STYLES.body}">`,
    ...blocks.map(htmlOf),
    '</main></body></html>\n',
  ].join('\n');
}

function plain(text: string): string {
  return escapeHtml(withoutSecretsInText(text));
}

/** Keeps a number and its unit on one line. */
function withUnitsAttached(text: string): string {
  return text.replaceAll(/(?<=\d) (?=(?:ms|s|min)\b)/g, '\u00a0');
}

function element(tag: string, text: Text, style = ''): string {
  const parts = partsOf(text).map((part) =>
    typeof part === 'string'
      ? plain(tag === 'pre' ? part : withUnitsAttached(part))
      : element(part.is, part.text, part.is === 'code' ? STYLES.code : ''),
  );
  return `<${tag}${style && ` style="${style}"`}>${parts.join('')}</${tag}>`;
}

function htmlOf(block: Block): string {
  switch (block.is) {
    case 'heading':
      return element(`h${block.level}`, block.text, STYLES[`h${block.level}`]);
    case 'paragraph':
      return element('p', block.text);
    case 'note':
      return element('p', block.text, STYLES.note);
    case 'code':
      return element('pre', block.text, STYLES.pre);
    case 'list':
      return `<ul style="${STYLES.list}">${block.items.map((item) => element('li', item, STYLES.item)).join('')}</ul>`;
    case 'link':
      return `<p><a href="${escapeHtml(block.url)}">${plain(block.text)}</a></p>`;
    case 'picture':
      return [
        `<figure style="${STYLES.figure}"><div class="wide">${block.wide()}</div>`,
        `<div class="narrow" style="display:none">${block.narrow()}</div>`,
        `${element('figcaption', block.caption, STYLES.caption)}</figure>`,
      ].join('\n');
    case 'table':
      return tableOf(block.heads, block.rows);
  }
}

/** In a narrow table, the first column has times, which must not wrap. */
function tableOf(heads: readonly string[], rows: readonly (readonly Text[])[]): string {
  const isWide = heads.length > NARROW_COLUMNS;
  const rowOf = (tag: string, cells: readonly Text[]) =>
    `<tr>${cells.map((cell, i) => element(tag, cell, STYLES.cell + (i === 0 && !isWide ? ';white-space:nowrap;width:1%' : ''))).join('')}</tr>`;
  const lines = [rowOf('th', heads), ...rows.map((cells) => rowOf('td', cells))];
  const table = `<table style="${STYLES.table}${isWide ? ';min-width:720px' : ''}">${lines.join('\n')}</table>`;
  return isWide ? `<div style="overflow-x:auto" tabindex="0">${table}</div>` : table;
}
