import type { WorkloadRow } from '../../../model/frame.ts';
import { bytesPerS, count, usd } from '../../strings/format.ts';
import { refTo } from '../../base/refs.ts';
import { say } from '../../strings/index.ts';
import type { Palette } from '../../theme/palette.ts';
import type { Brush } from '../../base/canvas.ts';
import { fit, hatch, roundRect, setFont, strokeRound, textWidth } from '../../base/canvas.ts';
import { clamp } from '../../base/geometry.ts';
import { linkTrouble } from '../../state/describe.ts';
import type { LinkBox } from './layout-links.ts';
import type { ZoneBox, ClientBox } from './layout-map.ts';
import type { MapOptions } from './map-scene.ts';

/** No link to another zone carries anything. */
export function isCut({ frame }: Pick<MapOptions, 'frame'>, zone: string): boolean {
  const links = frame.links.filter(({ from, to }) => from !== to && (from === zone || to === zone));
  return links.length > 0 && links.every((link) => link.cut);
}

export function paintZone(ctx: Brush, zone: ZoneBox, options: MapOptions, colours: Palette): void {
  const { box } = zone;
  ctx.fillStyle = colours.sea;
  roundRect(ctx, box, 12);
  ctx.fill();
  const chosen = options.selection === refTo.zone(zone.id);
  const cut = isCut(options, zone.id);
  ctx.strokeStyle = chosen ? colours.accent : cut ? colours.bad : colours.hairline;
  ctx.setLineDash(cut ? [5, 4] : []);
  strokeRound(ctx, box, 12, chosen || cut ? 1.5 : 1);
  ctx.setLineDash([]);
  ctx.textAlign = 'left';
  ctx.fillStyle = colours.ink2;
  setFont(ctx, `italic 500 16px ${colours.chart}`);
  // In two lines: a client may stand right beside the name.
  ctx.fillText(fit(ctx, zone.name, zone.nameW), box.x + 13, box.y + (cut ? 12 : 17));
  if (!cut) return;
  setFont(ctx, `600 11px ${colours.sans}`);
  ctx.fillStyle = colours.bad;
  ctx.fillText(say.map.cutOff, box.x + 13, box.y + 25);
}

export function paintLink(ctx: Brush, link: LinkBox, colours: Palette): void {
  const { box } = link;
  const y = box.y + box.h / 2;
  const trouble = linkTrouble(link);
  let words = trouble || (link.bytesPerS > 0 ? bytesPerS(link.bytesPerS) : say.map.quiet);
  const alarm = link.cut ? colours.bad : colours.warn;
  const name = say.map.link(link.aName, link.bName);
  setFont(ctx, `400 11px ${colours.mono}`);
  const billed = `${words} · ${say.map.linkBill(usd(link.usdPerMonth))}`;
  const billedW = textWidth(ctx, billed);
  let figuresW = textWidth(ctx, words);
  setFont(ctx, `400 11px ${colours.sans}`);
  const nameW = textWidth(ctx, name);
  // What it costs, where there is room for it.
  if (trouble === '' && link.usdPerMonth > 0 && nameW + billedW + 22 < box.w - 24) {
    words = billed;
    figuresW = billedW;
  }
  const both = nameW + figuresW + 22;
  const showName = both < box.w - 24;
  const w = showName ? both : figuresW + 14;
  const middle = box.x + box.w / 2;
  // From a hair to a rope, so that twice the traffic is to be seen.
  const width = clamp(1 + 0.008 * Math.sqrt(link.bytesPerS), 1, 10);
  ctx.strokeStyle = trouble === '' ? colours.s3 : alarm;
  ctx.globalAlpha = trouble === '' ? 0.5 : 1;
  ctx.lineWidth = link.cut ? 1.5 : width;
  ctx.lineCap = 'round';
  ctx.setLineDash(link.cut ? [4, 5] : []);
  ctx.beginPath();
  ctx.moveTo(box.x, y);
  ctx.lineTo(middle - w / 2, y);
  ctx.moveTo(middle + w / 2, y);
  ctx.lineTo(box.x + box.w, y);
  ctx.stroke();
  ctx.setLineDash([]);
  ctx.globalAlpha = 1;
  ctx.lineCap = 'butt';
  ctx.textAlign = 'left';
  let x = middle - w / 2 + 7;
  if (showName) {
    ctx.fillStyle = colours.ink3;
    ctx.fillText(name, x, y + 0.5);
    x += nameW + 8;
  }
  setFont(ctx, `400 11px ${colours.mono}`);
  ctx.fillStyle = trouble === '' ? colours.ink2 : alarm;
  ctx.fillText(words, x, y + 0.5);
}

export function paintClient(ctx: Brush, client: ClientBox, options: MapOptions, colours: Palette): void {
  const { box, process } = client;
  const chosen = options.selection === refTo.process(process.id);
  const work = options.frame.workloads.filter((row) => row.process === process.id);
  ctx.strokeStyle = chosen ? colours.accent : colours.line;
  ctx.fillStyle = colours.panel;
  roundRect(ctx, box, 12);
  ctx.fill();
  if (process.health !== 'up') hatch(ctx, box, 12, colours.hatch, 7);
  strokeRound(ctx, box, 12, chosen ? 2 : 1);
  const y = box.y + box.h / 2 + 0.5;
  ctx.textAlign = 'left';
  setFont(ctx, `600 12px ${colours.sans}`);
  ctx.fillStyle = colours.ink;
  const name = fit(ctx, process.id, Math.max(box.w * 0.4, Math.min(52, box.w - 24)));
  ctx.fillText(name, box.x + 12, y);
  const nameW = textWidth(ctx, name);
  ctx.textAlign = 'right';
  if (process.health !== 'up') {
    setFont(ctx, `600 11px ${colours.sans}`);
    ctx.fillStyle = process.health === 'down' ? colours.bad : colours.warn;
    ctx.fillText(process.health === 'down' ? say.map.down : say.map.paused, box.x + box.w - 12, y);
    return;
  }
  setFont(ctx, `400 11px ${colours.mono}`);
  ctx.fillStyle = colours.ink2;
  ctx.fillText(progressOf(ctx, work, box.w - nameW - 36), box.x + box.w - 12, y);
}

/** What the client's workloads have come to, in as many words as there is room for. */
function progressOf(ctx: Brush, work: readonly WorkloadRow[], room: number): string {
  const acked = work.reduce((sum, row) => sum + row.acked, 0);
  const total = work.reduce((sum, row) => sum + row.total, 0);
  const waiting = work.reduce((sum, row) => sum + row.inFlight, 0);
  const ackedWords =
    total > 0 ? say.map.acked(count(acked), count(total)) : say.map.ackedEndless(count(acked));
  const long = `${ackedWords} · ${say.map.pending(waiting)}`;
  return [long, ackedWords, count(acked)].find((words) => textWidth(ctx, words) <= room) ?? '';
}
