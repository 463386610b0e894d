import type { ReactNode } from 'react';
import type { ToolId } from '../../scenario/link/viewpoint.ts';
import { isWhatIf, tabOf, WHAT_IF_CHOICES } from '../base/tool-keys.ts';
import { usePage, useUi } from '../state/context.ts';
import { showTool } from '../state/tools.ts';
import { isTradeOffPlotAvailable } from '../state/trade-off.ts';
import { say } from '../strings/index.ts';
import { ClusterViewSwitch } from '../widgets/cluster-view-switch.tsx';

/** Adds buttons that switch among the open tab's views: the three questions of What if?, or the Inspector's views of the cluster. */
export function ViewChoices({ shown, children }: { shown: ToolId; children: ReactNode }) {
  const { controller } = usePage();
  const hasSelection = useUi(({ selection }) => selection !== null);
  const hasRange = useUi(isTradeOffPlotAvailable);
  const { tools, examples, whatIf } = say.dock;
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
  if (tabOf(shown) !== 'inspector') return children;
  return (
    <>
      <header
        className="tool-head cluster-views"
        data-above-selection={(shown === 'inspector' && hasSelection) || undefined}
      >
        <ClusterViewSwitch />
        {!hasSelection && <p>{say.inspector.hint}</p>}
      </header>
      <div className="flex min-h-0 flex-1 flex-col">{children}</div>
    </>
  );
}
