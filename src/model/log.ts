import type { TraceRecord } from './trace.ts';

/** A line of the page's log: a trace record, and the number of similar records that the line represents. */
export interface LogLine {
  readonly record: TraceRecord;
  readonly count: number;
  /** How many further requests or senders, besides that of `record`, the merged records concern. */
  readonly others?: number;
  /** For a deadlock, the names of its transactions in the order of the cycle; null for a workload's transaction, which has no name. */
  readonly txnNames?: readonly (string | null)[];
}

export interface LogWindow {
  /** The log lines, oldest first. */
  readonly lines: readonly LogLine[];
  /** The number of retained trace records that match the log's filter, including those too minor to be listed. */
  readonly matched: number;
  /** True if older records have been discarded, so the search did not cover the whole run. */
  readonly isPartial: boolean;
}

/** Matches text in quotation marks. The capture group makes `split` return that text at the odd indexes. */
const QUOTED_TEXT_PATTERN = /("(?:[^"\\]|\\.)*"|“[^”]*”)/;

/**
 * Names the processes in a text as the page's cluster drawing does: `store 3`, `capture A`, and `capture A #2` after a restart. Quoted text
 * is left alone, since it may be a key or value that a user typed.
 */
export function withDisplayNames(words: string): string {
  return words
    .split(QUOTED_TEXT_PATTERN)
    .map((part, i) => (i % 2 === 0 ? renamed(part) : part))
    .join('');
}

/** Matches the default name of a zone, in any release's spelling, and captures its number. */
export const NUMBERED_ZONE = /^(?:AZ|Data centre|Zone) (\d+)$/;

/** Replaces the IDs of these zones in a text (`zone az-1`, `az:az-1`) with their names. */
export function withZonesNamed(
  words: string,
  zones: readonly { readonly id: string }[],
  nameOf: (id: string) => string,
): string {
  return words.replaceAll(/(?:zone |可用区 ?|az:)([\w-]+)/g, (whole, id: string) =>
    zones.some((zone) => zone.id === id) ? nameOf(id) : whole,
  );
}

function renamed(words: string): string {
  return words
    .replaceAll(/(?<![\w=-])(?:r-)?store-(\d+)\b/g, 'store $1')
    .replaceAll(
      /(?<![\w=-])capture-([a-z])(?:#(\d+))?(?![\w-])/g,
      (_, letter: string, incarnation = '1') =>
        `capture ${letter.toUpperCase()}${incarnation === '1' ? '' : ` #${incarnation}`}`,
    );
}
