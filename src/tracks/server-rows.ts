import type { TimeRange } from '../model/range.ts';
import type { SimTime } from '../model/time.ts';
import type { ServerState, ServerTrack, Tracks } from '../model/tracks.ts';
import { withDisplayNames } from '../model/log.ts';
import { PAINTS, storeColorOf } from './colors.ts';
import type { TrackWords } from './labels.ts';
import { capitalized, FONTS, LabelLane, LINE_PX, signed } from './pen.ts';
import type { Pen, Reading } from './pen.ts';
import type { Row, RowGroup } from './row.ts';
import { linePath, px } from './shapes.ts';
import type { Paint } from './shapes.ts';

/** The height of the lane for a clock that drifts or jumps. */
const CLOCK_PX = 16;
const HEALTHY: Paint = { color: 'ink3', opacity: 0.1 };

/** The tracks of the stores, of the captures, and of the other servers that were disturbed. */
export function serverGroups(tracks: Tracks, range: TimeRange, words: TrackWords): RowGroup[] {
  const { labels } = words;
  const group = (name: string, note: string, has: (server: ServerTrack) => boolean, scale?: string) => ({
    heading: { names: () => [name], notes: [note], ...(scale !== undefined && { scale }) },
    rows: tracks.servers.filter(has).map((server) => serverRow(server, tracks, range, words)),
  });
  return [
    group(labels.stores, labels.storesNote, ({ kind }) => kind === 'store', labels.clock),
    group(labels.captures, labels.capturesNote, ({ kind }) => kind === 'capture'),
    group(labels.otherServers, '', ({ kind }) => kind !== 'store' && kind !== 'capture'),
  ];
}

function serverRow(server: ServerTrack, tracks: Tracks, range: TimeRange, words: TrackWords): Row {
  const { id, process, store, az, cluster, clock, jumps, states } = server;
  const hasClockLane = jumps.length > 0 || clock.some(({ fromUs, toUs }) => fromUs !== toUs);
  const clockPx = hasClockLane ? CLOCK_PX : 0;
  const zone = words.zone(tracks.zones.find((each) => each.id === az) ?? { id: az, name: az });
  const name = store === 0 ? withDisplayNames(process) : words.labels.store(store);
  const isTroubled = states.some(({ health, faults }) => health !== 'up' || faults.length > 0);
  const changes = states.filter(({ from }) => from > range.from).length;
  return {
    id,
    names: [capitalized(name), ...(store === 0 ? [] : [`S${store}`])],
    detail: cluster === 'recovery' ? `${zone}, ${words.labels.downstream}` : zone,
    ...(store !== 0 && cluster === 'upstream' && { swatch: storeColorOf(tracks, store).color }),
    height: { least: LINE_PX + 2 + clockPx, usual: LINE_PX + 4 + clockPx, most: LINE_PX + 7 + clockPx },
    interest: 12 * Number(isTroubled) + 6 * Number(hasClockLane) + Math.min(2, changes),
    draw(pen, y, h) {
      const bandY = y + clockPx + (h - clockPx - LINE_PX) / 2;
      for (const state of states.filter((each) => pen.shows(each))) {
        const box = pen.boxOf(state, bandY, LINE_PX);
        const parts = partsOf(state, server, words);
        const texts = parts.map((_, i) => parts.slice(0, parts.length - i).join(' · '));
        const paint = paintOf(state);
        // A fault's description is long, so it is the one text that may be cut short.
        const cut = paint === PAINTS.fault ? [pen.fitted(texts, box.w - 8)] : [];
        pen.band(box, paint, [...texts, ...cut]);
        pen.event(box, id, state, () => ({ title: texts[0] ?? '' }));
      }
      const offsetUs = offsetAt(server, Math.min(range.to, tracks.until));
      if (offsetUs !== null && (store !== 0 || hasClockLane))
        pen.scaleText(signed(offsetUs), bandY + LINE_PX / 2);
      if (hasClockLane) drawClock(pen, server, bandY - CLOCK_PX);
    },
  };
}

