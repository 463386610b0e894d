import type { ConsoleAnswer, RowStatement } from '../../model/words/clients.ts';

const VALUE_CHARS_MAX = 32;
const ROWS_MAX = 3;

/** Shortens the values and rows of a client's answer to what a headline has room for. The console prints the whole answer. */
export function shortenedAnswer(answer: ConsoleAnswer): ConsoleAnswer {
  switch (answer[0]) {
    case 'answer.read':
      return [answer[0], shortened(answer[1]), answer[2]];
    case 'answer.served':
      return [answer[0], answer[1] && shortened(answer[1]), answer[2], answer[3], answer[4]];
    case 'answer.not-swapped':
      return [answer[0], answer[1] && shortened(answer[1])];
    case 'answer.all-read':
      return [answer[0], ...firstRows(answer[1], answer[2])];
    case 'answer.scanned':
      return [answer[0], answer[1], answer[2], ...firstRows(answer[3], answer[4])];
    default:
      return answer;
  }
}

function firstRows(rows: readonly RowStatement[], more: number): [RowStatement[], number] {
  const first = rows.slice(0, ROWS_MAX).map((row): RowStatement => {
    if (row[0] === 'row.pair') return [row[0], row[1], shortened(row[2])];
    return row[0] === 'row.version' ? [row[0], row[1], row[2] && shortened(row[2]), row[3]] : row;
  });
  return [first, more + rows.length - first.length];
}

/** Cuts a long value, and drops the dots that pad a workload's values. */
function shortened(value: string): string {
  return value.length <= VALUE_CHARS_MAX ? value : `${value.slice(0, VALUE_CHARS_MAX).replace(/\.+$/, '')}…`;
}
