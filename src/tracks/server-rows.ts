import type { ZoneId } from '../model/ids.ts';
import { briefProcessName } from '../model/names.ts';
import type { TimeRange } from '../model/range.ts';
import { hasClockChanges, isTroubled } from '../model/tracks.ts';
import type { ServerState, ServerTrack, TrackId, Tracks } from '../model/tracks.ts';
import { capitalized } from '../model/words/capitalized.ts';
import { CLOCK_PX, drawClock, offsetAt } from './clock-lane.ts';
import { PAINTS, storeColorOf } from './colors.ts';
import type { TrackWords } from './labels.ts';
import { signed } from './format.ts';
import { LINE_PX } from './pen.ts';
import type { Row, RowGroup } from './row.ts';
import type { Paint } from './shapes.ts';

/** With more stores than this, the healthy ones of each zone share one track. */
const STORE_TRACKS_MAX = 6;
const HEALTHY: Paint = { color: 'ink3', opacity: 0.1 };

/** The tracks of the stores, of the captures, and of the other servers that were disturbed. */
export function serverGroups(
  tracks: Tracks,
  range: TimeRange,
  words: TrackWords,
  highlighted: ReadonlySet<TrackId>,
): RowGroup[] {
  const { labels } = words;
  const rowsOf = (servers: readonly ServerTrack[]) =>
    servers.map((each) => serverRow(each, tracks, range, words));
  const stores = tracks.servers.filter(({ kind }) => kind === 'store');
  const storeRows = [...Map.groupBy(stores, ({ az }) => az)].flatMap(([az, ofZone]) => {
    const quiet = ofZone.filter((store) => isQuiet(store, range) && !highlighted.has(store.id));
    if (stores.length <= STORE_TRACKS_MAX || quiet.length < 2) return rowsOf(ofZone);
    const others = rowsOf(ofZone.filter((store) => !quiet.includes(store)));
    return [...others, quietStoresRow(az, quiet, others.length > 0, tracks, words)];
  });
  return [
    {
      heading: { names: () => [labels.stores], notes: [labels.storesNote], scale: labels.clock },
      rows: storeRows,
    },
    { heading: null, rows: rowsOf(tracks.servers.filter(({ kind }) => kind === 'capture')) },
    {
      heading: null,
      rows: rowsOf(tracks.servers.filter(({ kind }) => kind !== 'store' && kind !== 'capture')),
    },
  ];
}

/** True if a store was healthy throughout a range. */
function isQuiet(store: ServerTrack, range: TimeRange): boolean {
  const [state, next] = store.states;
  return (
    state !== undefined &&
    next === undefined &&
    state.from <= range.from &&
    paintOf(state) === HEALTHY &&
    !hasClockChanges(store)
  );
}

function zoneNameOf(az: ZoneId, { zones }: Tracks, words: TrackWords): string {
  return words.zone(zones.find(({ id }) => id === az) ?? { id: az, name: az });
}

/** One track for the healthy stores of a zone. */
function quietStoresRow(
  az: ZoneId,
  stores: readonly ServerTrack[],
  areOthers: boolean,
  tracks: Tracks,
  words: TrackWords,
): Row {
  const { labels } = words;
  const id = `az:${az}`;
  const period = { from: 0, to: tracks.until };
  const text = `${labels.up}: ${labels.storeList(stores.map(({ store }) => store))}`;
  return {
    id,
    names: [...(areOthers ? [labels.otherStores(stores.length)] : []), labels.storeCount(stores.length)],
    detail: zoneNameOf(az, tracks, words),
    height: { least: LINE_PX + 2, usual: LINE_PX + 4, most: LINE_PX + 7 },
    interest: 0,
    draw(pen, y, h) {
      const box = pen.boxOf(period, y + (h - LINE_PX) / 2, LINE_PX);
      pen.band(box, HEALTHY, [text, labels.up]);
      pen.event(box, id, period, () => ({ title: text }));
    },
  };
}

function serverRow(server: ServerTrack, tracks: Tracks, range: TimeRange, words: TrackWords): Row {
  const { id, process, store, az, cluster, states } = server;
  const hasClockLane = hasClockChanges(server);
  const clockPx = hasClockLane ? CLOCK_PX : 0;
  const zone = zoneNameOf(az, tracks, words);
  const name = store === 0 ? briefProcessName(process) : words.labels.store(store);
  const color = store !== 0 && cluster === 'upstream' ? storeColorOf(tracks, store).color : null;
  // PD's members are listed only if one is disturbed, and the healthy ones then show whether it has a majority.
  const isInvolved = server.kind === 'pd' || states.some(isTroubled);
  const changes = states.filter(({ from }) => from > range.from).length;
  return {
    id,
    names: [capitalized(name), ...(store === 0 ? [] : [`S${store}`])],
    detail: cluster === 'recovery' ? words.labels.downstream : zone,
    ...(color !== null && { swatch: color }),
    height: { least: LINE_PX + 2 + clockPx, usual: LINE_PX + 4 + clockPx, most: LINE_PX + 7 + clockPx },
    interest: 12 * Number(isInvolved) + 6 * Number(hasClockLane) + Math.min(2, changes),
    draw(pen, y, h) {
      const bandY = y + clockPx + (h - clockPx - LINE_PX) / 2;
      for (const state of states.filter((each) => pen.shows(each))) {
        const box = pen.boxOf(state, bandY, LINE_PX);
        const parts = describeState(state, words);
        const texts = parts.map((_, i) => parts.slice(0, parts.length - i).join(' · '));
        const paint = paintOf(state);
        // A fault's description is long, so it is the one text that may be cut short.
        const cut = paint === PAINTS.fault ? pen.fitted(texts.slice(0, 1), box.w - 8) : '';
        pen.band(box, paint, cut === '' ? texts : [cut]);
        if (paint === PAINTS.trouble) pen.explain({ ...paint, text: words.labels.legend.down });
        pen.event(box, id, state, () => ({ title: texts[0] ?? '' }));
      }
      const offsetUs = offsetAt(server, Math.min(range.to, tracks.until));
      if (offsetUs !== null && (store !== 0 || hasClockLane))
        pen.scaleText(signed(offsetUs), bandY + LINE_PX / 2);
      if (hasClockLane) drawClock(pen, server, name, color ?? 'ink2', bandY - CLOCK_PX);
    },
  };
}

/** Describes a state, the most important part first. */
export function describeState(state: ServerState, words: TrackWords): string[] {
  const { health, faults, store, capture } = state;
  const { labels } = words;
  const parts = [
    health !== 'up' && labels[health],
    capture?.hasLease === false && labels.noLease,
    capture?.hasLease === true && isTroubled(state) && labels.leaseHeld,
    ...faults.map((fault) => words.say(fault)),
    store !== undefined && store.service !== 'Up' && store.service,
    store?.evicted === true && labels.evicted,
    capture?.isOwner === true && labels.owner,
    capture?.isDrained === true && labels.drained,
    capture !== undefined && health !== 'down' && labels.spans(capture.spans),
  ].filter((part) => part !== false);
  return parts.length === 0 ? [labels.up] : parts;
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
