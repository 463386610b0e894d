import { shortValue } from '../base/short-text.ts';
import { fitTextToWidth, textWidth } from '../base/text-width.ts';
import { say } from '../strings/index.ts';
import { isEntryUnapplied, type LogPicture, type LogRow, type LogSlot } from '../subjects/log.ts';
import { regionChangeOf, type ReplicaLogEntry, type KeyWrite } from '../subjects/replicas.ts';
import './log.css';

/** The width that a log entry needs to show a short write. */
const ENTRY_SLOT_PX = 58;
/** A log entry shorter than this shows only one line of text. */
const TWO_LINES_PX = 34;

/** Returns the width of a Raft log entry, in units of a write's width. An entry such as CommitMerge is wider, to fit its name. */
export function entryWidthInSlots({ rows }: LogPicture, index: number): number {
  return rows.some(({ slots }) => slots.some(({ entry }) => entry?.index === index && regionChangeOf(entry)))
    ? 1.7
    : 1;
}

export function totalWidthInSlots(log: LogPicture, indexes: readonly number[]): number {
  return indexes.reduce((sum, index) => sum + entryWidthInSlots(log, index), 0);
}

/** Returns the log indexes that fit into `width` pixels, but at least the first two of `log.indexes`, in ascending order. */
export function indexesThatFit(log: LogPicture, width: number, slotPx = ENTRY_SLOT_PX): number[] {
  return log.indexes
    .filter((_, i) => i < 2 || totalWidthInSlots(log, log.indexes.slice(0, i + 1)) <= width / slotPx)
    .toSorted((a, b) => a - b);
}

/** Formats a write as `a=1`. A key of more than six characters is usually shortened to its first two. */
export function formatWrite({ key, value }: KeyWrite): string {
  const valueText = value === null ? '∅' : shortValue(value);
  // A value written by a workload already begins with its key, so do not repeat the key.
  return valueText.startsWith(`${key}=`)
    ? valueText
    : `${key.length > 6 ? key.slice(0, 2) : key}=${valueText}`;
}

interface EntriesProps {
  readonly log: LogPicture;
  readonly row: LogRow;
  readonly indexes: readonly number[];
  readonly w: number;
  readonly h: number;
}

/** One store's Raft log entries. The colour is the term, hollow is in memory and filled is on disk. A line is drawn after the commit index. */
export function LogEntries({ log, row, indexes, w, h }: EntriesProps) {
  const maxCommitIndex = Math.max(...log.rows.map(({ commit }) => commit));
  const slots = indexes.flatMap((index) => row.slots.filter((slot) => slot.index === index));
  const lastCommitted = indexes.findLast((index) => index <= row.commit);
  const slotW = w / Math.max(1, totalWidthInSlots(log, indexes));
  return (
    <ol className="log-entries" aria-label={say.causes.log.of(log.region, row.store)} data-store={row.store}>
      {slots.map((slot, i) => {
        const state = stateOf(slot, row, maxCommitIndex);
        const width = slotW * entryWidthInSlots(log, slot.index);
        return (
          <li
            key={slot.index}
            style={{ flexBasis: width }}
            data-commit={slot.index === lastCommitted || undefined}
            data-folded={(state !== null && slot.index > (indexes[i - 1] ?? Infinity) + 1) || undefined}
          >
            {state !== null && (
              <EntryBox
                slot={slot}
                state={state}
                isCommitted={slot.index <= row.commit}
                waits={slot.entry !== null && isEntryUnapplied(row, slot.index)}
                w={width - 10}
                h={h}
              />
            )}
          </li>
        );
      })}
    </ol>
  );
}

type State = keyof typeof say.causes.log.states;

function stateOf({ index, entry, lost }: LogSlot, { last }: LogRow, committed: number): State | null {
  if (entry !== null) return entry.onDiskAt === null ? 'memory' : 'disk';
  if (lost !== null) return 'lost';
  return index > last && index <= committed ? 'missing' : null;
}

