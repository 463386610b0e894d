import type { AzRow } from '../../model/frame.ts';
import { say } from '../strings/index.ts';

/** The page says "zone". Saved documents number theirs as "AZ 1" or "Data centre 1"; any other name is its author's choice. */
export function zoneName({ name }: AzRow): string {
  const number = /^(?:AZ|Data centre|Zone) (\d+)$/.exec(name)?.[1];
  return number === undefined ? name : say.story.zone(number);
}
