import type { Frame, FollowerRelayRow } from '../../model/frame.ts';
import type { StoreId } from '../../model/ids.ts';
import { clamp, rect, type Point, type Rect } from '../base/geometry.ts';
import type { DrawingArea } from '../base/drawing-area.ts';
import { zoneName } from '../base/zone-name.ts';
import { say } from '../strings/index.ts';
import type { ReplicationRoutePicture as Picture } from '../subjects/replication-route.ts';
import { Box, Text, boldTextWidth } from './drawing.tsx';
import { layoutReplicationRoutes, ReplicationRouteDiagram } from './replication-route-diagram.tsx';

interface Props {
  readonly picture: Picture;
  readonly frame: Frame;
  readonly area: DrawingArea;
  readonly detail: 'zones' | 'messages';
}

/** The lines of an explanatory card, and the point in the picture that the card refers to. */
interface Note {
  readonly lines: readonly string[];
  readonly point: Point;
  readonly isMessage: boolean;
}

/** The height reserved above the zones for the explanatory card in a narrow picture, in em. */
const CARD_ROOM_EM = 8.4;

/**
 * The picture of log replication between zones, with one card: the leader's table of zones, or what passes through the agent of the first
 * other zone.
 */
export function ReplicationRouteDetails({ picture: measured, frame, area, detail }: Props) {
  const relayRow = relayRowOf(frame, measured);
  const picture = relayRow === undefined ? measured : withPresentWork(measured, relayRow);
  const { w, h } = area;
  const isNarrow = w < 46 * area.em;
  const headEm = isNarrow ? CARD_ROOM_EM : 0.4;
  const { stores, areas } = layoutReplicationRoutes(picture, area, headEm);
  const boxOf = (store = 0) => stores.get(store) ?? rect(0, 0, 0, 0);
  const note =
    relayRow &&
    (detail === 'zones' ? zonesNote(relayRow, picture, boxOf) : agentNote(relayRow, picture, boxOf));
  const size = isNarrow ? 1.2 : 1;
  const em = size * area.em;
  const lines = note?.lines ?? [];
  const cardW = Math.max(0, ...lines.map((line) => boldTextWidth(line, em))) + 1.6 * em;
  const cardH = (0.8 + 1.35 * lines.length) * em;
  // Keep the envelope that represents a message clear of the zone's name at the right edge.
  const envelopeMaxX = w - 3.6 * area.em - em;
  const cardPositions = {
    zones: { x: (areas[0]?.w ?? 0) + 2 * em, y: h - 3 * em - cardH },
    messages: { x: (areas[1]?.x ?? w) - cardW - em, y: 3.9 * em },
  };
  const { x, y } = isNarrow
    ? { x: clamp((note?.point.x ?? 0) - cardW / 2, 2, w - cardW - 2), y: 2 }
    : cardPositions[detail];
  return (
    <ReplicationRouteDiagram picture={picture} area={area} headEm={headEm} hasBill={false}>
      {note && (
        <>
          {!isNarrow && (
            <path
              d={`M${x + cardW / 2} ${y + cardH / 2}L${note.point.x} ${note.point.y}`}
              data-tone="ink"
              data-dashed=""
            />
          )}
          {note.isMessage && <Envelope x={Math.min(note.point.x, envelopeMaxX)} y={note.point.y} em={em} />}
          <g data-parts="relay:card">
            <Box x={x} y={y} w={cardW} h={cardH} tone="card" round={8} />
            {lines.map((line, i) => (
              <Text
                key={line}
                x={x + 0.8 * em}
                y={y + (1.08 + 1.35 * i) * em}
                size={size}
                tone="ink"
                isBold={i === 0}
              >
                {line}
              </Text>
            ))}
          </g>
        </>
      )}
    </ReplicationRouteDiagram>
  );
}

/**
 * Adds to the picture the replication agents, and one stream of log entries, that have only just started. The picture lacks them because
 * its traffic is measured over the last second.
 */
