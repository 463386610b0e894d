import { formatTimeToMs } from '../../model/time.ts';
import type { DrawingArea } from '../base/drawing-area.ts';
import { indexesThatFit, LogEntries, LogLegend, formatWrite } from '../causes/log-entries.tsx';
import { sentenceCase } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { ackedWithoutMajority, type LogPicture as Picture } from '../subjects/log.ts';
import { useIsSpoilerHidden } from './use-is-spoiler-hidden.ts';

const LEGEND_HEIGHT_PX = 20;
const ROW_MAX_PX = 92;

/** The stand-alone picture of a Region's Raft log, with a row for each store. */
export function RaftLogPicture({ picture, area }: { picture: Picture; area: DrawingArea }) {
  const { hasLabels } = area;
  const hidesTerms = useIsSpoilerHidden('terms');
  const hasKey = hasLabels && !hidesTerms;
  const minorityAckedWrite = hidesTerms ? ackedWithoutMajority(picture) : undefined;
  // Log entries have a fixed font size, so a wide picture is scaled up as a whole.
  const scale = Math.max(1, Math.min(area.w / 700, area.em / 12));
  const [w, h] = [area.w / scale, area.h / scale];
  const rowH = Math.min(
    ROW_MAX_PX,
    (h - (hasKey || minorityAckedWrite ? LEGEND_HEIGHT_PX : 0)) / Math.max(1, picture.rows.length) - 3,
  );
  const pad = Math.round(rowH / 8);
  const nameW = hasLabels ? Math.min(140, Math.max(64, w / 4.5)) : 0;
  const indexes = indexesThatFit(picture, w - nameW, hasLabels ? undefined : 44).filter(
    (index) => !hidesTerms || !beginsTerm(picture, index),
  );
  const roles = { ...say.roles, down: say.story.stage.health.down };
  return (
    <figure
      className="log-picture"
      data-mark="log"
      style={{ width: w, height: h, scale, transformOrigin: '0 0' }}
    >
      {picture.rows.map((row) => (
        <div
          key={row.store}
          className="log-store"
          data-parts={`log:${row.store}`}
          data-role={row.role}
          style={{ height: rowH, paddingBlock: pad }}
        >
          {hasLabels && (
            <p style={{ width: nameW }}>
              <b>{sentenceCase(say.map.storeName(row.store))}</b>{' '}
              {(nameW >= 140 || rowH >= 32) &&
                (row.isAgent ? say.pictures.relay.roles.relay : roles[row.role])}
            </p>
          )}
          <LogEntries log={picture} row={row} indexes={indexes} w={w - nameW} h={rowH - 2 * pad} />
        </div>
      ))}
      {hasKey && <LogLegend hasUnapplied={picture.rows.some((row) => row.appliedTo !== undefined)} />}
      {minorityAckedWrite && (
        <figcaption className="log-told">
          {say.causes.log.toldAt(formatWrite(minorityAckedWrite), formatTimeToMs(minorityAckedWrite.at))}
        </figcaption>
      )}
    </figure>
  );
}

function beginsTerm({ rows }: Picture, index: number): boolean {
  return rows.every(({ slots }) =>
    slots.every(({ entry }) => entry?.index !== index || entry.kind === 'empty'),
  );
}
