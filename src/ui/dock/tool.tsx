import type { ComponentType } from 'react';
import { memo, Suspense } from 'react';
import type { ToolId } from '../../scenario/link/viewpoint.ts';
import { useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { lazyWithPrefetch } from '../widgets/lazy-with-prefetch.ts';
import { hasWaterfallChart } from '../base/refs.ts';
import { ErrorBoundary } from '../widgets/error-boundary.tsx';

const InspectorPanel = lazyWithPrefetch(
  async () => (await import('../panels/inspector-panel.tsx')).InspectorPanel,
);
const WaterfallPanel = lazyWithPrefetch(
  async () => (await import('../waterfall/waterfall-panel.tsx')).WaterfallPanel,
);
const TracksTool = lazyWithPrefetch(async () => (await import('../tracks/tracks-tool.tsx')).TracksTool);

function Inspector() {
  return useUi(({ selection }) => hasWaterfallChart(selection)) ? <WaterfallPanel /> : <InspectorPanel />;
}

const COMPONENTS: Readonly<Record<ToolId, ComponentType>> = {
  checks: lazyWithPrefetch(async () => (await import('../panels/checks-panel.tsx')).ChecksPanel),
  log: lazyWithPrefetch(async () => (await import('../panels/log-panel.tsx')).LogPanel),
  messages: lazyWithPrefetch(async () => (await import('../messages/messages-tool.tsx')).MessagesTool),
  inspector: Inspector,
  rules: lazyWithPrefetch(async () => (await import('../rules/rules-tool.tsx')).RulesTool),
  variant: lazyWithPrefetch(async () => (await import('../compare/variant-tool.tsx')).CompareWithVariantTool),
  tries: lazyWithPrefetch(async () => (await import('../tries/tries-tool.tsx')).TriesTool),
  script: lazyWithPrefetch(async () => (await import('../script/script-tool.tsx')).ScriptTool),
  range: lazyWithPrefetch(async () => (await import('../trade-off/range-tool.tsx')).RangeTool),
  servers: lazyWithPrefetch(async () => (await import('../servers/servers-tool.tsx')).ServersTool),
  timers: lazyWithPrefetch(async () => (await import('../panels/timers-table.tsx')).TimersView),
  tracks: TracksTool,
  heat: TracksTool,
  recovery: lazyWithPrefetch(async () => (await import('../recovery/recovery-tool.tsx')).RecoveryTool),
  console: lazyWithPrefetch(async () => (await import('../panels/console-panel.tsx')).ConsolePanel),
};

/** The tools that stay mounted while the document is run again, and so keep their search text and focus. */
const OF_DOCUMENT: readonly ToolId[] = ['rules', 'script', 'inspector', 'timers', 'tries', 'range'];

/** Renders one tool of the dock, filling its parent. The tool's code is loaded lazily. */
export const DockToolPane = memo(function DockToolPane({ id }: { id: ToolId }) {
  const isLoading = useUi(({ shown }) => shown === null);
  const Shown =
    COMPONENTS[useUi(({ selection }) => (id === 'inspector' && selection === null ? 'servers' : id))];
  if (isLoading && !OF_DOCUMENT.includes(id))
    return <p className="tool-empty chart-voice">{say.waiting.tool}</p>;
  return (
    <ErrorBoundary name={say.dock.tools[id]} shows={id}>
      <Suspense fallback={null}>
        <Shown />
      </Suspense>
    </ErrorBoundary>
  );
});
