import { haveSameRoot } from '../model/cause.ts';
import type { TimeRange } from '../model/range.ts';
import type { Hold, LagTrack } from '../model/tracks.ts';
import { LabelLane } from './label-lane.ts';
import { FONTS, LINE_PX } from './pen.ts';
import type { Pen } from './pen.ts';
import type { Box } from './shapes.ts';

/** The height of the bars that show what held a lag back, with their labels. */
export const HOLDS_PX = LINE_PX + 4;
/** How many causes may get a label. */
const LABELED_MAX = 30;

/** Describes the main causes of a lag in a range, for a tooltip. */
export function causesDuring(pen: Pen, { holds }: LagTrack, { from, to }: TimeRange): string[] {
  return groupsOf(holds.filter((hold) => hold.from <= to && hold.to >= from))
    .slice(0, 3)
    .map((group) => pen.labels.heldBack(textsOf(pen, group)[0] ?? ''));
}

/** Draws a labeled bar for each cause of a lag: red for a failure, and gray for a recovery step. */
export function drawHolds(pen: Pen, { id, name, holds, spikes }: LagTrack, y: number): void {
  const lane = new LabelLane(pen.left, pen.right + 6);
  const shown = holds.filter((hold) => pen.shows(hold));
  for (const [rank, group] of groupsOf(shown).entries()) {
    const [{ from, isFailure }, { to }] = [group[0], group.at(-1)] as [Hold, Hold];
    const box = pen.boxOf({ from, to }, y + 1, 3);
    pen.rect({ color: isFailure ? 'bad' : 'ink3' }, { ...box, w: Math.max(1, box.w - 1) });
    if (!isFailure) pen.explain({ color: 'ink3', glyph: 'bar', text: pen.labels.legend.recoveryStep });
    const peakAt = spikes.find((spike) => spike.to >= to)?.peak.at ?? to;
    pen.event({ ...box, h: HOLDS_PX }, id, { from, to }, () => ({
      title: pen.labels.heldBack(textsOf(pen, group)[0] ?? ''),
      lag: { id: name, at: peakAt },
    }));
    const free = rank < LABELED_MAX ? lane.freeAround(box.x + box.w / 2) : null;
    if (free === null) continue;
    const next = shown.find((hold) => hold.isFailure && hold.from >= to);
    const room = { left: free[0] + (free[0] > pen.left ? 6 : 0), right: free[1] - 6 };
    const { text, x } = isFailure
      ? failureLabel(pen, textsOf(pen, group), box, room, next === undefined ? Infinity : pen.x(next.from))
      : stepLabel(pen, textsOf(pen, group), box, room);
    const style = isFailure ? ({ font: FONTS.strong, color: 'bad' } as const) : {};
    if (text !== '') lane.take(x, x + pen.text(text, x, y + 11, { ...style, isBacked: true }));
  }
}

interface Room {
  readonly left: number;
  readonly right: number;
}

/** A failure's label starts below its bar, or moves left if it must. If it can, it ends before the next failure, at `nextX`. */
function failureLabel(pen: Pen, texts: readonly string[], bar: Box, room: Room, nextX: number) {
  const endsBeforeNext = pen.firstFitting(texts, nextX - 12 - room.left, FONTS.strong) !== '';
  const right = Math.min(room.right, endsBeforeNext ? nextX - 12 : Infinity);
  const text = pen.fitted(texts, right - room.left, FONTS.strong);
  return { text, x: Math.max(room.left, Math.min(bar.x, right - pen.width(text, FONTS.strong))) };
}

/** A recovery step's label stays below its bar, or the step would seem to last as long as the text. */
function stepLabel(pen: Pen, texts: readonly string[], bar: Box, room: Room) {
  const x = Math.max(room.left, bar.x);
  return { text: pen.fitted(texts, Math.min(room.right, bar.x + bar.w) - x), x };
}

/** Groups the holds that follow each other and have the same cause, the most important group first. */
function groupsOf(holds: readonly Hold[]): Hold[][] {
  const groups: Hold[][] = [];
  for (const hold of holds) {
    const last = groups.at(-1)?.at(-1);
    if (last !== undefined && last.to === hold.from && haveSameRoot(last, hold)) groups.at(-1)?.push(hold);
    else groups.push([hold]);
  }
  const weightOf = (group: readonly Hold[]) =>
    group.reduce((sum, { from, to, isFailure }) => sum + (to - from) * (isFailure ? 100 : 1), 0);
  return groups.sort((a, b) => weightOf(b) - weightOf(a));
}

/** Describes a group of holds, the longest text first: with what it blocked, and without. */
function textsOf(pen: Pen, holds: readonly Hold[]): string[] {
  const { labels } = pen;
  const cause = pen.sheet.words.say((holds[0] as Hold).says);
  const blocked = blockedBy(pen, holds);
  // A lock blocks the resolved ts of other Regions on its store too, which makes sense only if the lock is named.
  const lock = holds.map((hold) => hold.blocked).find((link) => link?.[0] === 'via.lock');
  const causes = lock === undefined ? [cause] : [labels.keepsLock(cause, lock[3], lock[1], lock[2]), cause];
  if (blocked === '' || cause.includes(blocked)) return causes;
  return [...causes.map((each) => labels.blocks(each, blocked)), cause];
}

function blockedBy({ sheet: { words }, labels }: Pen, holds: readonly Hold[]): string {
  const regions = [...new Set(holds.flatMap((hold) => hold.regions))].sort((a, b) => a - b);
  if (regions.length > 0) return labels.regionList(regions);
  const { says, isFailure, blocked: link = null } = holds.find(({ blocked }) => blocked !== null) ?? {};
  if (link?.[0] !== 'via.span') return words.say(link ?? '');
  // The link names only the span that is furthest behind, but a capture's failure blocks all that it has.
  const isCaptureFailure =
    isFailure === true && link[2] !== null && says?.some((each) => each === link[2]) === true;
  return isCaptureFailure ? labels.itsSpans : words.say([link[0], link[1], null]);
}
