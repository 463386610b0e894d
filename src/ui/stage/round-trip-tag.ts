import { CROSS_CITY_MIN_US, roundTripUs } from '../../scenario/document/distances.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { rect, type Rect } from '../base/geometry.ts';
import type { StageLayout } from './layout.ts';

const TAG_WIDTH_PX = 90;

/** Returns a zone's round-trip time from the client, and the box of the tag that shows it; null for a near zone, and on a phone, which has no room. */
export function zoneRoundTripTagOf(
  scenario: ScenarioDoc,
  { header, isStacked }: StageLayout,
  { zone, box }: StageLayout['bands'][number],
): { us: number; box: Rect } | null {
  const { distances, clientAz } = scenario.cluster;
  const rttUs = distances === undefined ? 0 : roundTripUs(scenario, clientAz, zone.id);
  // The tag lies on the zone's upper edge, at the end of the column of names, since the cells can fill the zone's whole height.
  const tag = rect(header.x - 4 - TAG_WIDTH_PX, box.y - 7, TAG_WIDTH_PX, 14);
  return rttUs < CROSS_CITY_MIN_US || isStacked ? null : { us: rttUs, box: tag };
}
