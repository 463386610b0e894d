import { ArrowLeftRight, Eye, Minus, Plus } from 'lucide-react';
import { US_PER_MS } from '../../../model/time.ts';
import type { DiagramState } from '../../state/store.ts';
import { tickMs } from '../../strings/format.ts';
import { usePage } from '../../state/context.ts';
import { say } from '../../strings/index.ts';
import { StageTabs } from '../../widgets/stage-tabs.tsx';

const SPANS_US: readonly number[] = [
  2_000, 5_000, 10_000, 20_000, 60_000, 150_000, 400_000, 1_000_000, 2_500_000,
];

/** The hidden processes, and the switches of the axis. */
export function SpaceTimeHeader({ diagram }: { diagram: DiagramState }) {
  const { controller } = usePage();
  const spanAt = SPANS_US.indexOf(diagram.spanUs);
  const setSpan = (by: number) => {
    const spanUs = SPANS_US[spanAt + by];
    if (spanUs !== undefined) controller.setDiagram({ spanUs });
  };
  return (
    <header className="flex min-h-[38px] shrink-0 flex-wrap items-center gap-x-3 gap-y-1 px-[14px] py-1">
      <h2 className="sr-only">{say.panes.spacetime}</h2>
      <StageTabs />
      {diagram.hidden.length > 0 && (
        <span className="flex flex-wrap items-center gap-1 text-2xs text-ink-3">
          {say.spacetime.hidden}
          {diagram.hidden.map((id) => (
            <button
              key={id}
              type="button"
              className="num flex h-6 items-center gap-1 rounded-md px-[6px] hover:bg-shade"
              aria-label={say.spacetime.unhide(id)}
              onClick={() =>
                controller.setDiagram({ hidden: diagram.hidden.filter((other) => other !== id) })
              }
            >
              <Eye size={11} aria-hidden="true" />
              {id}
            </button>
          ))}
        </span>
      )}
      <div className="ml-auto flex items-center gap-1">
        <button
          type="button"
          className="btn btn-ghost h-7 px-2 text-2xs"
          aria-label={`${say.spacetime.axis}: ${say.spacetime[diagram.axis]}`}
          title={diagram.axis === 'time' ? say.spacetime.axisTime : say.spacetime.axisOrder}
          onClick={() => controller.setDiagram({ axis: diagram.axis === 'time' ? 'order' : 'time' })}
        >
          <ArrowLeftRight size={12} aria-hidden="true" />
          {say.spacetime[diagram.axis]}
        </button>
        <button
          type="button"
          className="btn btn-ghost h-7 px-[6px]"
          aria-label={say.spacetime.shorter}
          disabled={spanAt <= 0}
          onClick={() => setSpan(-1)}
        >
          <Minus size={13} />
        </button>
        <span className="num text-2xs text-ink-2">
          {say.spacetime.span(tickMs(diagram.spanUs / US_PER_MS))}
        </span>
        <button
          type="button"
          className="btn btn-ghost h-7 px-[6px]"
          aria-label={say.spacetime.longer}
          disabled={spanAt >= SPANS_US.length - 1}
          onClick={() => setSpan(1)}
        >
          <Plus size={13} />
        </button>
      </div>
    </header>
  );
}
