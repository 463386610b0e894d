import { precedingTimeRange } from '../../model/range.ts';
import type { RangeTable, TimeRange } from '../../model/range.ts';
import type { EngineCalls } from '../../worker/protocol.ts';
import type { Controller } from './controller.ts';
import { exitLessonToFullView } from './lesson.ts';

/** Selects a range of the chart, or with null clears it. The zoom stays, so that a part of a zoomed range can be measured. */
export function selectRange({ store }: Controller, range: TimeRange | null): void {
  if (range !== null) exitLessonToFullView(store);
  store.setState({ range, draggedRange: null, ...(range === null && { rangeTable: null }) });
}

/** Zooms the chart and the Timeline to a range; null restores the default window. The chart ends at the playhead, so the playhead moves to the range's end. */
export async function zoomChartTo(controller: Controller, zoom: TimeRange | null): Promise<void> {
  controller.store.setState({ zoom, tracksZoom: null });
  if (zoom === null) return;
  controller.pause();
  await controller.seek(zoom.to);
}

export async function fetchRangeTable(
  engine: Pick<EngineCalls, 'measureRange'>,
  range: TimeRange,
): Promise<RangeTable> {
  const selectedFigures = await engine.measureRange(range);
  const precedingRange = precedingTimeRange(selectedFigures);
  return { selected: selectedFigures, before: precedingRange && (await engine.measureRange(precedingRange)) };
}
