import { sidewaysStep } from '../base/arrow-keys.ts';
import { usePage, useUi } from '../state/context.ts';
import { showView } from '../state/show-view.ts';
import { isPanel, offeredOf, VIEWS } from '../state/views.ts';
import { say } from '../strings/index.ts';
import { View } from './view.tsx';

/** One view at a time, as tabs over one timeline. */
export function NarrowBody() {
  const { controller } = usePage();
  const views = useUi((state) => offeredOf(VIEWS, state.doc, (state.shown?.changefeeds.length ?? 0) > 0));
  const view = useUi((state) => state.narrowView);
  const selected = useUi((state) => state.selection !== null);
  return (
    <main className="flex min-h-0 flex-1 flex-col">
      <div
        role="tablist"
        aria-label={say.views.tabs}
        className="grid shrink-0 auto-rows-[32px] grid-cols-5 items-stretch border-b border-line bg-panel px-1 sm:flex sm:h-[40px]"
      >
        {views.map((id, index) => (
          <button
            key={id}
            id={`view-${id}`}
            type="button"
            role="tab"
            aria-selected={view === id}
            aria-controls="narrow-view"
            tabIndex={view === id ? 0 : -1}
            onClick={() => showView(controller, id)}
            onKeyDown={(event) => {
              const by = sidewaysStep(event.key);
              const next = views[(index + by + views.length) % views.length];
              if (by === 0 || next === undefined) return;
              event.preventDefault();
              event.stopPropagation();
              showView(controller, next);
              document.getElementById(`view-${next}`)?.focus();
            }}
            className={`relative flex-1 border-b-2 px-[2px] text-xs whitespace-nowrap ${view === id ? 'border-accent font-semibold' : 'border-transparent text-ink-3'}`}
          >
            {say.views[id]}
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
        aria-labelledby={`view-${view}`}
        className="flex min-h-0 flex-1 flex-col"
      >
        {isPanel(view) ? (
          <div className="min-h-0 flex-1" data-view="details">
            <View id={view} />
          </div>
        ) : (
          <View id={view} />
        )}
      </div>
    </main>
  );
}
