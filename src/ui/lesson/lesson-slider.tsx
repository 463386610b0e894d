import { useEffect, useRef } from 'react';
import { usePage } from '../state/context.ts';
import { goToLessonStop, scrubLessonTo } from '../state/lesson-moves.ts';
import { timedLessonStopsOf, type Lesson } from '../state/lesson.ts';
import type { UiState } from '../state/store.ts';
import { say } from '../strings/index.ts';

/** The lesson's slider. The points at which the lesson pauses (its stops) are evenly spaced, and a released drag snaps to the nearest. */
export function LessonSlider({ lesson }: { lesson: Lesson }) {
  const { controller, store } = usePage();
  const input = useRef<HTMLInputElement>(null);
  const isDragged = useRef(false);
  const stops = timedLessonStopsOf(lesson);
  const last = stops.length - 1;
  // The slider's thumb moves on every frame, so it is updated directly, without a React render.
  useEffect(() => {
    const syncSlider = (state: UiState) => {
      const slider = input.current;
      if (slider === null) return;
      if (!isDragged.current) slider.valueAsNumber = placeOf(state);
      slider.parentElement?.style.setProperty('--at', `${(100 * slider.valueAsNumber) / Math.max(1, last)}%`);
    };
    syncSlider(store.getState());
    const unsubscribe = store.subscribe(syncSlider);
    return unsubscribe;
  }, [store, last]);
  const commitPosition = () => {
    if (!isDragged.current) return;
    const to = Math.round(input.current?.valueAsNumber ?? 0);
    isDragged.current = false;
    void goToLessonStop(controller, to);
  };
  return (
    <span className="lesson-track">
      {stops.map(({ id }, index) => (
        <i key={id} data-ahead={index > lesson.index || undefined} />
      ))}
      <input
        ref={input}
        type="range"
        data-lesson-track=""
        max={last}
        step="any"
        aria-label={say.lesson.stops}
        aria-valuetext={say.lesson.stop(lesson.index + 1, stops.length)}
        onPointerDown={() => {
          isDragged.current = true;
        }}
        onPointerUp={commitPosition}
        onPointerCancel={commitPosition}
        onInput={({ currentTarget: { valueAsNumber: place } }) => {
          // The keyboard or a screen reader moves the slider's thumb only a little, so round to the lesson's next stop in that direction.
          const next = place > lesson.index ? Math.ceil(place) : Math.floor(place);
          void (isDragged.current ? scrubLessonTo(controller, place) : goToLessonStop(controller, next));
        }}
      />
    </span>
  );
}

function placeOf({ lesson, cursor }: UiState): number {
  if (lesson === null) return 0;
  const [motion] = lesson.pace;
  return lesson.index + (motion === undefined ? 0 : (cursor - motion.from) / (motion.to - motion.from));
}
