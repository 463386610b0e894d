import type { ZoneRow, Frame } from '../../model/frame.ts';
import { say } from '../strings/index.ts';

/** The page says "zone". Saved documents number theirs as "AZ 1" or "Data centre 1"; any other name is its author's choice. */
export function zoneName({ name }: ZoneRow): string {
  const number = /^(?:AZ|Data centre|Zone) (\d+)$/.exec(name)?.[1];
  return number === undefined ? name : say.story.zone(number);
}

/** The name of the zone `id`, or the id where the frame has no such zone. */
export function zoneNameIn({ azs: zones }: Pick<Frame, 'azs'>, id: string): string {
  return zoneName(zones.find((zone) => zone.id === id) ?? { id, name: id });
}

/** The same inside a sentence: "Cut zone 2 off". */
export function zoneInSentence(frame: Pick<Frame, 'azs'>, id: string): string {
  return say.story.inSentence(zoneNameIn(frame, id));
}

/** Statements name a zone by its id, as `zone az-1` or `az:az-1`. This gives it the name that the page shows. */
export function withZoneNames(words: string, frame: Pick<Frame, 'azs'>): string {
  return words.replaceAll(/(?:zone |可用区 ?|az:)([\w-]+)/g, (whole, id: string) =>
    frame.azs.some((zone) => zone.id === id) ? zoneInSentence(frame, id) : whole,
  );
}
