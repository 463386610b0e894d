import { useMemo, useRef } from 'react';
import type { LaneDiagramLayout } from '../../../lanes/diagram-layout.ts';
import { rectAttributes, LaneDiagram } from '../../../lanes/lane-diagram.tsx';
import { useSize } from '../../../widgets/canvas-layer.tsx';
import { DOT_PX, LABEL_FONT } from './extents.ts';
import { layoutHistory } from './layout.ts';
import type { HistoryLayout } from './layout.ts';
import { forkStrings } from '../describe-fork.ts';
import type { LabelledRaceHistory } from './labels.ts';

/** The height of a lane in pixels until the picture has been measured and can be laid out. */
const LANE_HEIGHT_PX = 32;

/**
 * Draws the diagram of a race: a lane for each process, with its states as bars and its messages as arrows. Only the first `shown` steps
 * appear.
 */
export function RaceHistoryDiagram({
  history,
  shown,
  scale,
}: {
  history: LabelledRaceHistory;
  shown: number;
  scale: number;
}) {
  const frame = useRef<HTMLElement>(null);
  const size = useSize(frame);
  const [w, h] = [size.w / scale, size.h / scale];
  const layout = useMemo(() => (w === 0 ? null : layoutHistory(history, w, h)), [history, w, h]);
  const minHeightPx = useMemo(
    () => (w === 0 ? LANE_HEIGHT_PX * history.lanes.length : layoutHistory(history, w, 0).height),
    [history, w],
  );
  const name = history.lanes
    .map(({ id, name: lane }) =>
      forkStrings().onLane(
        lane,
        history.bars.flatMap((bar) => (bar.lane === id ? bar.label : [])).join(forkStrings().and),
      ),
    )
    .join(' ');
  return (
    <figure ref={frame} className="lanes" aria-label={name} style={{ minHeight: minHeightPx * scale }}>
      {layout !== null && (
        <svg
          width={size.w}
          height={layout.height * scale}
          viewBox={`0 0 ${w} ${layout.height}`}
          aria-hidden="true"
          fontSize={LABEL_FONT.px}
          fontWeight={LABEL_FONT.weight}
        >
          <Race history={history} layout={layout} shown={shown} />
        </svg>
      )}
    </figure>
  );
}

function Race({
  history,
  layout,
  shown,
}: {
  history: LabelledRaceHistory;
  layout: HistoryLayout;
  shown: number;
}) {
  const { lanes, steps, bars, marks, flights, overlaps } = layout;
  const showsAllSteps = shown >= steps.length;
  const savedBand = showsAllSteps ? layout.saved : null;
  const bottom = lanes.reduce((y, { box }) => Math.max(y, box.y + box.h), 0);
  const drawing: LaneDiagramLayout = {
    dotPx: DOT_PX,
    lanes: lanes.map(({ name, box }) => ({
      name,
      box,
      hasLine: !bars.some((bar) => bar.box.y > box.y && bar.box.y < box.y + box.h),
    })),
    guides: steps.slice(0, shown).map((x, i) => {
      const isStep = history.moments[i]?.isStep === true;
      return { x, ys: [0, isStep && showsAllSteps ? layout.height : bottom], isStep };
    }),
    shades: overlaps.map(({ box, text }) => ({ box, look: 'note', texts: text === null ? [] : [text] })),
    bars: bars.map((bar) => ({ ...bar, goesOn: bar.to === null })),
    arrows: flights.map((message) => ({ ...message, look: message.isSlow ? 'slow' : 'arrives' })),
    marks: [...marks.slice(0, shown), ...(savedBand?.marks ?? [])].map((mark) => ({
      ...mark,
      number: mark.card === null ? null : mark.card + 1,
    })),
  };
  return (
    <LaneDiagram drawing={drawing} edge={showsAllSteps ? Infinity : (steps[shown - 1] ?? 0) + DOT_PX + 4}>
      {savedBand !== null && (
        <g className="lanes-saved">
          <rect {...rectAttributes(savedBand.box)} rx={9} />
          <text x={10} y={savedBand.box.y + savedBand.box.h / 2}>
            {forkStrings().history.withRule}
          </text>
        </g>
      )}
    </LaneDiagram>
  );
}
