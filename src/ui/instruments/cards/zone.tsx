import type { ZoneId } from '../../../model/ids.ts';
import type { Frame } from '../../../model/frame.ts';
import { isCut } from '../map/paint-zones.ts';
import { zoneName } from '../../base/zone-name.ts';
import { say } from '../../strings/index.ts';

/** The zone a server stands in, which the lane draws outside all zones, and whether that zone is cut off. */
export function Zone({ frame, zone: wanted }: { frame: Frame; zone: ZoneId | undefined }) {
  const zone = frame.azs.find(({ id }) => id === wanted);
  if (zone === undefined) return null;
  const cut = isCut({ frame }, zone.id);
  return (
    <span className={`shrink-0 text-2xs whitespace-nowrap ${cut ? 'font-semibold text-bad' : 'text-ink-3'}`}>
      {cut ? say.lane.zoneCut(zoneName(zone)) : zoneName(zone)}
    </span>
  );
}
