import { useLayoutEffect, useState } from 'react';
import { isWhatIf, tabOf } from '../base/tool-keys.ts';
import { usePage, useUi } from '../state/context.ts';
import { hasRoomForTimeline } from '../state/dock-height.ts';
import { say } from '../strings/index.ts';
import { RunTimelineStrip } from '../transport/run-strip.tsx';
import { cssScaleUnitStyle, useDockPx, useDisplayMode, useWindowSize } from '../widgets/use-display-mode.ts';
import { Splitter } from './splitter.tsx';
import { tabNameOf, Tabs } from './tabs.tsx';
import { DockToolPane } from './tool.tsx';
import { ViewChoices } from './view-choices.tsx';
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
  const windowSize = useWindowSize();
  // The Timeline's tracks need more height than other tools. Its Heatmap does not, but switching to it should not resize the panel.
  const [hasTracks, setHasTracks] = useState(false);
  if (openTool !== 'heat' && hasTracks !== (openTool === 'tracks')) setHasTracks(!hasTracks);
  const isLow = windowSize.h < SHARED_HEIGHT_MIN_PX || (hasTracks && !hasRoomForTimeline(windowSize));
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
