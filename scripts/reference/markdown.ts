import { assert } from '../../src/base/assert.ts';

/** The pieces of a generated page. A block is a string, and an empty one is left out. */

export const code = (text: string | number): string => `\`${text}\``;

export const codes = (texts: readonly string[]): string => texts.map(code).join(', ');

/** A link to the heading that is `id` in backquotes; on the same page when `file` is empty. */
export function linkTo(file: string, id: string, text = code(id)): string {
  return `[${text}](${file}#${id.toLowerCase().replaceAll(/[^\w-]/g, '')})`;
}

/** Code in backquotes, a file of another repository, a page of the docs, or the id of a rule. */
const SPECIAL =
  /(`[^`]*`|\b[\w/-]+: [\w.-]+\/[\w./-]*(?:\.[a-z]+\b|\/[\w-]*(?![\w/-]|\.\w))|\bdocs\/[\w/-]+\.md(?:#[\w-]+)?|\bR(?:-[A-Z\d]+)+\b)/;

/** A text from the code as Markdown: its words stay as they are, and what it refers to becomes a link. */
export function prose(text: string): string {
  return text
    .split(SPECIAL)
    .map((part, i) => (i % 2 === 0 ? escaped(part) : special(part)))
    .join('');
}

// An underscore within a word is no emphasis, and a path must stay whole for those who search for it.
const escaped = (text: string): string => text.replaceAll(/[\\*<[\]~$]|(?<![^\W_])_|_(?![^\W_])/g, '\\$&');

function special(part: string): string {
  if (part.startsWith('`')) return part;
  if (part.startsWith('R-')) return linkTo('rules.md', part);
  if (!part.startsWith('docs/')) return code(part);
  const title = /([\w-]+)(?:\.md)?$/.exec(part)?.[1] ?? part;
  return `[${title.replaceAll('-', ' ')}](../${part.slice('docs/'.length)})`;
}

/** Empty without rows. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return '';
  return [head, head.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');
}

/** A list of labelled facts, without those that are empty. */
export function facts(byLabel: Readonly<Record<string, string>>): string {
  return Object.entries(byLabel)
    .flatMap(([label, fact]) => (fact === '' ? [] : `- ${label}: ${fact}`))
    .join('\n');
}

export const fenced = (language: string, ...lines: readonly string[]): string =>
  [`\`\`\`${language}`, ...lines, '```'].join('\n');

export function page(title: string, intro: string, blocks: readonly string[]): string {
  const origin = '_`npm run docs` generates this page from the code. Do not edit it._';
  return [`# ${title}`, intro, origin, ...blocks].filter((block) => block !== '').join('\n\n');
}

/** Replaces the generated section `name` of a page that is otherwise written by hand. */
export function withSection(text: string, [name, content]: [string, string]): string {
  const section = new RegExp(
    `(?<=<!-- npm run docs: begin ${name} -->\n).*?(?=<!-- npm run docs: end -->)`,
    's',
  );
  assert(section.test(text), `the page marks its generated section "${name}"`);
  return text.replace(section, () => `\n${content}\n\n`);
}