function withPresentWork(picture: Picture, { messages, reads }: FollowerRelayRow): Picture {
  const agents = new Set([
    ...reads.map(({ store }) => store),
    ...messages.flatMap(({ isBroadcast, to }) => (isBroadcast ? to : [])),
  ]);
  const unlistedMessage = messages.find(
    ({ isBroadcast, from, to }) =>
      !isBroadcast && !picture.copies.some((copy) => copy.from === from && copy.to === to),
  );
  const bytesPerS = Math.max(0, ...picture.copies.map((copy) => copy.bytesPerS));
  return {
    ...picture,
    copies: picture.copies.concat(
      unlistedMessage === undefined
        ? []
        : { from: unlistedMessage.from, to: unlistedMessage.to, bytesPerS, isPaid: false },
    ),
    zones: picture.zones.map(({ zone, stores }) => ({
      zone,
      stores: stores.map((store) =>
        agents.has(store.id) && store.role === 'follower' ? { ...store, role: 'relay' } : store,
      ),
    })),
  };
}

type BoxOf = (store: StoreId | undefined) => Rect;

function zonesNote({ zones }: FollowerRelayRow, picture: Picture, boxOf: BoxOf): Note {
  const words = say.pictures.relay;
  const allStores = picture.zones.flatMap(({ stores }) => stores);
  const { x, y, w, h } = boxOf(allStores.find(({ role }) => role === 'leader')?.id);
  const rows = zones.map(({ zone, stores }) => {
    const zoneRow = picture.zones.find((each) => each.zone.id === zone)?.zone;
    const agent = allStores.find(({ id, role }) => role === 'relay' && stores.includes(id))?.id ?? null;
    return words.zoneRow(zoneRow === undefined ? zone : zoneName(zoneRow), stores, agent);
  });
  return { lines: [words.table, ...rows], point: { x: x + w, y: y + 0.95 * h }, isMessage: false };
}

/**
 * Returns a note about what the follower-replication agent is doing: a read from disk if there is one, else the message with the most
 * entries to forward.
 */
function agentNote(
  { messages, reads }: FollowerRelayRow,
  { zones }: Picture,
  boxOf: BoxOf,
): Note | undefined {
  const words = say.pictures.relay;
  const isInZone = (store: StoreId) => zones[1]?.stores.some(({ id }) => id === store) === true;
  const read = reads.find(({ store }) => isInZone(store));
  if (read !== undefined) {
    const { x, y, h } = boxOf(read.store);
    return {
      lines: [words.reads(read.store), words.entries(read.first, read.last)],
      point: { x, y: y + h },
      isMessage: false,
    };
  }
  const countOf = ({ first, last, ranges }: FollowerRelayRow['messages'][number]) =>
    last + 1 - (ranges[0]?.first ?? first);
  const [message] = messages
    .filter((each) => isInZone(each.to) && countOf(each) > 0)
    .sort((a, b) => countOf(b) - countOf(a));
  if (message === undefined) return undefined;
  const { isBroadcast, first, last, ranges } = message;
  const { x, y, w, h } = boxOf(message.to);
  const entriesText = words.carries(words.entries(first, last));
  const lines = isBroadcast
    ? [
        'MsgBroadcast',
        entriesText,
        ...ranges.map((range) => words.passOn(range.store, words.entries(range.first, range.last))),
      ]
    : ['MsgAppend', entriesText, words.fromLog(message.from)];
  return {
    lines,
    point: isBroadcast ? { x: x - 0.4 * w, y: y + h / 2 } : { x: x + 0.44 * w, y: y - 0.5 * h },
    isMessage: true,
  };
}

function Envelope({ x, y, em }: Point & { em: number }) {
  const [w, h] = [1.8 * em, 1.2 * em];
  return (
    <g transform={`translate(${x - w / 2} ${y - h / 2})`}>
      <Box x={0} y={0} w={w} h={h} tone="card" round={2} />
      <path d={`M0 0H${w}V${h}H0V0L${w / 2} ${0.6 * h}L${w} 0`} data-tone="ink" />
    </g>
  );
}

/** Returns the frame's data on follower replication if it is about the pictured Region. The engine reports it only for the first Region. */
function relayRowOf({ regions, replication }: Frame, { region }: Props['picture']) {
  return region === regions[0]?.id ? replication?.relaying : undefined;
}
