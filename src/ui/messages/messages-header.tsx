import { ChevronLeft, Download, Eye, Minus, Plus } from 'lucide-react';
import type { ReactNode } from 'react';
import { US_PER_MS } from '../../model/time.ts';
import { serverName, processName } from '../base/server-name.ts';
import { usePage, useUi } from '../state/context.ts';
import { DIAGRAM_TIME_SPANS_US } from '../state/diagram.ts';
import { formatAxisTickMs } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { FloatingCard } from '../widgets/floating-card.tsx';
import { PopoverButton } from '../widgets/popover-button.tsx';
import { SelectionFilterChips } from '../widgets/selection-filter-chips.tsx';
import { TimeRangeFilterChip } from '../widgets/range-chip.tsx';
import { MessageFamiliesCard } from './families.tsx';
import { seekToAdjacentMessage } from './message-filter.ts';

interface Props {
  readonly note: string | null;
  readonly exports: ReactNode;
  readonly children?: ReactNode;
}

/**
 * The toolbar of the message diagram: filters, buttons that step between messages, and the time span. A `note` replaces the default hint,
 * unless the diagram is cut short.
 */
export function MessagesHeader({ note, exports, children }: Props) {
  const { controller } = usePage();
  const range = useUi((state) => state.range);
  const diagram = useUi(({ diagram: { spanUs, hidden }, spaceTime }) => ({
    spanUs:
      spanUs ?? DIAGRAM_TIME_SPANS_US.find((us) => us >= (spaceTime?.to ?? 0) - (spaceTime?.from ?? 0)) ?? 0,
    hidden,
    isCut: spaceTime?.cut === true,
  }));
  const words = say.spacetime;
  const remark = diagram.isCut ? words.cut : note;
  const spanAt = DIAGRAM_TIME_SPANS_US.indexOf(diagram.spanUs);
  const zoom = (by: 1 | -1) => {
    const spanUs = DIAGRAM_TIME_SPANS_US[spanAt + by];
    return (
      <Button
        look="ghost"
        className="min-h-[24px] px-[5px]"
        data-repeats=""
        aria-label={by === 1 ? words.longer : words.shorter}
        disabled={spanUs === undefined}
        onClick={() => spanUs !== undefined && controller.setDiagram({ spanUs })}
      >
        {by === 1 ? <Plus size={13} /> : <Minus size={13} />}
      </Button>
    );
  };
  return (
    <header className="tool-head flow-head">
      {children}
      <SelectionFilterChips all={children === undefined ? words.all : say.log.wholeCluster} />
      <span className="story-joined" data-repeats="">
        <Button
          className="min-h-[25px] px-1"
          aria-label={words.earlier}
          title={words.earlier}
          onClick={() => void seekToAdjacentMessage(controller, -1)}
        >
          <ChevronLeft size={14} />
        </Button>
        <span>
          <Button className="min-h-[25px]" onClick={() => void seekToAdjacentMessage(controller, 1)}>
            {words.later}
          </Button>
        </span>
      </span>
      {diagram.hidden.map((id) => (
        <Button
          key={id}
          look="ghost"
          className="min-h-[24px] px-[6px] text-ink-3"
          aria-label={words.unhide(processName(id))}
          onClick={() => controller.setDiagram({ hidden: diagram.hidden.filter((other) => other !== id) })}
        >
          <Eye size={11} aria-hidden="true" />
          {serverName(id)}
        </Button>
      ))}
      <span
        className={`min-w-0 flex-1 text-xs text-ink-2 ${remark === null ? '' : 'max-tablet:order-last max-tablet:basis-full'}`}
      >
        {remark ?? <span className="max-desktop-lg:hidden">{words.hint}</span>}
      </span>
      <PopoverButton card={(place) => <MessageFamiliesCard {...place} />} className="btn min-h-[25px]">
        {words.kinds}
      </PopoverButton>
      {range === null ? (
        <span className="flex items-center rounded-[7px] border border-line text-xs">
          {zoom(-1)}
          <output aria-label={words.span(formatAxisTickMs(diagram.spanUs / US_PER_MS))}>
            {formatAxisTickMs(diagram.spanUs / US_PER_MS)}
          </output>
          {zoom(1)}
        </span>
      ) : (
        <TimeRangeFilterChip range={range} />
      )}
      <ExportButton>{exports}</ExportButton>
    </header>
  );
}

function ExportButton({ children }: { children: ReactNode }) {
  return (
    <PopoverButton
      card={(place) => (
        <FloatingCard {...place} label={say.spacetime.export} className="flex flex-col gap-1 p-2">
          {children}
        </FloatingCard>
      )}
      className="btn min-h-[25px] max-tablet:px-[5px]"
      aria-label={say.spacetime.export}
    >
      <Download size={13} aria-hidden="true" className="tablet:hidden" />
      <span className="max-tablet:hidden">{say.spacetime.export}</span>
    </PopoverButton>
  );
}
