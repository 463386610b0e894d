import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import type { ReactNode, RefObject } from 'react';
import type { SpaceTimeDiagramData } from '../../model/spacetime.ts';
import { US_PER_MS } from '../../model/time.ts';
import { ActionsMenu } from '../actions/actions-menu.tsx';
import type { Size } from '../base/geometry.ts';
import { storesById } from '../base/lookup.ts';
import { messageOfRef, processOfRef } from '../base/refs.ts';
import { useNames } from '../state/use-names.ts';
import { formatAxisTickMs } from '../strings/format.ts';
import { entityRefOfEvent } from '../widgets/listeners.ts';
import { asSequenceDiagram } from './as-sequence.ts';
import { causalRelationsOfItem } from './causality.ts';
import { DiagramExports } from './diagram-exports.tsx';
import { layoutSpaceTime } from './layout-spacetime.ts';
import type { SpaceTimeLayout } from './layout-spacetime.ts';
import { MessagesHeader } from './messages-header.tsx';
import { paintSpaceTime } from './paint-spacetime.ts';
import { usePage, useUi } from '../state/context.ts';
import type { UiState } from '../state/store.ts';
import { say, namesOf } from '../strings/index.ts';
import type { CanvasPaintFunction } from '../widgets/canvas-layer.tsx';
import { CanvasLayer, useSize } from '../widgets/canvas-layer.tsx';
import { currentMessageFilter } from './message-filter.ts';
import { CausalChainRow } from './spacetime-chain.tsx';
import { HoverCard, LaneName } from './spacetime-labels.tsx';
import type { HoverTooltip } from './spacetime-labels.tsx';
import { useDiagramInput } from './use-diagram-input.ts';
import { useRoom } from './use-room.ts';

const depends = (state: UiState) => [state.selection];

/** A paused diagram that follows the playhead ends before it only if it has gone back to a barrier. */
const showsEarlierBarrier = ({ playing, range, diagram, spaceTime, shownAt, shown }: UiState) =>
  !playing &&
  range === null &&
  diagram.spanUs === null &&
  (shown?.streams.length ?? 0) > 0 &&
  (spaceTime?.to ?? Infinity) < shownAt;

type Drawn = Pick<
  UiState,
  'focus' | 'isFocused' | 'shown' | 'shownAt' | 'diagram' | 'spaceTime' | 'familiesOff'
>;

function layoutOf(state: Drawn, { w, h }: Size): SpaceTimeLayout | null {
  const { shown: frame, spaceTime } = state;
  if (frame === null || spaceTime === null || w < 200) return null;
  const filter = currentMessageFilter(state);
  const replicas = frame.peers
    .filter(({ region }) => region === filter.region)
    .flatMap(({ store, role, term }) => {
      const row = storesById(frame.stores).get(store);
      return row === undefined
        ? []
        : [{ process: row.process, role: row.health === 'down' ? ('follower' as const) : role, term }];
    });
  return layoutSpaceTime({
    diagram: spaceTime,
    processes: frame.processes,
    filter,
    replicas,
    cursor: state.shownAt,
    width: w,
    height: h,
  });
}

/**
 * Returns a store selector for the shown frame and time. While playback is past the time range that the diagram has loaded, the selector
 * keeps its result, since the diagram would not change.
 */
function momentKeeper() {
  let kept: UiState | null = null;
  return (state: UiState) => {
    const isPast = state.playing && state.shownAt > (state.spaceTime?.to ?? 0);
    if (kept === null || !isPast || kept.spaceTime !== state.spaceTime) kept = state;
    return { shown: kept.shown, shownAt: kept.shownAt };
  };
}

/** Makes the controller fetch diagram data only while the component is mounted, since each time range costs a replay. */
function useDiagramQueries(): void {
  const { store, controller } = usePage();
  useEffect(() => {
    store.setState({ isDiagramShown: true });
    controller.refresh();
    return () => store.setState({ isDiagramShown: false, spaceTime: null });
  }, [store, controller]);
}

interface Props {
  readonly note: string | null;
  /** True while the sequence diagram of the last action is still being computed, and may yet replace this diagram. */
  readonly isBehind: boolean;
  readonly children?: ReactNode;
}

/**
 * A space-time diagram of the messages that pass the filter, with lines for the processes. For a selected message it shows the causes and
 * the effects.
 */
