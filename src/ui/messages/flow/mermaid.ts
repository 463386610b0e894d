import { messageContentLabel } from '../labels.ts';
import type { FlowColumn, FlowDiagram } from './columns.ts';

/**
 * Replaces the characters that Mermaid reads as syntax or HTML with its character references. A title may contain a key that the user
 * typed.
 */
function escaped(text: string): string {
  return text.replaceAll(/[#;%<>&`$\\\p{Cc}\u2028\u2029]/gu, (sign) => `#${sign.codePointAt(0)};`);
}

/** Returns the steps that have happened and their messages as the source of a Mermaid sequence diagram. */
export function flowToMermaid({ title, lanes, columns }: FlowDiagram): string {
  // Before its first message, a sequence diagram may have no lane. A Mermaid note needs a participant, so write only the title.
  if (lanes.length === 0) return `sequenceDiagram\n  title ${escaped(title)}\n`;
  const ids = lanes.map(({ id }) => id.replaceAll(/\W/g, '_'));
  const everyLane = [...new Set([ids[0], ids.at(-1)])].join();
  const linesOf = (column: FlowColumn): string[] => {
    if (column.is === 'role' || column.at === Infinity) return [];
    if (column.is === 'wait') return [`Note over ${everyLane}: ${escaped(column.lines.join(', '))}`];
    if (column.is === 'step')
      return [`Note over ${ids[column.lane ?? -1] ?? everyLane}: ${column.number}. ${escaped(column.words)}`];
    return column.arrows.map(({ from, to, message: { content, count, outcome } }) => {
      const arrow = { arrives: '->>', lost: '--x', waits: '-->' }[outcome];
      const label = messageContentLabel(content);
      const labelParts = [
        label,
        count > 1 && `×${count}`,
        content.name && content.name !== label && `(${content.name})`,
      ];
      return `${ids[from]}${arrow}${ids[to]}: ${escaped(labelParts.filter(Boolean).join(' '))}`;
    });
  };
  const lines = [
    ...lanes.map(({ name }, i) => `participant ${ids[i]} as ${escaped(name)}`),
    `Note over ${everyLane}: ${escaped(title)}`,
    ...columns.flatMap(linesOf),
  ];
  return `sequenceDiagram\n${lines.map((line) => `  ${line}\n`).join('')}`;
}
