import type { ComponentType } from 'react';
import { memo, Suspense } from 'react';
import type { ToolId } from '../../scenario/link/viewpoint.ts';
import { useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { late } from '../widgets/late.ts';
import { hasWaterfall } from '../base/refs.ts';

const InspectorPanel = late(async () => (await import('../panels/inspector-panel.tsx')).InspectorPanel);
const WaterfallPanel = late(async () => (await import('../waterfall/waterfall-panel.tsx')).WaterfallPanel);

function Inspector() {
  return useUi(({ selection }) => hasWaterfall(selection)) ? <WaterfallPanel /> : <InspectorPanel />;
}

const COMPONENTS: Readonly<Record<ToolId, ComponentType>> = {
  checks: late(async () => (await import('../panels/checks-panel.tsx')).ChecksPanel),
  log: late(async () => (await import('../panels/log-panel.tsx')).LogPanel),
  messages: late(async () => (await import('../messages/messages-tool.tsx')).MessagesTool),
  inspector: Inspector,
  rules: late(async () => (await import('../rules/rules-tool.tsx')).RulesTool),
  variant: late(async () => (await import('../compare/variant-tool.tsx')).VariantTool),
  script: late(async () => (await import('../script/script-tool.tsx')).ScriptTool),
  servers: late(async () => (await import('../servers/servers-tool.tsx')).ServersTool),
  heat: late(async () => (await import('../heat/heat-tool.tsx')).HeatTool),
  recovery: late(async () => (await import('../recovery/recovery-tool.tsx')).RecoveryTool),
  console: late(async () => (await import('../panels/console-panel.tsx')).ConsolePanel),
};

/**
 * The tools that show the document rather than the run. They stay mounted while the document is run again, and so keep their search text
 * and focus.
 */
const OF_DOCUMENT: readonly ToolId[] = ['rules', 'script', 'inspector'];

/** Renders one tool of the dock, filling its parent. The tool's code is loaded when it is first shown. */
export const Tool = memo(function Tool({ id }: { id: ToolId }) {
  const isWaiting = useUi(({ opening, shown }) => opening !== null || shown === null);
  const Shown = COMPONENTS[id];
  if (isWaiting && !OF_DOCUMENT.includes(id))
    return <p className="tool-empty chart-voice">{say.waiting.tool}</p>;
  return (
    <Suspense fallback={null}>
      <Shown />
    </Suspense>
  );
});
