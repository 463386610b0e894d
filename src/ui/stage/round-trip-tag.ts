import { CROSS_CITY_MIN_US, roundTripUs } from '../../scenario/document/distances.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { rect, type Rect } from '../base/geometry.ts';
import { layoutLabels } from './layout-labels.ts';
import type { StageLayout } from './layout.ts';

const TAG_PX = { w: 90, h: 14 };

/**
 * Returns a zone's round-trip time from the client, and the box of the tag that shows it; null for a near zone, and where the column of names
 * is too narrow.
 */
export function zoneRoundTripTagOf(
  scenario: ScenarioDoc,
  layout: StageLayout,
  band: StageLayout['bands'][number],
): { us: number; box: Rect } | null {
  const { header, isCompact, isStacked } = layout;
  const { zone, box } = band;
  const { distances, clientAz } = scenario.cluster;
  const rttUs = distances === undefined ? 0 : roundTripUs(scenario, clientAz, zone.id);
  if (rttUs < CROSS_CITY_MIN_US || isCompact || isStacked) return null;
  // The tag lies on the zone's upper edge, at the end of the column of names, since the cells can fill the zone's whole height. In a low
  // zone it moves up, clear of the store's name.
  const top = Math.min(box.y - TAG_PX.h / 2, layoutLabels(layout, band, false).zone.y - TAG_PX.h);
  const tag = rect(header.x - 4 - TAG_PX.w, top, TAG_PX.w, TAG_PX.h);
  return { us: rttUs, box: tag };
}
