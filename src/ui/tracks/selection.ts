import type { EntityRef } from '../../model/inspection.ts';
import type { SimTime } from '../../model/time.ts';
import type { TrackId } from '../../model/tracks.ts';
import type { Reading } from '../../tracks/pen.ts';
import { lagSampleOfRef, refTo, regionOfRef, storeOfRef, trackOfRef, writeOfRef } from '../base/refs.ts';
import type { Controller } from '../state/controller.ts';

/** Returns the tracks that stand for a selection. A replica has two: its Region's and its store's. */
export function tracksOfSelection(ref: EntityRef | null): TrackId[] {
  if (ref === null || lagSampleOfRef(ref) !== null) return [];
  if (writeOfRef(ref) !== null) return ['writes'];
  const [region, store] = [regionOfRef(ref), storeOfRef(ref)];
  if (region !== null) return [refTo.region(region), ...(store === null ? [] : [refTo.store(store)])];
  return [trackOfRef(ref)];
}

/** Returns what a track stands for on the page; null if it is nothing that can be selected. */
export function selectionOfTrack(id: TrackId): EntityRef | null {
  return id.includes(':') ? id : null;
}

/** Pauses at a time, and selects what a place in the Timeline stands for. */
export function goToReading(controller: Controller, reading: Reading | null, at: SimTime): void {
  controller.pauseAt(at);
  if (reading === null) return;
  const { lag, write, track } = reading;
  const ref = (lag && refTo.lag(lag)) ?? (write && refTo.write(write)) ?? selectionOfTrack(track);
  if (ref !== null) controller.select(ref);
}
