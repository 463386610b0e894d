import { useRef } from 'react';
import { clamp } from '../base/geometry.ts';
import { usePage, useUi } from '../state/context.ts';
import { dockContentOf, dockHeights, resizeDock } from '../state/dock-height.ts';
import { say } from '../strings/index.ts';
import { useListeners } from '../widgets/listeners.ts';
import { useWindowSize } from '../widgets/use-display-mode.ts';

const KEY_STEP_PX = 20;
const LARGE_STEP_PX = 100;
/** Makes the separator focusable: in ARIA's window splitter pattern, a separator with a value is an interactive widget. */
const FOCUSABLE_PROPS = { tabIndex: 0 } as const;

/** The bottom panel's upper edge. A drag or the arrow keys resize the panel; Enter or a double click restores the default height. */
export function Splitter() {
  const { store } = usePage();
  const line = useRef<HTMLHRElement>(null);
  const preferredHeightPx = useUi((state) => state.dockPx);
  const { px, min, max } = dockHeights(preferredHeightPx, useWindowSize(), useUi(dockContentOf));
  const to = (height: number | null) => resizeDock(store, height === null ? null : clamp(height, min, max));

  useListeners(line, {
    pointerdown: (event) => {
      if (event.button === 0) line.current?.setPointerCapture(event.pointerId);
    },
    pointermove: (event) => {
      if (line.current?.hasPointerCapture(event.pointerId) === true) to(window.innerHeight - event.clientY);
    },
    dblclick: () => to(null),
    keydown: (event) => {
      const step = event.shiftKey ? LARGE_STEP_PX : KEY_STEP_PX;
      const heightByKey: Readonly<Record<string, number | null>> = {
        ArrowUp: px + step,
        ArrowDown: px - step,
        Home: min,
        End: max,
        Enter: null,
      };
      const height = heightByKey[event.key];
      if (height === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
      event.preventDefault();
      event.stopPropagation();
      to(height);
    },
  });

  return (
    <hr
      ref={line}
      {...FOCUSABLE_PROPS}
      aria-label={say.dock.height}
      aria-valuenow={px}
      aria-valuemin={min}
      aria-valuemax={max}
      title={say.dock.heightHint}
      data-splitter="dock"
      className="dock-splitter"
    />
  );
}
