import { latencyOf } from '../../model/journal.ts';
import type { JournalWindow, WriteRow } from '../../model/journal.ts';

/** The writes that wait, oldest first, as of the journal's end: what was under way then may have been answered since. */
export function waitingIn(journal: JournalWindow | null): readonly WriteRow[] {
  return (
    journal?.writes.filter(
      (write) => write.until === null && latencyOf(write, journal.to) > journal.waitsUs,
    ) ?? []
  );
}
