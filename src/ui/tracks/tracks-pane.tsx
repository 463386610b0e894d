import { useLayoutEffect, useRef, useState } from 'react';
import type { KeyboardEvent } from 'react';
import type { TracksLayout } from '../../tracks/layout.ts';
import { timeAtX } from '../../tracks/readings.ts';
import { ARROW_KEY_STEPS } from '../base/arrow-keys.ts';
import { clamp } from '../base/geometry.ts';
import type { Point, Size } from '../base/geometry.ts';
import { usePage, useUi } from '../state/context.ts';
import { TracksDrawing } from './drawing.tsx';
import { movedByKey, pointedAt } from './pointing.ts';
import type { Pointed } from './pointing.ts';
import { goToReading, selectionOfTrack } from './selection.ts';
import { useGestures } from './use-gestures.ts';
import type { TracksRange } from './use-tracks-range.ts';
import { tracksStrings } from './words.ts';

const ZOOM_BY_KEY: Readonly<Record<string, number>> = { '+': 1 / 2, '=': 1 / 2, '-': 2, _: 2 };
const PAN_SHARE = 1 / 4;

interface Props {
  readonly size: Size;
  readonly layout: TracksLayout | null;
  readonly view: TracksRange;
}

/** The Timeline's drawing with its input: gestures, keys, the tracks' names as buttons, and the tooltip. */
export function TracksPane({ size, layout, view }: Props) {
  const { store, controller } = usePage();
  const selection = useUi((state) => state.selection);
  const pane = useRef<HTMLDivElement>(null);
  const scroller = useRef<HTMLDivElement>(null);
  const [scrollTop, setScrollTop] = useState(0);
  const [pointed, setPointed] = useState<(Pointed & { readonly isByKey?: true }) | null>(null);
  const strings = tracksStrings();
  const [headPx, footPx] = [layout?.head.height ?? 0, layout?.foot.height ?? 0];

  const pointedBy = ({ x, y }: Point) => {
    if (layout === null || y > size.h - footPx) return null;
    return y < headPx
      ? pointedAt(layout, 'head', x, y)
      : pointedAt(layout, 'body', x, y - headPx + scrollTop);
  };
  useGestures(pane, scroller, layout, view, {
    onHover: (point) => setPointed(point && pointedBy(point)),
    onClick: (point) => {
      const target = pointedBy(point);
      if (layout === null || point.y > size.h - footPx) return;
      setPointed(target);
      const at = target?.at ?? clamp(timeAtX(layout, point.x), layout.range.from, layout.range.to);
      goToReading(controller, target?.reading ?? null, at);
    },
  });

  const moveByKey = (shown: TracksLayout, step: readonly [number, number]) => {
    const start = { at: Math.round(store.getState().cursor), actionsName: strings.labels.actions };
    const next = movedByKey(shown, pointed, step, start);
    if (next === null) view.pan(step[0] * PAN_SHARE);
    else setPointed({ ...next, isByKey: true });
    const element = scroller.current;
    if (next?.part === 'body' && element !== null)
      element.scrollTop = clamp(element.scrollTop, next.y + 20 - element.clientHeight, next.y - 20);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const { key, shiftKey } = event;
    const [step, factor] = [ARROW_KEY_STEPS[key], ZOOM_BY_KEY[key]];
    if (layout === null || event.ctrlKey || event.metaKey || event.altKey) return;
    if (step !== undefined && shiftKey) view.pan(step[0] * PAN_SHARE);
    else if (step !== undefined) moveByKey(layout, step);
    else if (factor !== undefined)
      view.zoom(factor, zoomCenter(layout, pointed?.at ?? store.getState().cursor));
    else if (key === '0') view.show(null);
    else if (key === 'Enter' && pointed !== null) goToReading(controller, pointed.reading, pointed.at);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  const place = layout && pointed && placeOf(pointed, layout, scrollTop);
  const trackName = layout?.rows.find(({ id }) => id === pointed?.reading.track)?.name ?? '';
  const spoken =
    pointed?.isByKey === true ? [trackName, pointed.reading.title, ...pointed.reading.details] : [];
  return (
    <div ref={pane} className="tracks-pane">
      {layout !== null && <TracksDrawing layout={layout} size={size} scrollTop={scrollTop} />}
      <div
        ref={scroller}
        className="tracks-scroller"
        style={{ top: headPx, bottom: footPx }}
        onScroll={({ currentTarget }) => setScrollTop(currentTarget.scrollTop)}
      >
        <button
          type="button"
          className="tracks-plot"
          style={{ left: layout?.plot.x, height: layout?.body.height }}
          aria-label={`${strings.title}. ${strings.keys}`}
          data-spot=""
          data-width={layout?.plot.w}
          onKeyDown={onKeyDown}
          onBlur={() => setPointed(null)}
        />
        {layout?.rows.map(({ id, name, y, h }) => {
          const ref = selectionOfTrack(id);
          return (
            ref !== null && (
              <button
                key={id}
                type="button"
                className="tracks-name"
                style={{ top: y, height: h, width: layout.plot.x - 4 }}
                tabIndex={-1}
                title={name}
                aria-label={name}
                aria-pressed={ref === selection}
                data-track={id}
                data-highlighted={layout.highlighted.has(id) || undefined}
                onClick={() => controller.select(ref === selection ? null : ref)}
              />
            )
          );
        })}
      </div>
      {pointed !== null && place !== null && <Tooltip pointed={pointed} place={place} size={size} />}
      <p className="sr-only" aria-live="polite">
        {spoken.filter((each) => each !== '').join('. ')}
      </p>
    </div>
  );
}

/** Returns the time to zoom around: `wanted` if it is visible, and otherwise the middle. */
export function zoomCenter({ range: { from, to } }: Pick<TracksLayout, 'range'>, wanted: number): number {
  return wanted >= from && wanted <= to ? wanted : (from + to) / 2;
}

/** Returns where a pointed place is in the pane; null if a zoom or a pan has moved it out of view. */
function placeOf({ part, y, at }: Pointed, layout: TracksLayout, scrollTop: number): Point | null {
  if (at < layout.range.from || at > layout.range.to) return null;
  return { x: layout.xOfTime(at), y: part === 'head' ? y : layout.head.height + y - scrollTop };
}

const TOOLTIP_GAP_PX = 14;

function Tooltip({ pointed, place, size }: { pointed: Pointed; place: Point; size: Size }) {
  const card = useRef<HTMLDivElement>(null);
  const { title, details, lag, write } = pointed.reading;
  const strings = tracksStrings();
  // The card's size is known only after it is rendered. It goes below the place, or else above it, and stays inside the pane.
  useLayoutEffect(() => {
    if (card.current === null) return;
    const { offsetWidth: w, offsetHeight: h, style } = card.current;
    const below = place.y + TOOLTIP_GAP_PX;
    style.left = `${clamp(place.x + TOOLTIP_GAP_PX, 0, Math.max(0, size.w - w - 4))}px`;
    style.top = `${below + h <= size.h ? below : Math.max(0, place.y - TOOLTIP_GAP_PX - h)}px`;
  });
  return (
    <>
      <div className="tracks-focus" style={{ left: place.x, top: place.y }} data-not-pictured="" />
      <div ref={card} className="tracks-tooltip" aria-hidden="true" data-not-pictured="">
        <b>{title}</b>
        {details.map((line) => (
          <span key={line}>{line}</span>
        ))}
        {(lag ?? write) !== undefined && (
          <i>{lag === undefined ? strings.explainsWrite : strings.explainsLag}</i>
        )}
      </div>
    </>
  );
}
