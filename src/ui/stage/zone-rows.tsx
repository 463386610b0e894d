import { Fragment } from 'react';
import type { Action } from '../../model/command.ts';
import type { PeerRow, RegionRow, StoreRow } from '../../model/frame.ts';
import { TS_ZERO } from '../../model/ts.ts';
import { FAR_US, roundTripUs } from '../../scenario/document/distances.ts';
import { distanceWords, lettersOf, shortTs } from '../strings/format.ts';
import { refTo } from '../base/refs.ts';
import { cutOf } from '../base/cut-zones.ts';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { peersByStore, regionsById, upstreamRegions } from '../base/lookup.ts';
import { zoneName } from '../base/zone-name.ts';
import type { Column } from './key-axis.ts';
import { gutterOf } from './layout.ts';
import type { Band, Line } from './layout.ts';
import { xOfWrite } from './scene.ts';
import { actAlone } from '../state/act-alone.ts';
import { usePage } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { isHeated } from '../subjects/for-story.ts';
import { place, Spot } from './spot.tsx';
import type { RowProps } from './spot.tsx';

/** Zones as bands, stores as rows in them, and a cell for each replica: filled where it leads. */
export function ZoneRows(props: RowProps) {
  const { layout, frame, axis, doc } = props;
  const hottest = isHeated(doc) ? Math.max(1, ...upstreamRegions(frame.regions).map(loadOf)) : 0;
  const columns = axis.columns.filter(({ isBin }) => !isBin);
  return layout.bands.map((band, index) => (
    <Fragment key={band.zone.id}>
      <div
        className="stage-band"
        data-cut={cutOf(frame.faults, band.zone.id) === undefined ? undefined : ''}
        style={place(band.box)}
      />
      <Labels {...props} band={band} isFirst={index === 0} />
      {band.lines.map((line) => {
        const shown = new Set(columns.map(({ regions }) => regions[0]));
        const all = line.stores.flatMap(({ id }) => peersByStore(frame.peers).get(id) ?? []);
        const peers = all.filter(({ region }) => shown.has(region));
        // The leader of a Region that was merged away has no column. It stands where its store still waits for the merge.
        const outlived = all.find(
          ({ role, region }) => role === 'leader' && !regionsById(frame.regions).has(region),
        );
        return columns.map((column, i) => {
          const own = peers.filter(({ region }) => region === column.regions[0]);
          const region = regionsById(frame.regions).get(column.regions[0] ?? 0);
          const peer = own.find(({ store }) => store === region?.leader) ?? own[0];
          if (peer === undefined || region === undefined) return null;
          const isWaiting = peer.note === 'merging' && region.leader !== peer.store;
          const key = `${region.id}@${line.stores[0]?.id}`;
          return (
            <Cell
              key={key}
              {...props}
              line={line}
              column={column}
              region={region}
              peer={isWaiting && outlived?.store === peer.store ? outlived : peer}
              isFirst={i === 0}
              hottest={hottest}
            />
          );
        });
      })}
    </Fragment>
  ));
}

const loadOf = ({ readQps, writeQps }: RegionRow): number => readQps + writeQps;

