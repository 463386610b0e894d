import { latencyOf } from '../../model/journal.ts';
import type { WriteAndLagWindow, WriteRow } from '../../model/journal.ts';

/**
 * Returns the writes that have waited unusually long and are still unanswered at the end of the journal's window, oldest first. Some may
 * have been answered since then.
 */
export function waitingWritesIn(journal: WriteAndLagWindow | null): readonly WriteRow[] {
  return (
    journal?.writes.filter(
      (write) => write.until === null && latencyOf(write, journal.to) > journal.waitsUs,
    ) ?? []
  );
}
