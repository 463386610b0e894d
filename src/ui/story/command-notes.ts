import { WAITS_US } from '../../model/journal.ts';
import type { SimTime } from '../../model/time.ts';
import type { Rect } from '../base/geometry.ts';
import { widthOf } from '../base/pen.ts';
import type { TimeAxis } from '../chart/chart.ts';
import type { Text } from '../chart/shapes.ts';
import { silencesOf } from '../chart/silence.ts';
import { commandMarks } from '../chart/stage-notes.ts';
import { xOf } from '../chart/time-scale.ts';
import { byClick } from '../narration/episode.ts';
import type { PaintContext } from '../stage/scene.ts';
import { shortNamesOf } from '../narration/command-names.ts';
import { say } from '../strings/index.ts';
import { layOutNames, ROW_PX } from './name-layout.ts';

const PADDING_PX = 3;

/** The name of each command in the window, beside its line and clear of what is `taken`. */
export function commandNotes(context: PaintContext, axis: TimeAxis, taken: readonly Rect[]): Text[] {
  const { colours, layout, state, frame } = context;
  const words = say.story.chart;
  const box = layout.panels[0] ?? layout.latency;
  const clicks = byClick(commandMarks(context, axis), ({ command }) => command).flatMap((marks) =>
    marks.slice(0, 1),
  );
  const lines = clicks.map(({ at, command, isRefused, isTold }) => {
    const names = shortNamesOf(command, state.commands, frame);
    return {
      x: xOf(axis, at),
      isTold,
      isInSpike: isWaitingAt(at, context),
      names: isRefused ? [...names.map(words.refused), say.causes.refused] : names,
    };
  });
  const lettering = { colour: colours.ink2, size: 12.5, weight: 600, halo: colours.panel };
  const placed = layOutNames(lines, {
    box: { ...box, y: box.y + PADDING_PX, h: box.h - PADDING_PX },
    taken,
    widthOf: (name) => widthOf(context, name, lettering),
    summarize: words.actions,
  });
  return placed.map((name) => ({
    ...lettering,
    ...(name.lines.every(({ isTold }) => isTold) && { colour: colours.accent }),
    is: 'text',
    words: name.words,
    x: name.box.x,
    y: name.box.y + ROW_PX / 2,
  }));
}

/** A command's own gap can begin just before it, with a write that was on its way. */
function isWaitingAt(at: SimTime, { frame, now, state: { journal } }: PaintContext): boolean {
  const marginUs = journal?.waitsUs ?? WAITS_US;
  return silencesOf(frame.outcome.service.gaps, now).some(({ from, to }) => from + marginUs < at && at <= to);
}
