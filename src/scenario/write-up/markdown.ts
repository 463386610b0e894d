import { withoutSecretsInText } from '../../model/secrets.ts';
import { partsOf, type Block, type Text } from './blocks.ts';

/** Returns an incident report as GitHub's Markdown, which has no way to embed its pictures. */
export function blocksAsMarkdown(blocks: readonly Block[]): string {
  return `${blocks.flatMap((block) => (block.is === 'picture' ? [] : markdownOf(block))).join('\n\n')}\n`;
}

/** Escapes text so that Markdown does not read it as markup, a link, a formula or a table's cell border. */
function plain(text: string): string {
  return withoutSecretsInText(text)
    .replaceAll(/[\\`*_[\]<>|~&#$]|:(?=\/\/)|(?<=www)\./gi, '\\$&')
    .replaceAll(/[\n\r]/g, ' ');
}

function fenceFor(text: string, least: number): string {
  return '`'.repeat(Math.max(least, ...(text.match(/`+/g) ?? []).map(({ length }) => length + 1)));
}

function inline(text: Text): string {
  return partsOf(text)
    .map((part) => {
      if (typeof part === 'string') return plain(part);
      if (part.is === 'strong') return `**${plain(part.text)}**`;
      const fence = fenceFor(part.text, 1);
      return fence + part.text + fence;
    })
    .join('');
}

function markdownOf(block: Exclude<Block, { is: 'picture' }>): string {
  switch (block.is) {
    case 'heading':
      return `${'#'.repeat(block.level)} ${plain(block.text)}`;
    case 'paragraph':
      return inline(block.text);
    case 'note':
      return `> ${inline(block.text)}`;
    case 'code': {
      const fence = fenceFor(block.text, 3);
      return `${fence}\n${withoutSecretsInText(block.text)}\n${fence}`;
    }
    case 'list':
      return block.items.map((item) => `- ${inline(item)}`).join('\n');
    case 'link':
      return `[${plain(block.text)}](<${block.url}>)`;
    case 'table': {
      const rows = [block.heads, block.heads.map(() => '---'), ...block.rows];
      return rows.map((cells) => `| ${cells.map(inline).join(' | ')} |`).join('\n');
    }
  }
}