interface BoxProps {
  readonly slot: LogSlot;
  readonly state: State;
  readonly isCommitted: boolean;
  /** True if the entry is waiting to be applied. */
  readonly waits: boolean;
  readonly w: number;
  readonly h: number;
}

function EntryBox({ slot: { index, entry, lost }, state, isCommitted, waits, w, h }: BoxProps) {
  const words = say.causes.log;
  const shownEntry = entry ?? lost;
  const overwrittenLabel = entry === null || lost === null ? undefined : logEntryLabel(lost).text;
  const label = logEntryLabel(shownEntry, w);
  const stateLabel = state === 'memory' || state === 'lost' ? words.states[state] : null;
  const term = shownEntry === null || shownEntry.kind === 'empty' ? null : words.term(shownEntry.term);
  const notes = overwrittenLabel === undefined ? [stateLabel, term] : [overwrittenLabel];
  const ariaLabel = words.entry(
    index,
    logEntryLabel(shownEntry).text,
    words.states[state],
    isCommitted,
    waits,
  );
  return (
    <span
      className="log-entry"
      data-parts={`entry:${partOf(shownEntry) ?? state}`}
      data-change={regionChangeOf(shownEntry)}
      data-unapplied={waits || undefined}
      data-state={state}
      data-term={shownEntry === null ? undefined : shownEntry.term % 4}
    >
      <span className="sr-only">
        {overwrittenLabel === undefined ? ariaLabel : `${ariaLabel}, ${words.overwrote(overwrittenLabel)}`}
      </span>
      {h >= 13 && (
        <b aria-hidden="true" data-write={label.isWrite || undefined}>
          {label.text}
        </b>
      )}
      {h >= TWO_LINES_PX && shownEntry !== null && (
        <small aria-hidden="true" data-struck={overwrittenLabel !== undefined || undefined}>
          {notes.find((note) => note !== null && textWidth(note, { px: 11 }) + 2 <= w)}
        </small>
      )}
    </span>
  );
}

function partOf(entry: ReplicaLogEntry | null): string | undefined {
  return entry?.write ? String(entry.write.value) : regionChangeOf(entry);
}

/** Returns a log entry's label: its write, or the value alone, if that fits into `w` pixels, or else its kind. */
export function logEntryLabel(
  entry: ReplicaLogEntry | null,
  w = Infinity,
): { text: string; isWrite: boolean } {
  const font = { px: 12, weight: 500 };
  const write = entry?.write;
  const values = write ? [formatWrite(write), write.value === null ? '∅' : shortValue(write.value)] : [];
  const value = values.find((each) => each !== '' && textWidth(each, { ...font, mono: true }) <= w - 2);
  const names = namesOf(entry);
  const name = names.find((each) => textWidth(each, font) <= w - 2);
  return {
    text: value ?? name ?? fitTextToWidth(names.at(-1) ?? '', font, w - 2),
    isWrite: value !== undefined,
  };
}

/** Returns alternative names for a log entry's kind, from the longest to the shortest. */
function namesOf(entry: ReplicaLogEntry | null): readonly string[] {
  const words = say.causes.log;
  if (entry === null) return [words.states.missing];
  const { kind, term } = entry;
  return kind === 'empty' ? [words.termBegins(term), words.term(term), `t${term}`] : words.kinds[kind];
}

/** The legend of the Raft log picture: what hollow, filled, the line and stripes mean. */
export function LogLegend({ hasUnapplied }: { hasUnapplied: boolean }) {
  const { states, committed, unapplied } = say.causes.log;
  return (
    <span className="log-key" aria-hidden="true">
      <i data-state="disk" /> {states.disk} <i data-state="memory" /> {states.memory} <i data-commit="" />{' '}
      {committed}
      {hasUnapplied && (
        <>
          <i data-striped="" /> {unapplied}
        </>
      )}
    </span>
  );
}
