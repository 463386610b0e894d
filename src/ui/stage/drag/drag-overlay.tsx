import { useMemo } from 'react';
import type { Frame } from '../../../model/frame.ts';
import type { EntityRef } from '../../../model/inspection.ts';
import { useCheckedOfferedActions } from '../../actions/check-offered-actions.ts';
import { dropTargetsFor } from '../../offers/drop-targets.ts';
import type { DropTarget } from '../../offers/drop-targets.ts';
import type { OfferedOneClickAction } from '../../offers/offer.ts';
import { offeredCutLinkActions, oneClickActionsOfKind } from '../../offers/offers.ts';
import { refTo, regionOfRef } from '../../base/refs.ts';
import type { Rect } from '../../base/geometry.ts';
import type { StageLayout } from '../layout.ts';
import type { DragState } from './drag-state.ts';
import { zonesAtDragEnds, linkBetweenZones, zoneDragAction, storeRowRect } from './drag-state.ts';
import { say, namesOf } from '../../strings/index.ts';

/** The overlay during a drag on the cluster diagram: what is dragged, where it can be dropped, and what a drop there would do. */
export function DragOverlay({ grab, frame, layout }: { grab: DragState; frame: Frame; layout: StageLayout }) {
  return (
    <div className="pointer-events-none absolute inset-0 z-10" data-grab={grab.what}>
      {grab.what === 'replica' && <Replica grab={grab} frame={frame} layout={layout} />}
      {grab.what === 'stroke' && <Stroke grab={grab} frame={frame} layout={layout} />}
      {grab.what === 'zone' && <Zone grab={grab} frame={frame} layout={layout} />}
    </div>
  );
}

type Of<W extends DragState['what']> = {
  grab: Extract<DragState, { what: W }>;
  frame: Frame;
  layout: StageLayout;
};

function Replica({ grab, frame, layout }: Of<'replica'>) {
  const offers = useMemo(
    () => dropTargetsFor(frame, grab.ref).flatMap((drop) => drop.offers),
    [frame, grab.ref],
  );
  const drops = dropTargetsFor(frame, grab.ref, useCheckedOfferedActions(offers));
  const hoveredDrop = drops.find((drop) => drop.store === grab.over);
  const region = regionOfRef(grab.ref) ?? 0;
  return (
    <>
      {drops.map((drop) => {
        const box = storeRowRect(layout, drop.store);
        if (box === null) return null;
        const isHovered = drop === hoveredDrop;
        const possible = drop.impossible === '';
        return (
          <div
            key={drop.store}
            data-drop={drop.store}
            data-possible={possible}
            className={`absolute flex items-center justify-center rounded-[9px] border-2 ${
              possible ? outlineOf(isHovered) : 'border-dashed border-line bg-paper/60'
            }`}
            style={positionOf(box)}
          >
            {(isHovered || !possible) && <Words text={wordsOf(drop)} />}
          </div>
        );
      })}
      {grab.point !== null && (
        <div
          className="absolute rounded-md bg-ink px-[8px] py-[3px] text-2xs font-semibold whitespace-nowrap text-on-ink shadow-float"
          style={{ left: grab.point.x + 12, top: grab.point.y + 12 }}
        >
          {say.tide.region(region)}
        </div>
      )}
      <output className="sr-only">
        {say.drag.held(region)}{' '}
        {hoveredDrop === undefined ? '' : `${say.map.storeName(hoveredDrop.store)}: ${wordsOf(hoveredDrop)}`}
      </output>
    </>
  );
}

function wordsOf(drop: DropTarget): string {
  return drop.impossible === '' ? drop.offers.map((offer) => offer.words).join(' · ') : drop.impossible;
}

function Stroke({ grab, frame, layout }: Of<'stroke'>) {
  const endZones = zonesAtDragEnds(layout, grab.from, grab.point);
  return (
    <>
      <svg aria-hidden="true" className="absolute inset-0 size-full">
        <line
          x1={grab.from.x}
          y1={grab.from.y}
          x2={grab.point.x}
          y2={grab.point.y}
          stroke="var(--accent)"
          strokeWidth="2"
          strokeDasharray="6 4"
        />
        {endZones?.map(({ zone, box }) => (
          <rect
            key={zone.id}
            x={box.x}
            y={box.y}
            width={box.w}
            height={box.h}
            rx="9"
            fill="var(--accent-soft)"
            stroke="var(--accent)"
          />
        ))}
      </svg>
      <output className="absolute" style={{ left: grab.point.x + 12, top: grab.point.y + 12 }}>
        <CutWords frame={frame} link={linkBetweenZones(endZones)} />
      </output>
    </>
  );
}

function CutWords({ frame, link }: { frame: Frame; link: EntityRef | null }) {
  const offers = useMemo(() => (link === null ? [] : offeredCutLinkActions(frame, link)), [frame, link]);
  const cutLinkOffer =
    useCheckedOfferedActions(offers)?.find(({ words }) => words === offers[0]?.words) ?? offers[0];
  if (cutLinkOffer === undefined) return <Words text={say.drag.strokeHint} />;
  return <Words text={cutLinkOffer.impossible === '' ? cutLinkOffer.words : offerWords(cutLinkOffer)} />;
}

function Zone({ grab, frame, layout }: Of<'zone'>) {
  const zone = layout.bands.find((band) => band.zone.id === grab.zone);
  const name = namesOf(frame).bareZone(grab.zone);
  const zoneAction = zoneDragAction(grab.pulled);
  const offers = useMemo(
    () => (zoneAction === null ? [] : oneClickActionsOfKind(frame, refTo.zone(grab.zone), zoneAction)),
    [frame, grab.zone, zoneAction],
  );
  const offer = useCheckedOfferedActions(offers)?.find(({ action }) => action.do === zoneAction) ?? offers[0];
  if (zone === undefined) return null;
  const possible = offer !== undefined && offer.impossible === '';
  return (
    <output
      className={`absolute flex items-center justify-center rounded-[11px] border-2 ${outlineOf(possible)}`}
      style={positionOf(zone.box)}
    >
      <Words text={offer === undefined ? say.drag.zoneHint(name) : offerWords(offer)} />
    </output>
  );
}

function Words({ text }: { text: string }) {
  return (
    <span className="rounded-md border border-line bg-raised px-[7px] py-[3px] text-center text-2xs text-ink shadow-float">
      {text}
    </span>
  );
}

function positionOf(box: Rect) {
  return { left: box.x, top: box.y, width: box.w, height: box.h };
}

function outlineOf(isReady: boolean): string {
  return isReady ? 'border-accent bg-accent-soft' : 'border-dashed border-accent';
}

function offerWords({ words, impossible }: OfferedOneClickAction): string {
  return impossible === '' ? say.drag.letGo(words) : `${words}: ${impossible}`;
}
