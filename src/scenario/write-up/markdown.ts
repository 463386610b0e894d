import type { Block, ZoneBox } from './blocks.ts';

/** Returns a write-up as GitHub's Markdown. The cluster is a Mermaid diagram, and the curves are left out. */
export function blocksAsMarkdown(blocks: readonly Block[]): string {
  return `${blocks.map(markdownOf).join('\n\n')}\n`;
}

/** Escapes text so that Markdown does not read it as markup, a link or a table's cell border. */
function plain(text: string): string {
  return text.replaceAll(/[\\`*_[\]<>|~&#]/g, '\\$&').replaceAll('\n', ' ');
}

function fenced(text: string, language = ''): string {
  const longest = Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length));
  const fence = '`'.repeat(longest + 1);
  return `${fence}${language}\n${text}\n${fence}`;
}

function markdownOf(block: Block): string {
  switch (block.is) {
    case 'heading':
      return `${'#'.repeat(block.level)} ${plain(block.text)}`;
    case 'paragraph':
      return plain(block.text);
    case 'code':
      return fenced(block.text);
    case 'list':
      return block.items.map((item) => `- ${plain(item)}`).join('\n');
    case 'link':
      return `[${plain(block.text)}](<${block.url}>)`;
    case 'zones':
      return fenced(mermaidOf(block.zones), 'mermaid');
    case 'table': {
      const rows = [block.heads, block.heads.map(() => '---'), ...block.rows.map(({ cells }) => cells)];
      return rows.map((cells) => `| ${cells.map(plain).join(' | ')} |`).join('\n');
    }
  }
}

function mermaidOf(zones: readonly ZoneBox[]): string {
  // Quotes text as a Mermaid label, with special characters as entity codes such as `#34;`.
  const label = (text: string) =>
    `["${text.replaceAll(/["#<>`&\n]/g, (char) => `#${char.charCodeAt(0)};`)}"]`;
  return [
    'flowchart TB',
    '  classDef affected fill:#fde3e0,stroke:#a3231a,color:#a3231a',
    ...zones.flatMap(({ name, servers }, zone) => [
      `  subgraph z${zone}${label(name)}`,
      ...servers.map(
        (each, i) => `    z${zone}s${i}${label(each.name)}${each.isAffected ? ':::affected' : ''}`,
      ),
      '  end',
    ]),
  ].join('\n');
}
