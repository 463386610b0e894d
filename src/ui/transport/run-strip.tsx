import { useCallback, useMemo, useRef, useState } from 'react';
import { formatTimeToMs } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { textWidth } from '../base/text-width.ts';
import { chartWindowAt } from '../state/chart-window.ts';
import { usePage, useUi } from '../state/context.ts';
import type { UiState } from '../state/store.ts';
import { say } from '../strings/index.ts';
import type { CanvasPaintFunction } from '../widgets/canvas-layer.tsx';
import { CanvasLayer, useSize } from '../widgets/canvas-layer.tsx';
import { useListeners } from '../widgets/listeners.ts';
import { FlagButton } from './flag-button.tsx';
import {
  stripEndTimeOf,
  layoutStripFlags,
  timeAtStripX,
  TIMELINE_STRIP_HEIGHT,
  stripAxis,
} from './layout-strip.ts';
import type { StripAxis } from './layout-strip.ts';
import type { TimelineProgress } from './paint-strip.ts';
import { FLAG_FONT, paintFlags, paintTrack } from './paint-strip.ts';
import { useTimelineFlags } from './use-flags.ts';

/** Returns the run that the timeline shows. While a run is being opened, it counts as computed up to the moment at which it will open. */
function runOf({ frame, pendingSeek, untilUs, newest, commands, marks }: UiState) {
  return { untilUs, newest: frame === null ? (pendingSeek?.to ?? 0) : newest, commands, marks };
}

function timesOf(state: UiState): TimelineProgress {
  const { pendingSeek, newest, cursor, heldWindow } = state;
  if (pendingSeek !== null)
    return { newest: Math.max(newest, pendingSeek.at), cursor: pendingSeek.to, window: null };
  return { newest, cursor, window: heldWindow ?? chartWindowAt(state, cursor) };
}

const playheadDependencies = (state: UiState) => [
  state.cursor,
  state.newest,
  state.pendingSeek,
  state.showsWholeRun,
  state.zoom,
];
const noDependencies = () => [];

/** The whole run as one line: the playhead, a frame around what the chart shows, and a flag to drag for each command. */
export function RunTimelineStrip() {
  const pane = useRef<HTMLDivElement>(null);
  /** The index of the command whose flag is the timeline's only Tab stop. */
  const [stop, setStop] = useState(0);
  /**
   * The timeline's end time, frozen during a drag: dragging to the end computes more of the run, and the timeline must not grow under the
   * pointer.
   */
  const [heldUs, hold] = useState<SimTime | null>(null);
  const { grownUs, marks, commands, draft, isReady } = useUi((state) => {
    const run = runOf(state);
    return {
      grownUs: stripEndTimeOf(run),
      marks: run.marks,
      commands: run.commands,
      draft: state.draft,
      isReady: state.shown !== null,
    };
  });
  const { w } = useSize(pane);
  const horizonUs = heldUs ?? grownUs;
  const axis = useMemo(() => stripAxis(w, horizonUs), [w, horizonUs]);
  const allFlags = useTimelineFlags(marks, commands, draft);
  const flags = useMemo(
    () => layoutStripFlags(axis, allFlags, (words) => textWidth(words, FLAG_FONT) + 2),
    [axis, allFlags],
  );
  const paintStill = useCallback<CanvasPaintFunction>(
    (ctx, _, colours) => paintFlags(ctx, axis, flags, colours),
    [axis, flags],
  );
  const paintMoving = useCallback<CanvasPaintFunction>(
    (ctx, state, colours) => paintTrack(ctx, axis, timesOf(state), colours),
    [axis],
  );
  const momentUnder = (clientX: number) =>
    timeAtStripX(axis, clientX - (pane.current?.getBoundingClientRect().left ?? 0));
  const size = { w: horizonUs === 0 ? 0 : w, h: TIMELINE_STRIP_HEIGHT };

  const commandIndexes = flags.flatMap(({ flag }) => flag.command ?? []).sort((a, b) => a - b);
  return (
    <div ref={pane} className="run-strip" style={{ height: TIMELINE_STRIP_HEIGHT }} data-view="timeline">
      <CanvasLayer size={size} paint={paintStill} depends={noDependencies} className="absolute inset-0" />
      <CanvasLayer
        size={size}
        paint={paintMoving}
        depends={playheadDependencies}
        className="absolute inset-0"
      />
      {isReady && <Slider layout={axis} onHold={hold} />}
      {isReady &&
        flags.map(({ flag, x }, index) => (
          <FlagButton
            key={flag.command === null ? `${flag.at}/${index}` : `command ${flag.command}`}
            flag={flag}
            x={x}
            width={14}
            isStop={flag.command === (commandIndexes.findLast((place) => place <= stop) ?? commandIndexes[0])}
            onFocus={setStop}
            horizonUs={horizonUs}
            moment={momentUnder}
          />
        ))}
    </div>
  );
}

/** The playhead as a range input. Playback waits while the user holds the slider. */
function Slider({ layout, onHold }: { layout: StripAxis; onHold: (horizonUs: SimTime | null) => void }) {
  const { store, controller } = usePage();
  const { at, newest } = useUi((state) => ({
    at: state.pendingSeek?.to ?? state.shownAt,
    newest: state.shownNewest,
  }));
  const input = useRef<HTMLInputElement>(null);
  const holdHorizon = (isScrubbing: boolean) => {
    onHold(isScrubbing ? layout.horizonUs : null);
    store.setState({ isScrubbing });
  };
  useListeners(input, {
    pointerdown: () => holdHorizon(true),
    pointerup: () => holdHorizon(false),
    pointercancel: () => holdHorizon(false),
    keydown: (event) => {
      const keyStepUs = layout.horizonUs / (event.shiftKey ? 10 : 100);
      const actions: Readonly<Record<string, () => unknown>> = {
        ArrowLeft: () => controller.seekBy(-keyStepUs),
        ArrowDown: () => controller.seekBy(-keyStepUs),
        ArrowRight: () => controller.seekBy(keyStepUs),
        ArrowUp: () => controller.seekBy(keyStepUs),
        PageDown: () => controller.seekBy(-layout.horizonUs / 10),
        PageUp: () => controller.seekBy(layout.horizonUs / 10),
        Home: () => controller.seek(0),
        End: () => controller.seek(store.getState().newest),
      };
      const keyAction = actions[event.key];
      if (keyAction === undefined || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      event.stopPropagation();
      void keyAction();
    },
  });
  return (
    <input
      ref={input}
      type="range"
      min={0}
      max={Math.max(1, Math.round(layout.horizonUs / 1_000))}
      step={1}
      value={Math.round(at / 1_000)}
      aria-label={say.timeline.label}
      aria-valuetext={`${formatTimeToMs(at)}, ${say.timeline.computed(formatTimeToMs(newest))}`}
      onChange={(event) => void controller.seek(Number(event.target.value) * 1_000)}
      className="scrubber absolute"
      style={{
        left: layout.track.x,
        width: layout.track.w,
        top: TIMELINE_STRIP_HEIGHT - 24,
        height: 24,
      }}
    />
  );
}