/** A zone of one store has its name, the store's and a clock on lines of their own. A zone of several lists them beside its name. */
function Labels(props: RowProps & { band: Band; isFirst: boolean }) {
  const { band, layout, frame, lit, doc, isFirst } = props;
  const { store } = usePage();
  const { unit, isCompact, isCrowded, header } = layout;
  const { zone, box, lines, isFolded } = band;
  const words = say.story.stage;
  const cut = cutOf(frame.faults, zone.id);
  const left = isCompact ? 4 : 12 * unit;
  const lineH = Math.max(14, 20 * unit);
  const longest = Math.max(...layout.bands.map((each) => lettersOf(zoneName(each.zone))));
  const zoneW = Math.min(
    (header.x - left) * (isCrowded && !isCompact ? 0.36 : 0.6),
    longest * Math.max(7, 8.6 * unit) + 6,
  );
  const hasHint = isFirst && !isFolded && !isCompact && !isCrowded && box.h > 4 * lineH;
  // On a phone the zone's name has a line of its own, if the band has three.
  const isTall = isCompact && box.h >= 3 * lineH;
  const rows = isCrowded ? 1 : (isTall ? 3 : box.h >= 2 * lineH ? 2 : 1) + (hasHint ? 0.8 : 0);
  const top = box.y + (box.h - rows * lineH) / 2;
  const ref = refTo.az(zone.id);
  const awayUs = doc.cluster.distances === undefined ? 0 : roundTripUs(doc, doc.cluster.clientAz, zone.id);
  const mend = cut !== undefined && (
    <Mend
      words={words.reconnect}
      name={say.story.reconnect(zoneName(zone))}
      action={{ do: 'heal', id: cut.id }}
      {...props}
      box={rect(header.x + 4, box.y - 2, 0, lineH)}
    />
  );
  return (
    <>
      <Spot
        target={ref}
        name={cut === undefined ? zoneName(zone) : `${zoneName(zone)}, ${words.cutOff}`}
        className="stage-zone"
        isLit={lit.has(ref) || cut !== undefined}
        box={rect(left, top, isTall && !isCrowded ? header.x - left : zoneW, lineH)}
        onChoose={() => store.setState({ openZone: zone.id })}
      >
        <span className="truncate">{zoneName(zone)}</span>
      </Spot>
      {mend}
      {cut === undefined && awayUs >= FAR_US && (
        <small
          className="stage-away"
          title={words.away(distanceWords(awayUs))}
          style={place(rect(header.x - 52, box.y - 7, 48, 14))}
        >
          {distanceWords(awayUs)}
        </small>
      )}
      {lines.map((line) => {
        const [row] = line.stores;
        if (row === undefined) return null;
        const [x, y, h] = isCrowded
          ? [left + zoneW, line.y, line.h]
          : isTall
            ? [left, top + lineH, lineH]
            : [left + zoneW, top, lineH];
        const nameBox = rect(x, y, isCrowded && !isCompact ? Math.max(48, 56 * unit) : header.x - x - 2, h);
        if (isFolded)
          return (
            <small
              key={row.id}
              className="stage-label"
              data-plain=""
              style={place({ ...nameBox, w: header.x - x })}
            >
              {words.stores(
                line.stores.length,
                line.stores.filter(({ health }) => health !== 'up').length,
                isCompact,
              )}
            </small>
          );
        const clockBox = isCrowded
          ? rect(x + nameBox.w, y, header.x - x - nameBox.w - 6, h)
          : rect(left, y + lineH, header.x - left, lineH + 2);
        const hasClock = isCrowded ? !isCompact && h >= 11 : rows >= 2;
        return (
          <Fragment key={row.id}>
            <Spot
              target={refTo.store(row.id)}
              name={
                row.health === 'up'
                  ? say.map.storeName(row.id)
                  : `${say.map.storeName(row.id)}, ${words.health[row.health]}`
              }
              className="stage-store"
              isLit={lit.has(refTo.store(row.id)) || row.health !== 'up'}
              box={nameBox}
            >
              {h >= 11 && (nameBox.w > 40 ? say.map.storeName(row.id) : row.id)}
            </Spot>
            {hasClock && <Clock {...props} row={row} box={clockBox} />}
          </Fragment>
        );
      })}
      {hasHint && (lines[0]?.stores[0]?.clockTs ?? TS_ZERO) !== TS_ZERO && (
        <small
          className="stage-hint"
          style={place(rect(left, top + 2 * lineH + 2, header.x - left, 0.8 * lineH))}
        >
          {doc.config.causalTs.generation === 'hlc' ? words.hlcHint : words.timestampHint}
        </small>
      )}
    </>
  );
}

/** The timestamp that a store would hand out next; or that it is down, with the way to bring it back. */
function Clock({ row, box, ...props }: RowProps & { row: StoreRow; box: Rect }) {
  const { layout, narrative, isMarked } = props;
  const words = say.story.stage;
  if (row.health === 'up') {
    const stamp = row.clockTs === TS_ZERO ? '' : shortTs(row.clockTs);
    const isLit = isMarked && narrative.highlights.transfer?.to === row.id;
    return (
      <span className="stage-clock num" data-lit={isLit || undefined} style={place(box)}>
        {layout.isCompact ? stamp.replace(' · ', '·').replace('\u2009', '') : stamp}
      </span>
    );
  }
  if (row.diskLost || row.service === 'Tombstone' || props.frame.recovery !== null)
    return (
      <span className="stage-clock" data-lit="" data-words="" style={place(box)}>
        {words.gone}
      </span>
    );
  const isDown = row.health === 'down';
  const verb = isDown ? words.restart : words.resume;
  return (
    <Mend
      {...props}
      words={layout.isCompact || layout.isCrowded ? verb : `✕ ${words.health[row.health]} · ${verb}`}
      name={say.story.mend(verb, say.map.storeName(row.id))}
      action={{ do: isDown ? 'restart' : 'resume', process: row.process }}
      box={box}
    />
  );
}

