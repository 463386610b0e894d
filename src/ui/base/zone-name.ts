import type { ZoneRow, Frame } from '../../model/frame.ts';
import { NUMBERED_ZONE, withZonesNamed } from '../../model/log.ts';
import { say } from '../strings/index.ts';

/**
 * Returns a zone's display name. "Zone 1" and "Data centre 1", as saved documents have them, become the page's "AZ 1"; any other name is
 * kept.
 */
export function zoneName({ name }: ZoneRow): string {
  const number = NUMBERED_ZONE.exec(name)?.[1];
  return number === undefined ? name : say.story.zone(number);
}

/** Like `zoneName`, for a narrow diagram: a numbered zone is "AZ 1" in every language. */
export function briefZoneName({ name }: ZoneRow): string {
  return name.replace(NUMBERED_ZONE, 'AZ $1');
}

/** Returns the display name of the zone `id`, or the id if the frame has no such zone. */
export function zoneNameIn({ azs: zones }: Pick<Frame, 'azs'>, id: string): string {
  return zoneName(zones.find((zone) => zone.id === id) ?? { id, name: id });
}

/** Replaces the zone ids in a text (`zone az-1`, `az:az-1`) by the names that the page shows. */
export function withZoneNames(words: string, frame: Pick<Frame, 'azs'>): string {
  return withZonesNamed(words, frame.azs, (id) => zoneNameIn(frame, id));
}
