import { useCallback, useMemo, useRef, useState } from 'react';
import { processOf } from '../../base/refs.ts';
import { causalityOf } from './causality.ts';
import { layoutSpaceTime } from './layout-spacetime.ts';
import type { SpaceTimeLayout } from './layout-spacetime.ts';
import { paintSpaceTime } from './paint-spacetime.ts';
import { useUi } from '../../state/context.ts';
import type { UiState } from '../../state/store.ts';
import { say } from '../../strings/index.ts';
import type { Paint } from '../../widgets/layer.tsx';
import { Layer, useSize } from '../../widgets/layer.tsx';
import { ChainRow } from './spacetime-chain.tsx';
import { SpaceTimeHeader } from './spacetime-header.tsx';
import { HoverCard, LaneName } from './spacetime-labels.tsx';
import type { Hover } from './spacetime-labels.tsx';
import { useDiagramInput } from './use-diagram-input.ts';

const depends = (state: UiState) => [
  state.diagram,
  state.cursor,
  state.selection,
  state.familiesOff,
  state.frame,
];

function layoutOf(
  state: Pick<UiState, 'frame' | 'diagram' | 'familiesOff'>,
  w: number,
  h: number,
): SpaceTimeLayout | null {
  const { frame, diagram } = state;
  if (frame === null || diagram.piece === null || w < 200) return null;
  return layoutSpaceTime({
    diagram: diagram.piece,
    processes: frame.processes,
    hidden: diagram.hidden,
    familiesOff: state.familiesOff,
    axis: diagram.axis,
    width: w,
    height: h,
  });
}

/** The sequence number in `message:…`, null for other things. A row of a raft batch stands for the whole batch. */
function messageOf(selection: string | null): number | null {
  const match = /^message:(\d+)/.exec(selection ?? '');
  return match === null ? null : Number(match[1]);
}

/** Processes as lines, messages between them, and for a chosen message what caused it and what it caused. */
export function SpaceTimePane() {
  const pane = useRef<HTMLDivElement>(null);
  const size = useSize(pane);
  const [hover, setHover] = useState<Hover | null>(null);
  const state = useUi((all) => ({
    diagram: all.diagram,
    frame: all.shown,
    selection: all.selection,
    familiesOff: all.familiesOff,
  }));
  const { diagram, frame, selection } = state;
  const { piece } = diagram;
  const chosen = messageOf(selection);
  const causality = useMemo(
    () => (piece === null || chosen === null ? null : causalityOf(piece, chosen)),
    [piece, chosen],
  );
  const { familiesOff } = state;
  const layout = useMemo(
    () => layoutOf({ frame, diagram, familiesOff }, size.w, size.h),
    [size, diagram, frame, familiesOff],
  );
  const canvas = useMemo(
    () => ({ w: size.w, h: Math.max(size.h, layout?.height ?? 0) }),
    [size, layout?.height],
  );
  const hovered = hover?.seq ?? null;
  const paint = useCallback<Paint>(
    (ctx, all, colours) => {
      const drawn = layoutOf(all, size.w, size.h);
      if (drawn === null) return;
      const selectedProcess = all.selection === null ? null : processOf(all.selection, all.frame);
      paintSpaceTime(
        ctx,
        drawn,
        { cursor: all.cursor, selection: all.selection, selectedProcess, causality, hovered },
        colours,
        size.w,
      );
    },
    [size, causality, hovered],
  );

  const visit = useDiagramInput(pane, { layout, piece, chosen, causality }, setHover);

  return (
    <section
      aria-label={say.spacetime.label}
      className="flex min-h-0 min-w-0 flex-1 flex-col"
      data-view="spacetime"
    >
      <SpaceTimeHeader diagram={diagram} />
      <div ref={pane} className="relative min-h-0 flex-1 overflow-x-hidden overflow-y-auto">
        <div className="relative" style={{ width: canvas.w, height: canvas.h }}>
          <Layer size={canvas} paint={paint} depends={depends} className="absolute inset-0" />
          <button
            type="button"
            data-diagram=""
            aria-label={`${say.panes.spacetime}. ${say.spacetime.keys}`}
            className="absolute inset-0 cursor-default bg-transparent"
          />
          {layout?.lanes.map((lane) => (
            <LaneName
              key={lane.row.id}
              lane={lane}
              isSelected={processOf(selection ?? '', frame) === lane.row.id}
            />
          ))}
          {piece === null && (
            <p className="chart-voice absolute inset-0 flex items-center justify-center text-[15px] text-ink-3">
              {say.spacetime.waiting}
            </p>
          )}
          {hover !== null && <HoverCard hover={hover} canvas={canvas} />}
        </div>
      </div>
      <ChainRow piece={piece} causality={causality} choose={visit} />
    </section>
  );
}
