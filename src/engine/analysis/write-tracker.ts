import { InFlightMap } from '../../base/in-flight.ts';
import type { RegionId } from '../../model/ids.ts';
import type { EventOf, TraceEvent } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';

/** A timestamped write that took effect, because some peer applied its entry. */
export interface EffectiveWrite {
  readonly upstream: boolean;
  readonly region: RegionId;
  readonly ts: Ts;
  readonly sourceTs: Ts;
}

interface Proposed {
  readonly term: number;
  readonly writes: EffectiveWrite[];
}

/**
 * Pairs each timestamped write in a leader's log with the first apply of its entry. A write whose entry was replaced never took effect, and
 * is forgotten once its log index has been applied.
 */
export class WriteTracker {
  private readonly regions = new Map<RegionId, InFlightMap<number, Proposed>>();

  /** `visit` is called for each write that takes effect with this event. */
  observe(event: TraceEvent, visit: (write: EffectiveWrite) => void): void {
    const { kind } = event;
    if (kind === 'raw.proposed') this.onProposed(event);
    else if (kind === 'raft.applied') this.onApplied(event, visit);
    else if (kind === 'region.merge-committed') this.regions.delete(event.source);
  }

  /** The number of writes that are in a log but not yet applied on any peer. */
  pending(): number {
    let count = 0;
    for (const region of this.regions.values())
      for (const entry of region.values()) count += entry.writes.length;
    return count;
  }

  clone(): WriteTracker {
    const copy = new WriteTracker();
    for (const [id, entries] of this.regions) {
      // Copy each entry's list of writes, because it still grows while the request is being proposed.
      const copiedProposals = new InFlightMap<number, Proposed>();
      for (const [index, { term, writes }] of entries)
        copiedProposals.set(index, { term, writes: writes.slice() });
      copy.regions.set(id, copiedProposals);
    }
    return copy;
  }

  private onProposed(event: EventOf<'raw.proposed'>): void {
    let region = this.regions.get(event.region);
    if (region === undefined) {
      region = new InFlightMap();
      this.regions.set(event.region, region);
    }
    const write: EffectiveWrite = {
      upstream: event.cluster === 'upstream',
      region: event.region,
      ts: event.ts,
      sourceTs: event.sourceTs,
    };
    const knownProposal = region.get(event.index);
    if (knownProposal !== undefined && knownProposal.term === event.term) knownProposal.writes.push(write);
    else {
      region.delete(event.index);
      region.set(event.index, { term: event.term, writes: [write] });
    }
  }

  private onApplied(event: EventOf<'raft.applied'>, visit: (write: EffectiveWrite) => void): void {
    const region = this.regions.get(event.region);
    if (region === undefined || region.size === 0) return;
    for (let i = 0; i < event.terms.length; i++) {
      const index = event.from + i;
      const entry = region.get(index);
      if (entry === undefined) continue;
      region.delete(index);
      if (entry.term === event.terms[i]) for (const write of entry.writes) visit(write);
    }
  }
}
