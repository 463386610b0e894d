import { describe } from '../../model/describe.ts';
import { formatTimeToMs } from '../../model/time.ts';
import type { TraceRecord } from '../../model/trace.ts';
import type { ExportRecording, RecordedStep } from './recording.ts';

/** The pattern with which ShiViz parses a line. It is written as the first line of the file. */
export const SHIVIZ_REGEX = '(?<at>[0-9.]+ s) (?<host>\\S+) (?<clock>\\{[^}]*\\}) (?<event>.*)';

/**
 * Formats a recording as a ShiViz log: one event per line, with the vector clock of its process. Delivered messages and steps with a trace
 * record get a line; other steps only pass their clocks on. With `kinds`, only steps with such a record get one.
 */
export function formatShivizLog(
  recording: ExportRecording,
  kinds: ReadonlySet<string> | null,
): readonly string[] {
  const lines: string[] = [SHIVIZ_REGEX, ''];
  /** The current vector clock of each process (`clocksByHost`), and the clock at the end of each step (`clocksByItem`). */
  const clocksByHost = new Map<string, Map<string, number>>();
  const clocksByItem = new Map<number, ReadonlyMap<string, number>>();
  for (const step of recording.steps) {
    const { item } = step;
    const vectorClock = clocksByHost.get(item.process) ?? new Map<string, number>();
    clocksByHost.set(item.process, vectorClock);
    for (const [host, time] of clocksByItem.get(item.cause) ?? []) {
      if (host !== item.process) vectorClock.set(host, Math.max(time, vectorClock.get(host) ?? 0));
    }
    const words = wordsOf(step, kinds);
    if (words !== null) {
      vectorClock.set(item.process, (vectorClock.get(item.process) ?? 0) + 1);
      const ownCounter = vectorClock.get(item.process) ?? 0;
      const otherCounters = [...vectorClock].filter(([host]) => host !== item.process);
      const text = JSON.stringify(Object.fromEntries([[item.process, ownCounter], ...otherCounters]));
      lines.push(`${formatTimeToMs(item.at)} ${item.process} ${text} ${words}`);
    }
    clocksByItem.set(item.seq, new Map(vectorClock));
  }
  return lines;
}

/** Describes one handled queue item as a line of the ShiViz log; null if the item has nothing to show. */
function wordsOf({ item, records }: RecordedStep, kinds: ReadonlySet<string> | null): string | null {
  const shownRecords = kinds === null ? records : records.filter((each) => kinds.has(each.event.kind));
  const descriptions = shownRecords.map((each: TraceRecord) => describe(each.event).replaceAll(/\s+/g, ' '));
  if (item.message === null || kinds !== null)
    return descriptions.length === 0 ? null : descriptions.join('; ');
  const { label, from, dropped } = item.message;
  if (dropped) return descriptions.length === 0 ? null : descriptions.join('; ');
  return [`${label} from ${from}`, ...descriptions].join('; ');
}