/** Puts right what is broken, where it is broken. It is as wide as its words. */
export function Mend({
  words,
  name,
  action,
  box,
  frame,
}: Pick<RowProps, 'frame'> & { words: string; name: string; action: Action; box: Rect }) {
  const { controller } = usePage();
  return (
    <button
      type="button"
      className="stage-mend"
      style={{ left: box.x, top: box.y + box.h / 2, height: `min(${box.h}px, 1.9em)` }}
      aria-label={name}
      disabled={frame.run !== 'running'}
      onClick={() => void actAlone(controller, action)}
    >
      {words}
    </button>
  );
}

interface CellProps extends RowProps {
  readonly line: Line;
  readonly column: Column;
  readonly region: RegionRow;
  readonly peer: PeerRow;
  readonly isFirst: boolean;
  /** What the busiest Region is asked per second; 0 where load is not the subject. */
  readonly hottest: number;
}

function Cell(props: CellProps) {
  const { line, column, region, peer, hottest, previewed, layout } = props;
  const { state, words, isLit } = roleOf(props);
  const gutter = gutterOf(column.w);
  const ref = refTo.peer(peer.region, peer.store);
  const threadX = lineThrough(props);
  const room = threadX === null ? column.w - gutter : Math.max(threadX, column.w - threadX) - 10;
  const fits = room > lettersOf(words) * Math.max(6.2, 7.2 * layout.unit) && line.cellH >= 15;
  const shift = threadX === null ? 0 : ((threadX > column.w / 2 ? -1 : 1) * (column.w - room - 4)) / 2;
  const isPlain = words === say.story.stage.follower;
  const previews =
    previewed?.about.some((about) => about === ref || about === refTo.region(region.id)) === true;
  return (
    <Spot
      target={ref}
      name={`Region ${peer.region}, ${say.map.storeName(peer.store)}, ${words}`}
      className="stage-cell"
      state={state}
      isLit={isLit}
      isPreviewed={previews}
      box={rect(column.x + gutter / 2, line.cellY, column.w - gutter, line.cellH)}
    >
      {hottest > 0 && state === 'leads' && (
        <i className="stage-heat" style={{ width: `${(loadOf(region) / hottest) * 100}%` }} />
      )}
      {previews && previewed.id === 'split' && <i className="stage-cut" />}
      {fits && state !== 'down' && (!isPlain || props.isFirst) && (
        <span style={{ left: shift }}>{words}</span>
      )}
    </Spot>
  );
}

/** Where the followed write's thread or a closed seam runs through a cell, from its left edge: the words make way for it. */
function lineThrough({
  narrative: { followed, highlights },
  isMarked,
  axis,
  region,
  column,
}: CellProps): number | null {
  if (followed?.region === region.id) return xOfWrite(followed.write, axis) - column.x;
  const keys =
    isMarked && highlights.seam !== undefined ? [highlights.seam.startKey, highlights.seam.endKey] : [];
  const seam = keys.find((key) => key > region.startKey && (region.endKey === '' || key < region.endKey));
  return seam === undefined ? null : axis.xOf(seam) - column.x;
}

function roleOf({ line, region, peer, narrative, isMarked, hottest }: CellProps): {
  state: string;
  words: string;
  isLit: boolean;
} {
  const words = say.story.stage;
  const role = (state: string, text: string, isLit = false) => ({ state, words: text, isLit });
  const health = line.stores.find(({ id }) => id === peer.store)?.health ?? 'up';
  if (health !== 'up') return role('down', words.health[health]);
  const { cut, transfer } = isMarked ? narrative.highlights : {};
  const wasMoved = transfer?.region === region.id && transfer.to === region.leader;
  const note = peer.note === '' || peer.note === 'syncing-ts' ? null : say.notes[peer.note];
  if (region.leader === peer.store) {
    if (wasMoved) return role('leads', words.newLeader, true);
    return role(
      'leads',
      hottest > 0 ? say.story.rate(Math.round(loadOf(region))) : (note ?? words.leader),
      cut?.region === region.id,
    );
  }
  if (peer.role === 'candidate' || peer.role === 'pre-candidate') return role('candidate', words.candidate);
  if (peer.role === 'leader') return role('lost', words.staleLeader);
  if (region.leader === 0) return role('lost', words.noLeader);
  if (wasMoved && transfer.from === peer.store) return role('former', words.ledBefore);
  return role(
    'follows',
    note ?? (peer.learner ? words.learner : words.follower),
    note !== null && peer.note !== 'hibernated',
  );
}
