/** Formats counts, durations and sizes for English sentences. */

export function formatCount(count: number): string {
  return String(count).replaceAll(/\B(?=(\d{3})+$)/g, ',');
}

export function countWithNoun(count: number, noun: string): string {
  return `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`;
}

/** Joins parts as in “a, b and c”. */
export function listed(parts: readonly string[]): string {
  return parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;
}

const SMALL_NUMBER_WORDS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

/** Spells a count below ten as a word, and formats a larger one in digits. */
export function spellCount(count: number): string {
  return SMALL_NUMBER_WORDS[count] ?? formatCount(count);
}

/** Formats a duration in ms for a sentence: `4.3 ms`, `86 ms`, `0.5 s`, `9.9 s`, `60 s`, `59 min`. */
export function formatRoundedMs(ms: number): string {
  if (ms === 0) return '0 s';
  if (ms < 10) return `${ms.toFixed(1)} ms`;
  if (ms < 400) return `${Math.round(ms)} ms`;
  if (ms >= 600_000) return `${Math.round(ms / 60_000)} min`;
  return `${(ms / 1_000).toFixed(1).replace(/(?<=\d\d)\.0$/, '')} s`;
}

/** Formats a configured staleness without rounding: `200 ms`, `1.5 s`, `5 s`. */
export function formatStaleness(us: number): string {
  return us < 1_000_000 ? `${us / 1_000} ms` : `${us / 1_000_000} s`;
}

/** Formats bytes as kilobytes: `0.3 kB`, `16 kB`. */
export function kilobytes(bytes: number): string {
  return `${bytes < 10_000 ? (bytes / 1_000).toFixed(1) : formatCount(Math.round(bytes / 1_000))} kB`;
}
