import { useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { RunStrip } from '../transport/run-strip.tsx';
import { unitStyle, useDockPx, useVenue } from '../widgets/use-venue.ts';
import './dock.css';
import { Splitter } from './splitter.tsx';
import { Tabs } from './tabs.tsx';
import { Tool } from './tool.tsx';

/** The tools under the stage. Closed, it is a bar that names them. Open, it has the stage's two columns: a tool and the inspector. */
export function Dock() {
  const { tool, lastTool } = useUi((state) => ({ tool: state.tool, lastTool: state.lastTool }));
  const height = useDockPx();
  const venue = useVenue(height);
  const { isPhone } = venue;
  const shown = tool === null || isPhone ? tool : lastTool;
  return (
    <section
      className="dock"
      style={{ ...unitStyle(venue), height }}
      aria-label={say.dock.title}
      data-view="details"
      data-open={shown !== null || undefined}
      data-resting={(venue.isTalk && venue.isStill) || undefined}
    >
      <h2 className="sr-only">{say.dock.title}</h2>
      {shown !== null && <Splitter />}
      <Tabs shown={shown} isPhone={isPhone} />
      {!isPhone && <RunStrip />}
      {shown !== null && (
        <div id="dock-tool" role="tabpanel" aria-label={say.dock.tools[shown]} className="dock-tool">
          <Tool id={shown} />
        </div>
      )}
      {shown !== null && !isPhone && (
        <section className="dock-inspector" aria-label={say.dock.tools.inspector}>
          <Tool id="inspector" />
        </section>
      )}
    </section>
  );
}
