import { Suspense, useCallback, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { RegionRow } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { encodeRawKey } from '../../model/key.ts';
import { refTo } from '../base/refs.ts';
import type { Size } from '../base/geometry.ts';
import { upstreamRegions } from '../base/lookup.ts';
import { markedUntil } from '../state/chart-window.ts';
import { keyAxisOf } from '../stage/key-axis.ts';
import { layoutStage } from '../stage/layout.ts';
import { StagePainter } from './painter.ts';
import type { Scene } from '../stage/scene.ts';
import { usePage } from '../state/context.ts';
import type { UiState } from '../state/store.ts';
import type { Narrative } from '../narration/narrate.ts';
import type { Verb } from '../narration/verbs.ts';
import { say, tellStory } from '../strings/index.ts';
import { hasPicture, speaksOfPd, subjectFor } from '../subjects/for-story.ts';
import { ActionsMenu } from '../actions/actions-menu.tsx';
import { late } from '../widgets/late.ts';
import { Layer, useSize } from '../widgets/layer.tsx';
import type { Paint } from '../widgets/layer.tsx';
import type { Venue } from '../widgets/use-venue.ts';
import { CaptureRows } from '../stage/capture-rows.tsx';
import { ChartControls } from './chart-controls.tsx';
import { moveFocus, place } from '../stage/spot.tsx';
import type { RowProps } from '../stage/spot.tsx';
import { TopRows } from '../stage/top-rows.tsx';
import { ZoneRows } from '../stage/zone-rows.tsx';
import './stage.css';

const StageSubject = late(async () => (await import('../pictures/stage-subject.tsx')).StageSubject);

interface StageProps {
  readonly state: UiState;
  readonly narrative: Narrative;
  readonly venue: Venue;
  readonly chosen: RegionRow | undefined;
  /** What the sentence names. */
  readonly lit: ReadonlySet<EntityRef>;
  /** The verb under the pointer. */
  readonly previewed: Verb | undefined;
}

/**
 * The whole system on one key axis, and beside it the chart. What is named or clicked is DOM and changes a few times a second; what
 * moves is painted on one canvas above it.
 */
export function Stage(props: StageProps) {
  const area = useRef<HTMLElement>(null);
  const size = useSize(area);
  const { scenario, frame } = props.state;
  return (
    <ActionsMenu>
      <section
        ref={area}
        className="stage"
        aria-label={say.story.map(tellStory(scenario?.id, scenario?.title ?? ''))}
      >
        {size.w > 0 && frame !== null && scenario !== null && (
          <Cluster {...props} size={size} frame={frame} scenario={scenario} />
        )}
      </section>
    </ActionsMenu>
  );
}

function Cluster({
  size,
  frame,
  scenario,
  ...props
}: StageProps & Pick<RowProps, 'frame' | 'scenario'> & { size: Size }) {
  const { controller } = usePage();
  const { state, narrative, venue, chosen } = props;
  const subject = useMemo(() => subjectFor(scenario), [scenario]);
  const firstKeys = useMemo(() => scenario.cluster.splitKeys.map(encodeRawKey).sort(), [scenario]);
  const isPdTroubled = frame.processes.some(
    ({ kind, cluster, health }) => kind === 'pd' && cluster === 'upstream' && health !== 'up',
  );
  const layout = layoutStage(frame, size, venue.isPhone, venue.unit, {
    // Over the whole run, so that the stage does not change its shape when a changefeed is created.
    hasChangefeed:
      scenario.cluster.changefeeds.length > 0 ||
      state.commands.some((command) => command.do === 'createChangefeed'),
    // These pictures draw the captures themselves.
    captures: ['spans', 'sink', 'gate'].includes(subject.is) ? 0 : frame.captures.length,
    hasPd: speaksOfPd(scenario) || (isPdTroubled && frame.recovery === null),
    hasSubject: hasPicture(subject),
    openZone: state.openZone,
  });
  const history = { firstKeys, splitKeys: state.journal?.splitKeys ?? [] };
  const scene: Scene = {
    layout,
    axis: keyAxisOf(upstreamRegions(frame.regions), history, layout.header, chosen?.id ?? 0),
    narrative,
    chosen,
    changefeed:
      (frame.changefeeds.find(({ id }) => id === state.changefeed) ?? frame.changefeeds[0])?.id ??
      scenario.cluster.changefeeds[0]?.id ??
      null,
    isMarked: state.cursor < markedUntil(state),
  };
  const rows: RowProps = { ...scene, state, frame, scenario, lit: props.lit, previewed: props.previewed };
  const { painter, paint, box } = usePainter(scene);
  return (
    <div
      ref={box}
      role="presentation"
      data-compact={layout.isCompact || undefined}
      data-crowded={layout.isCrowded || undefined}
      onKeyDown={moveFocus}
      onClick={({ target, clientX, currentTarget }) => {
        // Bins are too narrow to be buttons: a click on a row chooses the Region under it.
        if (!(target instanceof Element) || !target.matches('.stage-band')) return;
        const x = clientX - currentTarget.getBoundingClientRect().left;
        const region = scene.axis.columns.findLast((column) => column.x <= x)?.regions[0];
        if (region !== undefined) controller.select(refTo.region(region));
      }}
    >
      <ZoneRows {...rows} />
      <CaptureRows {...rows} />
      {layout.subject !== null && (
        <div
          className="stage-subject"
          style={place(layout.subject)}
          data-playing={state.playing || undefined}
        >
          <Suspense fallback={null}>
            <StageSubject subject={subject} frame={frame} records={state.subject} />
          </Suspense>
        </div>
      )}
      <Layer size={size} paint={paint} depends={dependsOn} className="stage-canvas" />
      <TopRows {...rows} />
      <ChartControls {...rows} painter={painter} />
    </div>
  );
}

function dependsOn(state: UiState): readonly unknown[] {
  const { frame, cursor, journal, delivered, experiment, followed, pace, rate, playing, selection } = state;
  return [
    frame,
    cursor,
    journal,
    delivered,
    experiment,
    followed,
    pace,
    rate,
    playing,
    selection,
    state.series,
    state.changefeed,
    state.openZone,
    state.heldWindow,
    state.reducedMotion,
  ];
}

/** One painter for as long as the stage stands. It paints the newest scene that React has committed. */
function usePainter(scene: Scene) {
  const [painter] = useState(() => new StagePainter());
  const newest = useRef(scene);
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    newest.current = scene;
  });
  const paint = useCallback<Paint>(
    (ctx, state, colours) => {
      painter.paint(ctx, state, colours, newest.current, performance.now());
      // For tests and the page's benchmark, which cannot read a canvas.
      const count = String(painter.messages);
      if (box.current !== null && box.current.dataset['messages'] !== count)
        box.current.dataset['messages'] = count;
    },
    [painter],
  );
  return { painter, paint, box };
}
