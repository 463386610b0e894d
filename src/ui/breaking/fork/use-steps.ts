import { useCallback, useEffect, useState } from 'react';
import { tinykeys } from 'tinykeys';
import { clamp } from '../../base/geometry.ts';

/** Returns how many of an explanation's steps are shown, at first all, and a function to change that. The arrow keys remove or add one. */
export function useShownStepCount(count: number): readonly [shown: number, move: (by: number) => void] {
  const [hidden, setHidden] = useState(0);
  const moveStep = useCallback(
    (by: number) => setHidden((before) => clamp(before - by, 0, Math.max(0, count - 1))),
    [count],
  );
  useEffect(() => {
    const key = (by: number) => (event: KeyboardEvent) => {
      event.preventDefault();
      moveStep(by);
    };
    const ignore = ({ target }: KeyboardEvent) =>
      target instanceof Element && target.closest('[role=dialog], [role=menu], input, select') !== null;
    const unbind = tinykeys(window, { ArrowLeft: key(-1), ArrowRight: key(1) }, { ignore });
    return unbind;
  }, [moveStep]);
  return [count - hidden, moveStep];
}
