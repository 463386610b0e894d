import type { ZoneRow } from '../../model/frame.ts';
import { zoneDisplayName, nameWordsEn } from '../../model/names.ts';
import { say } from '../strings/index.ts';

/** Returns a zone's display name in the page's language. */
export function zoneName(zone: ZoneRow): string {
  return zoneDisplayName(zone, say.names);
}

/** Like `zoneName`, for a narrow diagram: a numbered zone is "AZ 1" in every language. */
export function briefZoneName(zone: ZoneRow): string {
  return zoneDisplayName(zone, nameWordsEn);
}
