import { roundTripUs } from '../../scenario/document/distances.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { rect } from '../base/geometry.ts';
import { formatRoundTrip } from '../strings/format.ts';
import type { StageLayout, ZoneBand } from './layout.ts';
import type { Frame } from '../../model/frame.ts';
import { whereLeadersAre } from '../../model/placement/leader-zones.ts';
import { textWidth } from '../base/text-width.ts';
import { zoneName } from '../base/zone-name.ts';
import { say } from '../strings/index.ts';

const TAG_HEIGHT_PX = 14;

/**
 * Describes the round trips from a zone to the other zones of the diagram: their range, as labels from the longest to the shortest, and a
 * line for each zone. Null if there is no other zone.
 */
export function zoneRoundTripsOf(scenario: ScenarioDoc, { bands }: StageLayout, { zone }: ZoneBand) {
  const trips = bands.flatMap(({ zone: other }) =>
    other.id === zone.id ? [] : { name: zoneName(other), us: roundTripUs(scenario, zone.id, other.id) },
  );
  if (trips.length === 0) return null;
  const words = say.story.stage;
  const all = trips.map(({ us }) => us);
  const [least, most] = [formatRoundTrip(Math.min(...all)), formatRoundTrip(Math.max(...all))];
  const range = least === most ? most : `${Number.parseFloat(least)}–${most}`;
  return {
    labels: [words.roundTrip(range), range, range.replace(' ', '')],
    lines: trips.map(({ name, us }) => words.roundTripTo(name, formatRoundTrip(us))),
  };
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
  const tag = rect(header.x + 4, box.y - TAG_HEIGHT_PX / 2, textWidth(words, { px: 11 }) + 14, TAG_HEIGHT_PX);
  return { words, box: box.h / lines.length >= RULE_TAG_ROW_PX ? tag : null };
}
