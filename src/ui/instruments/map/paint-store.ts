import type { Frame, RegionRow, StoreRow } from '../../../model/frame.ts';
import { formatDuration } from '../../../model/time.ts';
import { count, offset, shortTs } from '../../strings/format.ts';
import { refTo } from '../../base/refs.ts';
import { say } from '../../strings/index.ts';
import type { Palette } from '../../theme/palette.ts';
import type { Brush } from '../../base/canvas.ts';
import { fit, hatch, roundRect, setFont, strokeRound, textWidth } from '../../base/canvas.ts';
import type { Rect } from '../../base/geometry.ts';
import type { StoreBox } from './layout-store.ts';
import { peersByStore, regionsById } from '../../base/lookup.ts';
import type { MapOptions } from './map-scene.ts';

/** Clocks are never quite right; only an error that matters is said on the card. */
const CLOCK_SAID_US = 5_000;

/** A title with room for little more than the name. */
export function isLow(head: Rect): boolean {
  return head.h < 24;
}

/** How wrong a clock is, '' when that does not matter. */
export function clockWords(clockUs: number): string {
  return Math.abs(clockUs) >= CLOCK_SAID_US ? say.map.clock(offset(clockUs)) : '';
}

/** The card without its replicas. */
export function paintStore(ctx: Brush, store: StoreBox, options: MapOptions, colours: Palette): void {
  const { box, row, head, foot } = store;
  const ref = refTo.store(row.id);
  const chosen = options.selection === ref;
  const radius = isLow(head) ? 6 : 9;
  ctx.fillStyle = colours.panel;
  roundRect(ctx, box, radius);
  ctx.fill();
  if (row.health !== 'up') hatch(ctx, box, radius, colours.hatch, 7);
  ctx.strokeStyle = chosen ? colours.accent : options.hovered === ref ? colours.ink3 : colours.line;
  const isLeaving = row.service === 'Offline' && !chosen;
  if (isLeaving) ctx.strokeStyle = colours.accent;
  ctx.setLineDash(isLeaving ? [4, 3] : []);
  strokeRound(ctx, box, radius, chosen ? 2 : 1);
  ctx.setLineDash([]);
  paintStoreHead(ctx, store, options, colours);
  if (foot !== null) paintStoreFoot(ctx, store, foot, colours);
  if (store.level === 'bars') paintSummary(ctx, store, options.frame, colours);
}

/** '' for a store that runs and stays. Its states in PD keep PD's names. */
function stateOf({ health, service }: StoreRow): string {
  if (health !== 'up' && service !== 'Tombstone') return health === 'down' ? say.map.down : say.map.paused;
  return service === 'Up' ? '' : service;
}

/** The longest first. An imported store has its real id after the number that the log and the commands use. */
function namesOf({ id, cluster }: StoreRow, { real }: MapOptions): readonly string[] {
  const names = [say.map.storeName(id), String(id)];
  const realId = real?.[id - 1]?.realId;
  if (real === undefined || realId === id || cluster !== 'upstream') return names;
  const tag = realId === undefined ? say.map.isNew : `#${realId}`;
  return [...names.map((name) => `${name} · ${tag}`), tag, String(id)];
}

export function paintStoreHead(
  ctx: Brush,
  { head, row }: StoreBox,
  options: MapOptions,
  colours: Palette,
): void {
  const low = isLow(head);
  const pad = low ? 6 : 11;
  const y = head.y + (low ? 10 : 15);
  const inner = head.w - 2 * pad;
  const state = stateOf(row);
  setFont(ctx, `600 11px ${colours.sans}`);
  // A state is never cut: the name gives way to it.
  const nameW = state === '' ? inner : inner - textWidth(ctx, state) - 4;
  ctx.textAlign = 'left';
  setFont(ctx, `600 ${low ? 11 : 12.5}px ${colours.sans}`);
  ctx.fillStyle = colours.ink;
  const name = namesOf(row, options).find((each) => textWidth(ctx, each) <= nameW) ?? '';
  ctx.fillText(name, head.x + pad, y);
  const room = inner - textWidth(ctx, name) - 8;
  const right = head.x + head.w - pad;
  ctx.textAlign = 'right';
  if (state !== '') {
    setFont(ctx, `600 11px ${colours.sans}`);
    ctx.fillStyle =
      state === say.map.down ? colours.bad : state === 'Offline' ? colours.accent : colours.warn;
    ctx.fillText(fit(ctx, state, inner), right, y);
    return;
  }
  const clockUs = options.frame.processes.find((process) => process.id === row.process)?.clockOffsetUs ?? 0;
  const fsync = row.fsyncUs === null ? '' : say.map.fsync(formatDuration(row.fsyncUs));
  const clock = clockWords(clockUs);
  const both = [clock, fsync].filter((part) => part !== '').join(' · ');
  setFont(ctx, `400 11px ${colours.mono}`);
  ctx.fillStyle = colours.ink3;
  if (low) {
    // A crowded zone: how many it leads says more than its disk. A leader's mark is a filled square.
    const led = [say.map.led(row.leaders, row.peers), `■ ${row.leaders}`];
    ctx.fillText(led.find((words) => textWidth(ctx, words) <= room) ?? '', right, y);
    return;
  }
  // What does not fit is left out from the end: half a figure says nothing.
  const words = [both, clock === '' ? fsync : clock].find((each) => textWidth(ctx, each) <= room);
  ctx.fillText(words ?? '', right, y);
}

