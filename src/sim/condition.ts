import type { FaultEffect, LinkEndpoint } from '../model/fault-effect.ts';
import type { ZoneId, ProcessId } from '../model/ids.ts';
import type { WriteRefusal } from '../model/target-errors.ts';
import type { SimTime } from '../model/time.ts';

interface ActiveFault {
  readonly id: string;
  readonly since: SimTime;
  readonly effects: readonly FaultEffect[];
}

/** Condition of one direction of a link. */
export interface LinkCondition {
  readonly cut: boolean;
  readonly addUs: number;
  readonly lossPpm: number;
}

const HEALTHY_LINK: LinkCondition = { cut: false, addUs: 0, lossPpm: 0 };

/**
 * The set of active faults, from which the condition of each link, disk, lane and clock is computed. Healing removes one fault; the effects
 * of the others remain.
 */
export class FaultConditions {
  private faults: readonly ActiveFault[] = [];

  get active(): readonly ActiveFault[] {
    return this.faults;
  }

  begin(id: string, effects: readonly FaultEffect[], now: SimTime): void {
    this.faults = [...this.faults.filter((fault) => fault.id !== id), { id, since: now, effects }];
  }

  heal(id: string): boolean {
    const remainingFaults = this.faults.filter((fault) => fault.id !== id);
    const wasRemoved = remainingFaults.length !== this.faults.length;
    this.faults = remainingFaults;
    return wasRemoved;
  }

  link(from: ProcessId, fromZone: ZoneId, to: ProcessId, toZone: ZoneId): LinkCondition {
    if (this.faults.length === 0) return HEALTHY_LINK;
    let isCut = false;
    let addedDelayUs = 0;
    let lossPpm = 0;
    for (const fault of this.faults) {
      for (const effect of fault.effects) {
        if (effect.type !== 'link-cut' && effect.type !== 'link-slow' && effect.type !== 'link-lossy')
          continue;
        if (!matchesEndpoint(effect.from, from, fromZone) || !matchesEndpoint(effect.to, to, toZone))
          continue;
        if (effect.type === 'link-cut') isCut = true;
        else if (effect.type === 'link-slow') addedDelayUs += effect.addUs;
        else lossPpm += effect.lossPpm;
      }
    }
    return { cut: isCut, addUs: addedDelayUs, lossPpm };
  }

  /** Returns the extra time of a process's fsync in µs, or null while its disk is stalled. */
  disk(process: ProcessId): number | null {
    let addedDelayUs = 0;
    for (const fault of this.faults) {
      for (const effect of fault.effects) {
        if (effect.type === 'disk-stalled' && effect.process === process) return null;
        if (effect.type === 'disk-slow' && effect.process === process) addedDelayUs += effect.addUs;
      }
    }
    return addedDelayUs;
  }

  refusals(process: ProcessId): readonly WriteRefusal[] {
    return this.faults.flatMap(({ effects }) =>
      effects.flatMap((each) => (each.type === 'writes-refused' && each.process === process ? [each] : [])),
    );
  }

  diskLies(process: ProcessId): boolean {
    return this.faults.some(({ effects }) =>
      effects.some((each) => each.type === 'disk-lies' && each.process === process),
    );
  }

  /**
   * Returns whether a process's work queue (lane) is stalled as a whole, or only for its work with `tag`; null if neither. A stall of
   * `scan` also applies to the lanes `scan/0`, `scan/1` ….
   */
  laneStall(process: ProcessId, lane: string, tag: string): 'lane' | 'tag' | null {
    let found: 'tag' | null = null;
    for (const fault of this.faults) {
      for (const effect of fault.effects) {
        if (effect.type !== 'lane-stalled' || effect.process !== process) continue;
        if (effect.lane !== lane && !lane.startsWith(`${effect.lane}/`)) continue;
        if (effect.tag === undefined) return 'lane';
        if (effect.tag === tag) found = 'tag';
      }
    }
    return found;
  }

  /** Returns the extra time that faults add to each batch of work in a process's work queue (lane). */
  laneDelayUs(process: ProcessId, lane: string): number {
    let addedDelayUs = 0;
    for (const fault of this.faults)
      for (const effect of fault.effects)
        if (effect.type === 'lane-slow' && effect.process === process && effect.lane === lane)
          addedDelayUs += effect.addUs;
    return addedDelayUs;
  }

  /** Wall clock minus true time, µs, from the active clock faults. */
  clockOffsetUs(process: ProcessId, now: SimTime): number {
    let offset = 0;
    for (const fault of this.faults) {
      for (const effect of fault.effects) {
        if (effect.type !== 'clock-skew' || effect.process !== process) continue;
        offset += effect.offsetUs + Math.floor(((now - fault.since) * effect.driftPpm) / 1_000_000);
      }
    }
    return offset;
  }

  clone(): FaultConditions {
    const copy = new FaultConditions();
    copy.faults = this.faults;
    return copy;
  }
}

export function matchesEndpoint(endpoint: LinkEndpoint, process: ProcessId, zone: ZoneId): boolean {
  return endpoint === process || (endpoint.startsWith('az:') && endpoint.slice(3) === zone);
}
