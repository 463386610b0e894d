import { sidewaysStep } from '../base/arrow-keys.ts';
import { usePage, useUi } from '../state/context.ts';
import { showPane } from '../state/show-pane.ts';
import { isPanel, offeredOf, PANES } from '../state/panes.ts';
import { say } from '../strings/index.ts';
import { Pane } from './pane.tsx';

/** One pane at a time, as tabs over one timeline. */
export function NarrowBody() {
  const { controller } = usePage();
  const panes = useUi((state) =>
    offeredOf(PANES, state.scenario, (state.shown?.changefeeds.length ?? 0) > 0),
  );
  const pane = useUi((state) => state.narrowPane);
  const selected = useUi((state) => state.selection !== null);
  return (
    <main className="flex min-h-0 flex-1 flex-col">
      <div
        role="tablist"
        aria-label={say.panes.tabs}
        className="grid shrink-0 auto-rows-[32px] grid-cols-5 items-stretch border-b border-line bg-panel px-1 sm:flex sm:h-[40px]"
      >
        {panes.map((id, index) => (
          <button
            key={id}
            id={`view-${id}`}
            type="button"
            role="tab"
            aria-selected={pane === id}
            aria-controls="narrow-view"
            tabIndex={pane === id ? 0 : -1}
            onClick={() => showPane(controller, id)}
            onKeyDown={(event) => {
              const by = sidewaysStep(event.key);
              const next = panes[(index + by + panes.length) % panes.length];
              if (by === 0 || next === undefined) return;
              event.preventDefault();
              event.stopPropagation();
              showPane(controller, next);
              document.getElementById(`view-${next}`)?.focus();
            }}
            className={`relative flex-1 border-b-2 px-[2px] text-xs whitespace-nowrap ${pane === id ? 'border-accent font-semibold' : 'border-transparent text-ink-3'}`}
          >
            {say.panes[id]}
            {id === 'inspector' && selected && (
              <span
                aria-hidden="true"
                className="absolute top-[7px] ml-[2px] size-[5px] rounded-full bg-accent"
              />
            )}
          </button>
        ))}
      </div>
      <div
        id="narrow-view"
        role="tabpanel"
        aria-labelledby={`view-${pane}`}
        className="flex min-h-0 flex-1 flex-col"
      >
        {isPanel(pane) ? (
          <div className="min-h-0 flex-1" data-view="details">
            <Pane id={pane} />
          </div>
        ) : (
          <Pane id={pane} />
        )}
      </div>
    </main>
  );
}
