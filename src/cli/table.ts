import { formatCount } from '../model/words/amounts.ts';

/** Formats rows as aligned columns, two spaces apart. The columns whose indexes are in `right` are right-aligned. */
export function formatTable(rows: readonly (readonly string[])[], right: readonly number[] = []): string {
  const widths: number[] = [];
  for (const row of rows)
    for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, cell.length);
  return rows
    .map((row) =>
      row
        .map((cell, i) => (right.includes(i) ? cell.padStart(widths[i] ?? 0) : cell.padEnd(widths[i] ?? 0)))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}

/** Formats a number with its digits in groups of three: `1234567` as `1,234,567`. */
export function groupDigits(value: number): string {
  return formatCount(value);
}

/**
 * Wraps text at spaces into lines of at most `width` characters; a longer word stays whole. Lines after the first are then indented by
 * `indent`.
 */
export function wrapText(text: string, width: number, indent: number): string {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(' ')) {
    if (line !== '' && line.length + 1 + word.length > width) {
      lines.push(line);
      line = word;
    } else {
      line = line === '' ? word : `${line} ${word}`;
    }
  }
  lines.push(line);
  return lines.join(`\n${' '.repeat(indent)}`);
}

export function formatMs(ms: number): string {
  return `${ms.toFixed(ms < 100 ? 2 : 0)} ms`;
}

export function formatMsAsSeconds(ms: number): string {
  return `${(ms / 1_000).toFixed(3)} s`;
}
