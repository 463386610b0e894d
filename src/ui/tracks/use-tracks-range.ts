import { useEffect, useMemo, useRef, useState } from 'react';
import type { TimeRange } from '../../model/range.ts';
import type { SimTime } from '../../model/time.ts';
import { usePage, useUi } from '../state/context.ts';
import { pannedRange, wholeRunRange, zoomedRange, zoomTracksTo } from '../state/tracks-window.ts';

/** A zoom is stored, and so written to the address, only after the gesture has paused for this long. */
const STORE_AFTER_MS = 200;

export interface TracksRange {
  readonly range: TimeRange;
  readonly isWholeRun: boolean;
  /** Makes the range `factor` times as long, around `at`. */
  readonly zoom: (factor: number, at: SimTime) => void;
  /** Moves the range by a share of its length. */
  readonly pan: (share: number) => void;
  /** Shows a range; null shows the whole run. */
  readonly show: (range: TimeRange | null) => void;
}

/** The time range that the Timeline shows, and the ways to change it. */
export function useTracksRange(): TracksRange {
  const { controller } = usePage();
  const whole = useUi(({ shownNewest, untilUs }) => wholeRunRange(shownNewest, untilUs));
  const stored = useUi(({ tracksZoom, zoom }) => tracksZoom ?? zoom);
  const [draft, setDraft] = useState<TimeRange | null>(null);
  // Several wheel or pointer events can arrive before the next render, and each must start from the result of the last.
  const gesture = useRef<{ range: TimeRange; timer: ReturnType<typeof setTimeout> }>(null);
  useEffect(() => () => clearTimeout(gesture.current?.timer), []);
  const range = draft ?? stored ?? whole;
  return useMemo(() => {
    const end = Math.max(whole.to, range.to);
    const isWhole = ({ from, to }: TimeRange) => from === 0 && to >= whole.to;
    const show = (next: TimeRange | null) => {
      clearTimeout(gesture.current?.timer);
      gesture.current = null;
      zoomTracksTo(controller, next);
      setDraft(null);
    };
    const change = (changed: (present: TimeRange) => TimeRange) => {
      const next = changed(gesture.current?.range ?? range);
      clearTimeout(gesture.current?.timer);
      gesture.current = {
        range: next,
        timer: setTimeout(() => show(isWhole(next) ? null : next), STORE_AFTER_MS),
      };
      setDraft(next);
    };
    return {
      range,
      isWholeRun: isWhole(range),
      zoom: (factor, at) => change((present) => zoomedRange(present, factor, at, end)),
      pan: (share) => change((present) => pannedRange(present, share * (present.to - present.from), end)),
      show,
    };
  }, [controller, range, whole]);
}