/** Its queues and the newest timestamp it gave out. */
export function paintStoreFoot(ctx: Brush, store: StoreBox, foot: Rect, colours: Palette): void {
  const { row } = store;
  const queues = [
    { name: say.map.raftLog, length: row.raftLogQueue, colour: colours.s3 },
    { name: say.map.apply, length: row.applyQueue, colour: colours.s1 },
    { name: say.map.cdc, length: row.cdcQueue, colour: colours.s4 },
  ];
  ctx.textAlign = 'left';
  if (foot.h < 40) {
    setFont(ctx, `400 11px ${colours.mono}`);
    ctx.fillStyle = colours.ink3;
    const words = queues.map((queue) => `${queue.name} ${queue.length}`).join(' · ');
    ctx.fillText(fit(ctx, words, foot.w), foot.x, foot.y + foot.h / 2);
    return;
  }
  const labelW = 54;
  queues.forEach((queue, index) => {
    const y = foot.y + 9 + index * 16;
    ctx.textAlign = 'left';
    setFont(ctx, `400 11px ${colours.sans}`);
    ctx.fillStyle = colours.ink3;
    ctx.fillText(queue.name, foot.x, y);
    const fits = Math.max(0, Math.floor((foot.w - labelW - 34) / 8));
    const shown = Math.min(queue.length, fits);
    ctx.fillStyle = queue.colour;
    for (let i = 0; i < shown; i++) {
      roundRect(ctx, { x: foot.x + labelW + i * 8, y: y - 4, w: 6, h: 8 }, 2);
      ctx.fill();
    }
    if (shown === 0) {
      ctx.fillStyle = colours.hairline;
      ctx.fillRect(foot.x + labelW, y, foot.w - labelW - 34, 1);
    }
    ctx.textAlign = 'right';
    setFont(ctx, `400 11px ${colours.mono}`);
    ctx.fillStyle = queue.length === 0 ? colours.ink3 : colours.ink2;
    ctx.fillText(count(queue.length), foot.x + foot.w, y);
  });
  ctx.textAlign = 'left';
  setFont(ctx, `400 11px ${colours.sans}`);
  ctx.fillStyle = colours.ink3;
  const y = foot.y + 9 + 3 * 16;
  ctx.fillText('ts', foot.x, y);
  ctx.textAlign = 'left';
  setFont(ctx, `400 11px ${colours.mono}`);
  ctx.fillStyle = colours.ink2;
  ctx.fillText(
    fit(ctx, row.clockTs === 0 ? say.map.noTs : shortTs(row.clockTs), foot.w - labelW),
    foot.x + labelW,
    y,
  );
}

/** A store whose replicas do not even fit as marks: bars of what they are, and the Region with the most work. */
function paintSummary(ctx: Brush, store: StoreBox, frame: Frame, colours: Palette): void {
  const { cells, row } = store;
  if (cells.h < 4 || cells.w < 8) return;
  const counts = { leader: 0, follower: 0, learner: 0, campaigns: 0 };
  const peers = peersByStore(frame.peers).get(row.id) ?? [];
  for (const peer of peers) {
    if (peer.role === 'leader') counts.leader++;
    else if (peer.role !== 'follower') counts.campaigns++;
    else if (peer.learner) counts.learner++;
    else counts.follower++;
  }
  const total = Math.max(1, counts.leader + counts.follower + counts.learner + counts.campaigns);
  const barH = Math.min(8, cells.h);
  let { x } = cells;
  const part = (count: number, fill: string, alpha: number) => {
    const w = (cells.w * count) / total;
    ctx.globalAlpha = alpha;
    ctx.fillStyle = fill;
    ctx.fillRect(x, cells.y, w, barH);
    x += w;
  };
  part(counts.leader, colours.ink, 1);
  part(counts.campaigns, colours.warn, 1);
  part(counts.follower, colours.water, 0.5);
  part(counts.learner, colours.s2, 0.8);
  ctx.globalAlpha = 1;
  if (cells.h < barH + 14) return;
  const regions = regionsById(frame.regions);
  let hottest: RegionRow | null = null;
  for (const peer of peers) {
    const region = regions.get(peer.region);
    if (region === undefined || region.leader !== row.id) continue;
    const work = region.writeQps + region.readQps;
    if (work > 0 && (hottest === null || work > hottest.writeQps + hottest.readQps)) hottest = region;
  }
  if (hottest === null) return;
  ctx.textAlign = 'left';
  setFont(ctx, `400 11px ${colours.mono}`);
  ctx.fillStyle = colours.ink3;
  const words = say.map.hottest(hottest.id, Math.round(hottest.writeQps + hottest.readQps));
  ctx.fillText(fit(ctx, words, cells.w), cells.x, cells.y + barH + 8);
}
