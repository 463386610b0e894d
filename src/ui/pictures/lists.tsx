import type { Frame } from '../../model/frame.ts';
import { decodeRawKey, encodeRawKey } from '../../model/key.ts';
import { formatShortTs } from '../../model/ts.ts';
import { upstreamRegions } from '../base/lookup.ts';
import { refTo } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import { processTitle } from './drawing.tsx';
import { roleOrHealthText } from './status.ts';

/**
 * Lists the upstream Regions in key order, with their leaders. If a key is `followed`, the list also shows each Region's range and marks
 * that key.
 */
export function RegionList({ frame, followed }: { frame: Frame; followed: string | null }) {
  const words = say.pictures.lists;
  const regions = upstreamRegions(frame.regions);
  const followedRegion = regions.findLast(({ startKey }) => startKey <= encodeRawKey(followed ?? ''));
  return (
    <ol className="subject-list" data-parts="list:regions" data-aside="">
      {regions.map(({ id, startKey, endKey, leader }, index) => (
        <li key={id} data-parts={refTo.region(id)}>
          <b>Region {id}</b>
          {followed !== null && id === followedRegion?.id && <mark>{say.pictures.clocks.key(followed)}</mark>}
          {followed !== null && (
            <small>
              {words.keys(
                index === 0 ? '' : decodeRawKey(startKey),
                index === regions.length - 1 ? '' : decodeRawKey(endKey),
              )}
            </small>
          )}
          <small>{leader === 0 ? words.noLeader : words.ledBy(say.map.storeName(leader))}</small>
        </li>
      ))}
    </ol>
  );
}

/** The captures with their roles, and the checkpoint from which a new owner would resume. */
export function CaptureList({ frame: { captures, changefeeds } }: { frame: Frame }) {
  return (
    <ul className="subject-list">
      {captures.map(({ process, health, owner }) => (
        <li key={process} data-parts={refTo.process(process)} data-down={health !== 'up' || undefined}>
          <b>{processTitle(process)}</b>
          {(owner || health !== 'up') && <mark>{roleOrHealthText(health, say.story.stage.owner)}</mark>}
        </li>
      ))}
      {changefeeds.map(({ id, checkpointTs }) => (
        <li key={id}>
          {say.pictures.lists.saved} <b>{formatShortTs(checkpointTs)}</b>
        </li>
      ))}
    </ul>
  );
}
