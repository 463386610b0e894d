import { useLayoutEffect, useRef } from 'react';
import type { ReactNode } from 'react';
import type { ToolId } from '../../scenario/link/viewpoint.ts';
import { clamp } from '../base/geometry.ts';
import { isWhatIf, tabOf, CLUSTER_VIEWS, WHAT_IF_CHOICES } from '../base/tool-keys.ts';
import { usePage, useUi } from '../state/context.ts';
import { dockHeights, resizeDock } from '../state/dock-height.ts';
import { showTool } from '../state/tools.ts';
import { isTradeOffPlotAvailable } from '../state/trade-off.ts';
import { say } from '../strings/index.ts';
import { RunTimelineStrip } from '../transport/run-strip.tsx';
import { useListeners } from '../widgets/listeners.ts';
import { Switch } from '../widgets/switch.tsx';
import { cssScaleUnitStyle, useDockPx, useDisplayMode, useWindowSize } from '../widgets/use-display-mode.ts';
import { tabNameOf, Tabs } from './tabs.tsx';
import { DockToolPane } from './tool.tsx';
import './dock.css';

/** In a window lower than this, no store would be in view above the bottom panel, so the panel opens to the window's full height. */
const SHARED_HEIGHT_MIN_PX = 540;

/**
 * The panel of tools (the dock) under the drawing of the cluster. When closed, it is a bar of their tabs. On a wide screen, the inspector
 * of a selection is shown beside the open tool.
 */
export function Dock() {
  const openTool = useUi((state) => state.tool);
  const hasSelection = useUi((state) => state.selection !== null);
  const isTall = useUi((state) => state.isDockTall);
  const { store } = usePage();
  const isLow = useWindowSize().h < SHARED_HEIGHT_MIN_PX;
  // A trade-off plot is drawn above the bottom panel, so the panel must not cover that area.
  const opensTall = useUi(({ tool, tradeOff }) => tool !== null && tradeOff === null) && isLow;
  useLayoutEffect(() => {
    if (!opensTall) return undefined;
    store.setState({ isDockTall: true });
    return () => store.setState({ isDockTall: false });
  }, [store, opensTall]);
  const height = useDockPx();
  const displayMode = useDisplayMode(height);
  const { isPhone } = displayMode;
  const isSplit =
    hasSelection && !isPhone && openTool !== null && openTool !== 'inspector' && !isWhatIf(openTool);
  return (
    <section
      className="dock"
      style={{ ...cssScaleUnitStyle(displayMode), height }}
      aria-label={say.dock.title}
      data-view="details"
      data-tall={isTall || undefined}
      data-open={openTool !== null || undefined}
      data-resting={(displayMode.isTalk && displayMode.isStill) || undefined}
    >
      <h2 className="sr-only">{say.dock.title}</h2>
      {openTool !== null && !isTall && <Splitter />}
      <Tabs shown={openTool && tabOf(openTool)} isPhone={isPhone} />
      {!isPhone && <RunTimelineStrip />}
      {openTool !== null && (
        <div id="dock-tool" role="tabpanel" aria-label={tabNameOf(openTool)} className="dock-tool">
          <ViewChoices shown={openTool}>
            <DockToolPane id={openTool} />
          </ViewChoices>
        </div>
      )}
      {isSplit && (
        <section className="dock-inspector" aria-label={say.dock.tools.inspector}>
          <DockToolPane id="inspector" />
        </section>
      )}
    </section>
  );
}

/** Adds buttons that switch among the open tab's views: the three questions of What if?, or the Inspector's views of the cluster. */
function ViewChoices({ shown, children }: { shown: ToolId; children: ReactNode }) {
  const { controller } = usePage();
  const hasSelection = useUi(({ selection }) => selection !== null);
  const hasRange = useUi(isTradeOffPlotAvailable);
  const { tools, examples, whatIf, wholeCluster } = say.dock;
  const show = (id: ToolId) => showTool(controller, id);
  if (isWhatIf(shown))
    return (
      <div className="what-if">
        <fieldset aria-label={whatIf}>
          {WHAT_IF_CHOICES.filter((id) => id !== 'range' || hasRange).map((id) => (
            <button key={id} type="button" aria-pressed={id === shown} onClick={() => show(id)}>
              <b>{tools[id]}</b> <small>{examples[id]}</small>
            </button>
          ))}
        </fieldset>
        <div>{children}</div>
      </div>
    );
  if (tabOf(shown) !== 'inspector' || (shown === 'inspector' && hasSelection)) return children;
  return (
    <>
      <header className="tool-head cluster-views">
        <Switch
          label={wholeCluster}
          chosen={shown === 'inspector' ? 'servers' : shown}
          onChoose={show}
          choices={CLUSTER_VIEWS.map((id) => ({ id, words: tools[id] }))}
        />
        {!hasSelection && <p>{say.inspector.hint}</p>}
      </header>
      <div className="flex min-h-0 flex-1 flex-col">{children}</div>
    </>
  );
}

const KEY_STEP_PX = 20;
const LARGE_STEP_PX = 100;
/** Makes the separator focusable: in ARIA's window splitter pattern, a separator with a value is an interactive widget. */
const FOCUSABLE_PROPS = { tabIndex: 0 } as const;

/** The bottom panel's upper edge. A drag or the arrow keys resize the panel; Enter or a double click restores the default height. */
function Splitter() {
  const { store } = usePage();
  const line = useRef<HTMLHRElement>(null);
  const preferredHeightPx = useUi((state) => state.dockPx);
  const { px, min, max } = dockHeights(
    preferredHeightPx,
    useWindowSize(),
    useUi((state) => state.tool),
  );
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
