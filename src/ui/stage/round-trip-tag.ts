import { CROSS_CITY_MIN_US, roundTripUs } from '../../scenario/document/distances.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { rect, type Rect } from '../base/geometry.ts';
import type { StageLayout } from './layout.ts';

/** Returns a zone's round-trip time from the client, and the box of the tag that shows it; null for a near zone. */
export function zoneRoundTripTagOf(
  scenario: ScenarioDoc,
  { header }: StageLayout,
  { zone, box }: StageLayout['bands'][number],
): { us: number; box: Rect } | null {
  const { distances, clientAz } = scenario.cluster;
  const rttUs = distances === undefined ? 0 : roundTripUs(scenario, clientAz, zone.id);
  // The zones' names fill their column, so the tag is placed between the rows of cells.
  return rttUs < CROSS_CITY_MIN_US ? null : { us: rttUs, box: rect(header.x - 4, box.y - 7, 112, 14) };
}
