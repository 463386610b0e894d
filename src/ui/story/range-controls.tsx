import { X, ZoomIn, ZoomOut } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { isDeepEqual } from '../../base/deep-equal.ts';
import type { TimeRange } from '../../model/range.ts';
import type { Rect } from '../base/geometry.ts';
import { formatTimeRange } from '../narration/range-table.ts';
import type { RangeTableOptions } from '../narration/range-table.ts';
import { rectStyle } from '../stage/stage-button.tsx';
import { usePage, useUi, useUiFields } from '../state/context.ts';
import { selectRange, zoomChartTo } from '../state/range.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { RangeMetricsTable } from '../widgets/range-metrics-table.tsx';

/** In a narrower row, the buttons show icons, to leave room for the chart's title. */
const WORDS_FROM_PX = 350;

/** The buttons of a selected or zoomed range, at the right of `box`. */
export function RangeButtons({ box }: { box: Rect }) {
  const { controller } = usePage();
  const { range, zoom } = useUiFields('range', 'zoom');
  const words = say.range;
  const rangeToZoom = range === null || isDeepEqual(range, zoom) ? null : range;
  const zoomButton = (to: TimeRange | null) => {
    const [name, Icon] = to === null ? [words.zoomOut, ZoomOut] : [words.zoomIn, ZoomIn];
    return (
      <Button aria-label={name} title={name} onClick={() => void zoomChartTo(controller, to)}>
        {box.w < WORDS_FROM_PX ? <Icon size={14} aria-hidden="true" /> : name}
      </Button>
    );
  };
  return (
    <div className="range-buttons" style={rectStyle(box)}>
      {zoom !== null && rangeToZoom !== null && zoomButton(null)}
      {/* One button zooms in and then out, so that it keeps the focus. */}
      {zoomButton(rangeToZoom)}
      {range !== null && (
        <Button aria-label={words.clear} title={words.clear} onClick={() => selectRange(controller, null)}>
          <X size={13} aria-hidden="true" />
        </Button>
      )}
    </div>
  );
}

/** A table of the selected time range's metrics, beside those of the range before it. */
export function SelectedRangeTable({ range, ...topic }: RangeTableOptions & { range: TimeRange }) {
  const { controller } = usePage();
  const table = useUi((state) => state.rangeTable);
  const box = useRef<HTMLDivElement>(null);
  // On a phone the table is below the cluster diagram, so scroll it into view.
  useEffect(() => {
    const body = box.current?.closest('.story-body');
    const hiddenPx =
      (box.current?.getBoundingClientRect().bottom ?? 0) - (body?.getBoundingClientRect().bottom ?? 0);
    if (hiddenPx > 1) body?.scrollBy(0, hiddenPx);
  }, []);
  const columns = [table?.selected ?? [], table?.before ?? []].flat();
  return (
    <div ref={box} className="range-figures">
      {table !== null &&
        (table.selected.from === table.selected.to ? (
          <Button onClick={() => void controller.seek(range.to)}>
            {say.range.ahead(formatTimeRange(range))}
          </Button>
        ) : (
          <RangeMetricsTable
            corner={columns.length > 1 ? say.range.heads : say.range.selected}
            columns={columns.map((figures) => ({ head: formatTimeRange(figures), figures }))}
            {...topic}
          />
        ))}
    </div>
  );
}
