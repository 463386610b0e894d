import { CROSS_CITY_MIN_US, roundTripUs } from '../../scenario/document/distances.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { rect, type Rect } from '../base/geometry.ts';
import { layoutLabels } from './layout-labels.ts';
import type { StageLayout, ZoneBand } from './layout.ts';
import type { Frame } from '../../model/frame.ts';
import { whereLeadersAre } from '../../model/placement/leader-zones.ts';
import { textWidth } from '../base/text-width.ts';
import { zoneName } from '../base/zone-name.ts';
import { say } from '../strings/index.ts';

const TAG_PX = { w: 90, h: 14 };

/**
 * Returns a zone's round-trip time from the client, and the box of the tag that shows it; null for a near zone, and where the column of names
 * is too narrow.
 */
export function zoneRoundTripTagOf(
  scenario: ScenarioDoc,
  layout: StageLayout,
  band: ZoneBand,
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

/** The least height of a store's row that leaves room above its cells for the tag of the zone's rule for leaders. */
const RULE_TAG_ROW_PX = 36;

export function leaderRuleOf({ pd }: Frame, zone: string): 'in' | 'out' | undefined {
  const where = whereLeadersAre(
    pd.flatMap(({ leaderZones = [] }) => leaderZones),
    zone,
  );
  return where === 'any' ? undefined : where;
}

/** Returns the text of a zone's rule for leaders, and the box of its tag if the zone is high enough; null without a rule. */
export function leaderRuleTagOf(frame: Frame, { header }: StageLayout, { zone, box, lines }: ZoneBand) {
  const rule = leaderRuleOf(frame, zone.id);
  if (rule === undefined) return null;
  const words = `${zoneName(zone)}: ${say.story.stage.leaderRule[rule]}`;
  const tag = rect(header.x + 4, box.y - TAG_PX.h / 2, textWidth(words, { px: 11 }) + 14, TAG_PX.h);
  return { words, box: box.h / lines.length >= RULE_TAG_ROW_PX ? tag : null };
}
