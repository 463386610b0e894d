import { Suspense } from 'react';
import type { ComponentType } from 'react';
import { sidewaysStep } from '../base/arrow-keys.ts';
import { usePage, useUi } from '../state/context.ts';
import { showPane } from '../state/show-pane.ts';
import { PANELS } from '../state/panes.ts';
import type { PanelId } from '../state/panes.ts';
import { say } from '../strings/index.ts';
import { late } from '../widgets/late.ts';

export const PANEL_COMPONENTS: Readonly<Record<PanelId, ComponentType>> = {
  inspector: late(async () => (await import('./inspector-panel.tsx')).InspectorPanel),
  log: late(async () => (await import('./log-panel.tsx')).LogPanel),
  checks: late(async () => (await import('./checks-panel.tsx')).ChecksPanel),
  console: late(async () => (await import('./console-panel.tsx')).ConsolePanel),
};

/** Inspector, log, checks and console: what the rest of the page points at, in full. */
export function DetailsPanel() {
  const { controller } = usePage();
  const panel = useUi((state) => state.panel);
  const Panel = PANEL_COMPONENTS[panel];
  return (
    <section
      aria-label={say.panes.details}
      className="flex min-h-0 min-w-0 flex-1 flex-col"
      data-view="details"
    >
      <div
        role="tablist"
        aria-label={say.panes.details}
        className="flex h-[38px] shrink-0 items-end gap-4 px-[14px]"
      >
        {PANELS.map((id, index) => (
          <button
            key={id}
            id={`tab-${id}`}
            type="button"
            role="tab"
            aria-selected={panel === id}
            aria-controls="details-body"
            tabIndex={panel === id ? 0 : -1}
            onClick={() => showPane(controller, id)}
            onKeyDown={(event) => {
              const by = sidewaysStep(event.key);
              const next = PANELS[(index + by + PANELS.length) % PANELS.length];
              if (by === 0 || next === undefined) return;
              event.preventDefault();
              event.stopPropagation();
              showPane(controller, next);
              document.getElementById(`tab-${next}`)?.focus();
            }}
            className={`border-b-2 pb-[6px] text-[13px] ${panel === id ? 'border-accent font-semibold text-ink' : 'border-transparent text-ink-3 hover:text-ink-2'}`}
          >
            {say.panes[id]}
          </button>
        ))}
      </div>
      <div
        id="details-body"
        role="tabpanel"
        aria-labelledby={`tab-${panel}`}
        className="min-h-0 flex-1 border-t border-hairline"
      >
        <Suspense fallback={null}>
          <Panel />
        </Suspense>
      </div>
    </section>
  );
}