/** Describes a state, the most important part first. */
function partsOf(state: ServerState & TimeRange, { states }: ServerTrack, words: TrackWords): string[] {
  const { health, faults, store, capture } = state;
  const { labels } = words;
  const parts = [
    ...(health === 'up' ? [] : [labels[health]]),
    ...faults.map((fault) => words.say(fault)),
    ...(store === undefined || store.service === 'Up' ? [] : [store.service]),
    ...(store?.evicted === true ? [labels.evicted] : []),
  ];
  if (capture === undefined) return parts.length === 0 ? [labels.up] : parts;
  const hadLease = states.some(({ to, capture: earlier }) => to <= state.from && earlier?.hasLease === true);
  if (!capture.hasLease) parts.push(hadLease && health !== 'up' ? labels.leaseExpired : labels.noLease);
  else if (health !== 'up') parts.push(labels.leaseHeld);
  if (health === 'down') return parts;
  const roles = [...(capture.isOwner ? [labels.owner] : []), ...(capture.isDrained ? [labels.drained] : [])];
  return [...parts, ...roles, labels.spans(capture.spans)];
}

function paintOf({ health, faults, store, capture }: ServerState): Paint {
  if (health === 'down')
    return capture?.hasLease === false || store?.service === 'Tombstone'
      ? { color: 'bad', opacity: 0.25 }
      : PAINTS.trouble;
  if (health === 'paused') return { color: 'warn' };
  if (faults.length > 0 || store?.evicted === true || (store?.service ?? 'Up') !== 'Up') return PAINTS.fault;
  return capture?.isOwner === true ? { color: 'ink3', opacity: 0.26 } : HEALTHY;
}

/** Returns a server's clock offset at a time; null if the server did not exist. */
export function offsetAt({ clock }: ServerTrack, at: SimTime): number | null {
  const period = clock.findLast(({ from, to }) => from <= at && at <= to);
  if (period === undefined) return null;
  const { from, to, fromUs, toUs } = period;
  return Math.round(fromUs + ((toUs - fromUs) * (at - from)) / Math.max(1, to - from));
}

function drawClock(pen: Pen, server: ServerTrack, top: number): void {
  const { labels, sheet } = pen;
  const points = server.clock
    .filter((each) => pen.shows(each))
    .flatMap((period) =>
      [Math.max(period.from, sheet.range.from), Math.min(period.to, sheet.range.to)].map((at) => ({
        x: pen.x(at),
        us: offsetAt({ ...server, clock: [period] }, at) ?? 0,
      })),
    );
  const [low, high] = [
    Math.min(0, ...points.map(({ us }) => us)),
    Math.max(0, ...points.map(({ us }) => us)),
  ];
  const yOf = (us: number) => top + CLOCK_PX - 3 - ((us - low) / Math.max(1, high - low)) * (CLOCK_PX - 5);
  // Draw the wall clock only if it changes. A store whose hybrid clock jumps may have a steady one.
  if (points.some(({ us }) => us !== points[0]?.us)) {
    pen.path(PAINTS.grid, linePath(pen.left, yOf(0), pen.right, yOf(0)));
    pen.path(
      { color: 's2', strokeWidth: 1.3 },
      `M${points.map(({ x, us }) => `${px(x)} ${px(yOf(us))}`).join('L')}`,
    );
  }
  const read = (at: SimTime): Reading | null => {
    const us = offsetAt(server, at);
    return us === null
      ? null
      : { title: labels.clockIs(signed(us)), details: [pen.time(at)], at, track: server.id };
  };
  pen.spots.push({ x: pen.left, y: top, w: sheet.plot.w, h: CLOCK_PX, read });

  const y = top + CLOCK_PX / 2;
  const lane = new LabelLane(pen.left, pen.right);
  const largestFirst = server.jumps
    .filter(({ at }) => pen.showsTime(at))
    .sort((a, b) => Math.abs(b.byUs) - Math.abs(a.byUs));
  for (const { at, clock, byUs } of largestFirst) {
    const x = pen.x(at);
    const text = (clock === 'wall' ? labels.wallJump : labels.hybridJump)(signed(byUs));
    const isDrawn = lane.freeAround(x) !== null;
    pen.event({ x, y: top, w: 0, h: isDrawn ? CLOCK_PX : 0 }, server.id, at, () => ({ title: text }));
    if (!isDrawn) continue;
    pen.glyph(byUs > 0 ? 'up' : 'down', 's2', x, y);
    pen.explain({ color: 's2', glyph: 'up', text: labels.legend.jump });
    lane.take(x - 4, x + 4);
    lane.place(pen, [text], x + 7, y, { color: 's2', font: FONTS.strong, isBacked: true }, x - 7);
  }
}
