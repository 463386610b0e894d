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

/** A text with processes named as on the stage: `store 3`, `capture A`. A capture's incarnation is named from its second on: `capture A #2`. */
export function withStageNames(words: string): string {
  return words
    .replaceAll(/(?<![\w=-])(?:r-)?store-(\d+)\b/g, 'store $1')
    .replaceAll(
      /(?<![\w=-])capture-([a-z])(?:#(\d+))?(?![\w-])/g,
      (_, letter: string, life = '1') => `capture ${letter.toUpperCase()}${life === '1' ? '' : ` #${life}`}`,
    );
}
