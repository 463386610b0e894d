import { linkHorizontal } from 'd3-shape';
import type { ReactNode } from 'react';
import type { StoreId } from '../../model/ids.ts';
import { firstTrueKey } from '../base/first-true.ts';
import { usd } from '../strings/format.ts';
import { clamp, rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { zoneName } from '../base/zone-name.ts';
import { say } from '../strings/index.ts';
import type {
  ReplicationRoutePicture as Picture,
  ReplicationRouteStore,
} from '../subjects/replication-route.ts';
import { Box, SvgFigure, processTitle, Text, boldTextWidth } from './drawing.tsx';
import type { DrawingArea } from '../base/drawing-area.ts';
import { roleOrHealthText } from './status.ts';

/**
 * The replication rate, in bytes per second, that is drawn as a ribbon 0.8 em wide. The scale is fixed, so that two pictures can be
 * compared.
 */
const BYTES_PER_EM = 160_000;

/** Lays out zones and stores, with the leader's zone on the left. In the other zones, the agent or a voter is placed nearest to the leader. */
export function layoutReplicationRoutes(
  { zones }: Picture,
  { w, h, em, hasLabels }: DrawingArea,
  headEm = 1.7,
) {
  const [top, bottom] = hasLabels ? [headEm * em, h - 3 * em] : [0, h - 2.6 * em];
  const storeW = Math.min(5.6 * em, Math.max(w * 0.17, Math.min(3.8 * em, w * 0.2)));
  const farH = (bottom - top + 4) / Math.max(1, zones.length - 1);
  const stores = new Map<number, Rect>();
  const areas = zones.map(({ stores: zoneStores }, index) => {
    const area =
      index === 0
        ? rect(0, top, storeW * 1.4, bottom - top)
        : rect(w - storeW * 2.8, top + (index - 1) * farH, storeW * 2.8, farH - 4);
    const storesByRole = zoneStores.toSorted(
      (a, b) => ROLE_ORDER.indexOf(a.role) - ROLE_ORDER.indexOf(b.role),
    );
    const storeH = Math.min(2.7 * em, (area.h - 8) / Math.max(2, zoneStores.length) - 3);
    // In a short picture, the leader's box shrinks to make room for the store below.
    const leaderH = clamp(area.h * 0.8 - storeH - 8, area.h * 0.2, area.h * 0.36);
    for (const [place, { id }] of storesByRole.entries()) {
      const offsetY =
        (area.h - storeH - 10) * (zoneStores.length === 1 ? 0.5 : place / (zoneStores.length - 1));
      const remoteBox = rect(
        area.x + storeW * (place === 0 ? 0.15 : 1.65),
        area.y + 5 + offsetY,
        storeW,
        storeH,
      );
      const homeBox =
        place === 0
          ? rect(storeW * 0.2, area.y + area.h * 0.2, storeW, leaderH)
          : rect(storeW * 0.2, area.y + area.h - place * (storeH + 6), storeW, storeH);
      stores.set(id, index === 0 ? homeBox : remoteBox);
    }
    return area;
  });
  return { areas, stores };
}

const ROLE_ORDER: readonly ReplicationRouteStore['role'][] = [
  'leader',
  'relay',
  'follower',
  'learner',
  'empty',
];

interface Props {
  readonly picture: Picture;
  readonly area: DrawingArea;
  readonly title?: string;
  readonly against?: number | null;
  /** The space above the zones, in em. */
  readonly headEm?: number;
  readonly hasBill?: boolean;
  readonly children?: ReactNode;
}

/**
 * Draws a ribbon for each stream of Raft log between stores; magenta ribbons cross zones and are billed. `against` is the monthly cost to
 * compare with.
 */
export function ReplicationRouteDiagram({
  picture,
  area: drawingArea,
  title,
  against,
  headEm,
  hasBill = true,
  children,
}: Props) {
  const { zones, copies, usdPerMonth } = picture;
  const { w, h, em } = drawingArea;
  const words = say.pictures.relay;
  const { areas, stores } = layoutReplicationRoutes(picture, drawingArea, headEm);
  const allStores = zones.flatMap((zone) => zone.stores);
  const isAgent = (store: StoreId) => allStores.some(({ id, role }) => id === store && role === 'relay');
  const paid = copies.filter(({ isPaid }) => isPaid);
  const savedFraction = against && usdPerMonth ? 1 - usdPerMonth / against : 0;
  const costSuffix =
    savedFraction > 0.02 ? ` ${words.aMonth} · −${Math.round(savedFraction * 100)}%` : ` ${words.aMonth}`;
  const billW = hasBill
    ? boldTextWidth(`$${usd(usdPerMonth ?? 0)}`, 2.2 * em) + boldTextWidth(costSuffix, em)
    : 0;
  const showsCount = usdPerMonth !== null && billW + boldTextWidth(words.paid(paid.length), em) < w;
  const ribbons = copies.flatMap((copy) => {
    const [from, to] = [stores.get(copy.from), stores.get(copy.to)];
    if (from === undefined || to === undefined) return [];
    const outgoingCopies = paid
      .filter((each) => each.from === copy.from)
      .toSorted((a, b) => (stores.get(a.to)?.y ?? 0) - (stores.get(b.to)?.y ?? 0));
    const share = (outgoingCopies.indexOf(copy) + 0.5) / Math.max(1, outgoingCopies.length);
    const width = clamp((copy.bytesPerS / BYTES_PER_EM) * em * 0.8, 2, to.h * 0.7);
    return [
      { copy, width, path: copy.isPaid ? across(from, to, share, areas[1]?.x ?? w) : within(from, to) },
    ];
  });
  return (
    <SvgFigure
      area={drawingArea}
      name={usdPerMonth === null ? (title ?? '') : words.name(paid.length, usd(usdPerMonth))}
    >
      <Text x={0} y={0.7 * em} tone="ink" size={1.1} isBold>
        {titleOf(picture, drawingArea, title)}
      </Text>
      {zones.map(({ zone }, index) => {
        const area = areas[index] ?? rect(0, 0, 0, 0);
        // A small zone shows no name, because the band of traffic to its replication agent would run through the name.
        const hasName = index === 0 || area.w > 12 * em || area.h > 6 * em;
        return (
          <g key={zone.id}>
            <Box {...area} tone="band" round={9} />
            <Text
              x={index === 0 ? area.x + 0.5 * em : area.x + area.w - 0.5 * em}
              y={area.y + 0.9 * em}
              align={index === 0 ? 'start' : 'end'}
              size={0.85}
              parts="relay:zones"
            >
              {hasName && zoneName(zone)}
            </Text>
          </g>
        );
      })}
      {ribbons.map(({ copy, width, path }) => (
        <g key={`${copy.from}/${copy.to}`} data-tone={copy.isPaid ? 'accent' : 'shallow'}>
          <path
            d={path}
            className="drawing-ribbon"
            data-parts={`ribbon:${copy.from}-${copy.to} ribbons:${copy.isPaid ? 'paid' : 'free'}${isAgent(copy.from) ? ' ribbons:relayed' : ''}`}
            style={{ strokeWidth: width }}
          />
          {width > 6 && <path d={path} className="drawing-flow" />}
        </g>
      ))}
      {allStores.map((store) => (
        <Store key={store.id} store={store} box={stores.get(store.id) ?? rect(0, 0, 0, 0)} em={em} />
      ))}
      {hasBill && usdPerMonth !== null && (
        <Text x={0} y={h - 1.2 * em} tone="accent" size={2.2} parts="relay:bill" isBold isKept>
          ${usd(usdPerMonth)}
          {drawingArea.hasLabels && (
            <tspan fontSize="0.45em" fontWeight={500}>
              {costSuffix}
            </tspan>
          )}
        </Text>
      )}
      <Text
        parts="relay:paid"
        size={hasBill ? 1 : 1.4}
        x={w}
        y={h - 1.2 * em}
        align="end"
        tone="accent"
        isBold
      >
        {picture.state === 'led' ? showsCount && words.paid(paid.length) : words[picture.state]}
      </Text>
      {children}
    </SvgFigure>
  );
}

function titleOf({ isOneOfSeveral, region }: Picture, { hasLabels }: DrawingArea, title = ''): string {
  return isOneOfSeveral && hasLabels ? say.pictures.relay.ofRegion(region, title) : title;
}

/** Returns the path of a ribbon between zones. The bend ends at x = `gate`, before the far zones, so that no ribbon crosses a store. */
function across(from: Rect, to: Rect, share: number, gate: number): string {
  const [x0, y0, y1] = [from.x + from.w, from.y + from.h * share, to.y + to.h / 2];
  if (to.x < from.x) return `M${from.x} ${from.y + from.h / 2}L${to.x + to.w} ${y1}`;
  if (from.x >= gate) return `M${from.x + from.w / 2} ${from.y + from.h / 2}L${to.x + to.w / 2} ${y1}`;
  return `${linkHorizontal()({ source: [x0, y0], target: [gate, y1] })}H${to.x}`;
}

function within(from: Rect, to: Rect): string {
  const x = to.x + to.w / 2;
  if (from.x === to.x) return `M${x} ${from.y + from.h / 2}V${to.y + to.h / 2}`;
  const y = from.y + from.h / 2;
  return `M${from.x + from.w / 2} ${y}H${(from.x + from.w + x) / 2}Q${x} ${y} ${x} ${to.y + to.h / 2}`;
}

function Store({
  store: { id, health, role },
  box,
  em,
}: {
  store: ReplicationRouteStore;
  box: Rect;
  em: number;
}) {
  const [x, y] = [box.x + box.w / 2, box.y + box.h / 2];
  const hasTwoLines = box.h > 2.1 * em;
  return (
    <g data-parts={`relay:${id} relay:${health} role:${role}`}>
      <Box
        {...box}
        tone={firstTrueKey(
          { dead: health !== 'up', ink: role === 'leader', shallow: role === 'relay' },
          'hollow',
        )}
        round={6}
      />
      <Text
        x={x}
        y={hasTwoLines ? y - 0.5 * em : y}
        align="middle"
        tone={role === 'leader' && health === 'up' ? 'on' : 'ink'}
        size={0.95}
        isBold
      >
        {processTitle(`store-${id}`)}
      </Text>
      {hasTwoLines && (
        <Text
          x={x}
          y={y + 0.6 * em}
          align="middle"
          tone={role === 'leader' && health === 'up' ? 'on' : 'ink'}
          size={0.8}
        >
          {roleOrHealthText(health, say.pictures.relay.roles[role])}
        </Text>
      )}
    </g>
  );
}
