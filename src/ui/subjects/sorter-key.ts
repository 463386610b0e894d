import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { rangeContains, rangesOverlap } from '../../model/region.ts';
import { regionsById } from '../base/lookup.ts';
import { processOfRef, regionOfRef } from '../base/refs.ts';

/**
 * Returns a user key that identifies the span whose sorter to show: the span of the selected capture or Region, else the one with the key
 * `shown`, else the slowest.
 */
export function keyOfSorterToShow(
  frame: Frame,
  changefeed: string,
  selection: EntityRef | null,
  shown: string | undefined,
): string {
  const rangeOf = ({ startWords, endWords }: { startWords: string; endWords: string }) => ({
    startKey: startWords === '−∞' ? '' : startWords,
    endKey: endWords === '+∞' ? '' : endWords,
  });
  const spans = frame.captures
    .flatMap(({ process, spans: own }) => own.map((span) => ({ ...span, ...rangeOf(span), process })))
    .filter((span) => span.changefeed === changefeed)
    .sort((a, b) => a.resolvedTs - b.resolvedTs);
  const region = regionsById(frame.regions).get(regionOfRef(selection) ?? 0);
  const chosenSpans = spans.filter((span) =>
    region === undefined
      ? span.process === processOfRef(selection, frame)
      : rangesOverlap(span, rangeOf(region)),
  );
  // Use the TiCDC owner's list of spans, which still includes those of a dead capture.
  const changefeedRanges = frame.changefeeds.find(({ id }) => id === changefeed)?.spans.map(rangeOf) ?? [];
  const wantedRanges = chosenSpans.length > 0 ? chosenSpans : changefeedRanges;
  if (
    shown !== undefined &&
    (wantedRanges.length === 0 || wantedRanges.some((span) => rangeContains(span, shown)))
  )
    return shown;
  return (chosenSpans[0] ?? spans[0] ?? changefeedRanges[0])?.startKey ?? '';
}

export function hasSorter({ captures, changefeeds }: Frame, ref: EntityRef): boolean {
  return changefeeds.length > 0 && captures.some(({ process }) => process === processOfRef(ref, null));
}
