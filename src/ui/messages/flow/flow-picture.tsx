import { useRef } from 'react';
import type { MessageFlow } from '../../../model/flow.ts';
import type { MessageFamily } from '../../../model/frame.ts';
import { rect } from '../../base/geometry.ts';
import { refTo } from '../../base/refs.ts';
import { LANE_NAMES_WIDTH_PX } from '../../lanes/diagram-layout.ts';
import { LaneDiagram } from '../../lanes/lane-diagram.tsx';
import { rectStyle } from '../../stage/stage-button.tsx';
import { useUi, useUiFields } from '../../state/context.ts';
import { coloursFor, useSize } from '../../widgets/canvas-layer.tsx';
import { messageFamilyColour } from '../families.tsx';
import { messageStrings } from '../labels.ts';
import { buildFlowDiagram, type FlowDiagram } from './columns.ts';
import './flow.css';
import { layoutFlow, type FlowDiagramLayout } from './layout.ts';
import { LABEL_FONT } from './place.ts';
import { useFlow } from './use-flow.ts';
import { ROW_GAP_PX, wrapFlow } from './wrap.ts';

/** The largest distance between lanes before scaling. It is larger than in the tool, so that the picture fills a screen's height. */
const LANE_PITCH_MAX_PX = 76;

/**
 * The messages of the last action as a caption's picture: enlarged, and without controls. It ends at the playhead, because how far the
 * engine has looked ahead depends on where the reader has been.
 */
export function FlowPicture() {
  const state = useFlow();
  const { shownAt, playing } = useUiFields('shownAt', 'playing');
  const { noAction, none, notYet } = messageStrings().flow;
  const diagram = state.is === 'drawn' ? cutAt(buildFlowDiagram(state.action, state.flow), shownAt) : null;
  const hasArrows = diagram?.columns.some(({ is }) => is === 'arrows') === true;
  const note = { none: noAction, 'too-little': none, drawn: notYet, pending: '' }[state.is];
  return (
    <>
      {state.isBehind && <span hidden data-screen-loading="" />}
      {state.is === 'drawn' && hasArrows && <Diagram diagram={diagram} lanes={state.flow.lanes} />}
      {!hasArrows && !playing && <p className="picture-note">{note}</p>}
    </>
  );
}

/** Leaves out what comes after `time`, and numbers the remaining steps without gaps. */
function cutAt(diagram: FlowDiagram, time: number): FlowDiagram {
  const kept = diagram.columns.filter(({ at }) => at <= time);
  const numbers = kept.flatMap((column) => (column.is === 'step' ? [column.number] : []));
  const columns = kept.map((column) =>
    column.is === 'step' ? { ...column, number: numbers.filter((n) => n <= column.number).length } : column,
  );
  return { ...diagram, columns };
}

function Diagram({ diagram, lanes }: { diagram: FlowDiagram; lanes: MessageFlow['lanes'] }) {
  const pane = useRef<HTMLDivElement>(null);
  const size = useSize(pane);
  const theme = useUi((state) => state.theme);
  const { rows, scale } = wrapFlow(diagram, size);
  const room = { w: size.w / scale, h: (size.h / scale + ROW_GAP_PX) / rows.length - ROW_GAP_PX };
  const colourOf = (family: MessageFamily) => messageFamilyColour(family, coloursFor(theme));
  const layouts = rows.map((row) => layoutFlow(row, room, colourOf, LANE_PITCH_MAX_PX));
  return (
    <section
      ref={pane}
      className="flow-picture"
      style={{ gap: Math.floor(ROW_GAP_PX * scale) }}
      aria-label={messageStrings().flow.label}
      onScroll={({ currentTarget }) =>
        currentTarget.style.setProperty('--scrolled', `${currentTarget.scrollLeft}px`)
      }
    >
      {layouts.map((layout, row) => (
        <Row key={row} layout={layout} scale={scale} lanes={lanes} />
      ))}
    </section>
  );
}

interface RowProps {
  readonly layout: FlowDiagramLayout;
  readonly scale: number;
  readonly lanes: MessageFlow['lanes'];
}

function Row({ layout, scale, lanes }: RowProps) {
  const [width, height] = [Math.floor(layout.w * scale), Math.floor(layout.h * scale)];
  return (
    <div className="lanes flow" style={{ width, height }}>
      <svg
        width={width}
        height={height}
        viewBox={`0 0 ${layout.w} ${layout.h}`}
        aria-hidden="true"
        fontSize={LABEL_FONT.px}
        fontWeight={LABEL_FONT.weight}
      >
        <LaneDiagram drawing={layout.drawing} edge={Infinity} />
      </svg>
      {layout.drawing.lanes.map(({ name, box }, i) => (
        <span
          key={name}
          className="flow-lane-name"
          data-parts={lanes[i]?.processes.map(refTo.process).join(' ')}
          style={rectStyle(
            rect(8, scale * (box.y + box.h / 2 - 10), scale * (LANE_NAMES_WIDTH_PX - 16), scale * 20),
          )}
        />
      ))}
    </div>
  );
}
