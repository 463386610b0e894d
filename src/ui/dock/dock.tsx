import { useLayoutEffect } from 'react';
import type { ReactNode } from 'react';
import type { ToolId } from '../../scenario/link/viewpoint.ts';
import { isWhatIf, tabOf, CLUSTER_VIEWS, WHAT_IF_CHOICES } from '../base/tool-keys.ts';
import { usePage, useUi } from '../state/context.ts';
import { showTool } from '../state/tools.ts';
import { isTradeOffPlotAvailable } from '../state/trade-off.ts';
import { say } from '../strings/index.ts';
import { RunTimelineStrip } from '../transport/run-strip.tsx';
import { Switch } from '../widgets/switch.tsx';
import { cssScaleUnitStyle, useDockPx, useDisplayMode, useWindowSize } from '../widgets/use-display-mode.ts';
import { Splitter } from './splitter.tsx';
import { tabNameOf, Tabs } from './tabs.tsx';
import { DockToolPane } from './tool.tsx';
import './dock.css';

/** In a window lower than this, no row of stores would be in view above a tool, so a tool opens with the whole height. */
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
  // A trade-off is drawn on the stage, which must then stay.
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
      className="dock relative grid flex-none"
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
      <div className="what-if grid min-h-0 flex-1">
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
