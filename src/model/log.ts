import type { TraceRecord } from './trace.ts';

/** A line of the page's log: a record, and how many like it the line stands for. */
export interface LogLine {
  readonly record: TraceRecord;
  readonly count: number;
}

export interface LogWindow {
  /** Oldest first. */
  readonly lines: readonly LogLine[];
  /** The kept records that match the filter, whether they matter or not. */
  readonly matched: number;
  /** Older records than those searched are no longer kept. */
  readonly isPartial: boolean;
}

/** Text in quotation marks. The capture makes `split` return it at the odd indexes. */
const QUOTED = /("(?:[^"\\]|\\.)*"|“[^”]*”)/;

/**
 * Names the processes in a text as the stage does: `store 3`, `capture A`, and `capture A #2` after a restart. Quoted text is left alone,
 * since it may be a key or value that a visitor typed.
 */
export function withStageNames(words: string): string {
  return words
    .split(QUOTED)
    .map((part, i) => (i % 2 === 0 ? renamed(part) : part))
    .join('');
}

function renamed(words: string): string {
  return words
    .replaceAll(/(?<![\w=-])(?:r-)?store-(\d+)\b/g, 'store $1')
    .replaceAll(
      /(?<![\w=-])capture-([a-z])(?:#(\d+))?(?![\w-])/g,
      (_, letter: string, life = '1') => `capture ${letter.toUpperCase()}${life === '1' ? '' : ` #${life}`}`,
    );
}