export function AllMessagesDiagram({ note, isBehind, children }: Props) {
  const pane = useRef<HTMLDivElement>(null);
  const figure = useRef<HTMLDivElement>(null);
  const size = useSize(pane);
  const [hover, setHover] = useState<HoverTooltip | null>(null);
  useDiagramQueries();
  const [momentOf] = useState(momentKeeper);
  const state = useUi((all) => ({
    diagram: all.diagram,
    spaceTime: all.spaceTime,
    ...momentOf(all),
    focus: all.focus,
    isFocused: all.isFocused,
    selection: all.selection,
    familiesOff: all.familiesOff,
  }));
  const { spaceTime: diagram, shown: frame, selection } = state;
  const chosen = messageOfRef(selection);
  const causality = useMemo(
    () => (diagram === null || chosen === null ? null : causalRelationsOfItem(diagram, chosen)),
    [diagram, chosen],
  );
  const layout = useMemo(() => layoutOf(state, size), [state, size]);
  const canvas = useMemo(
    () => ({ w: size.w, h: Math.max(size.h, layout?.height ?? 0) }),
    [size, layout?.height],
  );
  useRoom(pane, layout?.neededHeight ?? 0, size.h);
  const isAtBarrier = useUi(showsEarlierBarrier);
  const hovered = hover?.seq ?? null;
  const paint = useCallback<CanvasPaintFunction>(
    (ctx, all, colours) => {
      if (layout === null) return;
      const selectedProcess = all.isFocused ? null : processOfRef(all.selection, all.shown);
      paintSpaceTime(
        ctx,
        layout,
        {
          // While the run plays, the playhead is often past the loaded time range, so it is drawn at the range's end.
          cursor: all.playing ? Math.min(all.shownAt, layout.to) : all.shownAt,
          selection: all.isFocused ? null : all.selection,
          selectedProcess,
          causality,
          hovered,
          names: namesOf(all.shown),
        },
        colours,
        size.w,
      );
    },
    [size, layout, causality, hovered],
  );

  const { visit, messageAt } = useDiagramInput(pane, { layout, diagram, chosen, causality }, setHover);

  return (
    <section
      aria-label={say.spacetime.label}
      className="flex min-h-0 min-w-0 flex-1 flex-col"
      data-view="spacetime"
      aria-busy={isBehind}
    >
      <MessagesHeader
        note={isAtBarrier ? say.spacetime.recentBarrier : note}
        exports={<Exports diagram={diagram} layout={layout} figure={figure} />}
      >
        {children}
      </MessagesHeader>
      <ActionsMenu targetAt={(event) => messageAt(event) ?? entityRefOfEvent(event)}>
        <div ref={pane} className="relative min-h-0 flex-1 overflow-x-hidden overflow-y-auto">
          <div ref={figure} className="relative bg-panel" style={{ width: canvas.w, height: canvas.h }}>
            <CanvasLayer size={canvas} paint={paint} depends={depends} className="absolute inset-0" />
            <button
              type="button"
              data-diagram=""
              aria-label={`${say.dock.tools.messages}. ${say.spacetime.keys}`}
              className="absolute inset-0 cursor-default bg-transparent"
            />
            {layout?.lanes.map((lane) => (
              <LaneName
                key={lane.row.id}
                id={lane.row.id}
                members={lane.members}
                y={lane.y}
                isUp={lane.row.health === 'up'}
                isSelected={processOfRef(selection ?? '', frame) === lane.row.id}
              />
            ))}
            <EmptyNote diagram={diagram} layout={layout} />
            {hover !== null && <HoverCard hover={hover} canvas={canvas} />}
          </div>
        </div>
      </ActionsMenu>
      {diagram !== null && causality !== null && (
        <CausalChainRow diagram={diagram} causality={causality} choose={visit} />
      )}
    </section>
  );
}

interface DrawnProps {
  readonly diagram: SpaceTimeDiagramData | null;
  readonly layout: SpaceTimeLayout | null;
}

function Exports({ diagram, layout, figure }: DrawnProps & { figure: RefObject<HTMLElement | null> }) {
  const names = useNames();
  if (diagram === null || layout === null) return say.spacetime.waiting;
  return (
    <DiagramExports
      name="messages"
      diagram={() => asSequenceDiagram(diagram, layout, names)}
      figure={figure}
    />
  );
}

function EmptyNote({ diagram, layout }: DrawnProps) {
  if (diagram === null)
    return (
      <p className="chart-voice absolute inset-0 flex items-center justify-center text-[15px] text-ink-3">
        {say.spacetime.waiting}
      </p>
    );
  return (
    layout?.arrows.length === 0 && (
      <p className="chart-voice pointer-events-none absolute top-[20px] left-[120px] bg-panel px-1 text-[15px] text-ink-3">
        {say.spacetime.none(formatAxisTickMs((diagram.to - diagram.from) / US_PER_MS))}
      </p>
    )
  );
}
