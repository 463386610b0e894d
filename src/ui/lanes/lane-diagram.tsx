import type { CSSProperties, ReactNode } from 'react';
import type { Rect } from '../base/geometry.ts';
import { type LaneDiagramLayout, type PlacedLabel, LANE_NAMES_WIDTH_PX } from './diagram-layout.ts';
import './lanes.css';

interface Props {
  readonly drawing: LaneDiagramLayout;
  /** Bars and shades are cut off at this x coordinate, and arrows that end beyond it are left out. */
  readonly edge: number;
  /** Content drawn over the lanes' background, below everything else. */
  readonly children?: ReactNode;
}

/**
 * Draws a diagram of process lanes, for a race and for the messages of an action. Render it in an `svg` within an element of the class
 * `lanes`.
 */
export function LaneDiagram({ drawing, edge, children }: Props) {
  const { dotPx, lanes, guides, marks } = drawing;
  const upToEdge = (box: Rect): Rect => ({ ...box, w: Math.min(box.w, edge - box.x) });
  const bars = drawing.bars.filter(({ box }) => box.x < edge - dotPx);
  const arrows = drawing.arrows.filter(({ to }) => to.x < edge);
  const shades = drawing.shades.filter(({ box }) => box.x < edge - dotPx);
  return (
    <>
      {lanes.map(({ name, box, hasLine }) => (
        <g key={name} className="lanes-lane">
          <rect {...rectAttributes(box)} rx={9} />
          {hasLine && <path d={`M${LANE_NAMES_WIDTH_PX} ${box.y + box.h / 2}H${box.w - 12}`} />}
        </g>
      ))}
      {children}
      {guides.map(({ x, ys: [top, bottom], isStep }, i) => (
        <path key={i} className="lanes-guide" data-step={isStep || undefined} d={`M${x} ${top}V${bottom}`} />
      ))}
      {shades.map(({ box, look }, i) => (
        <rect key={i} className="lanes-shade" data-look={look} {...rectAttributes(upToEdge(box))} />
      ))}
      {bars.map(({ box, look, goesOn }, i) => (
        <path
          key={i}
          className="lanes-bar"
          data-look={look}
          d={outlineOf(upToEdge(box), goesOn || box.x + box.w > edge)}
        />
      ))}
      {arrows.map((arrow, i) => (
        <Arrow key={i} {...arrow} />
      ))}
      {bars.map(({ text, look, isInside, box }, i) => {
        // While a bar is still growing, its label may not fit inside, and is drawn beside it.
        const isTextFitting = !isInside || text.box.x + text.box.w < edge;
        const textBesideEdge = { ...text, box: { ...text.box, x: edge + dotPx } };
        return (
          (box.x + box.w <= edge || isInside) && (
            <Words
              key={i}
              label={isTextFitting ? text : textBesideEdge}
              look={isInside && isTextFitting ? look : 'beside'}
            />
          )
        );
      })}
      {arrows.map(
        ({ text, colour }, i) => text && <Words key={i} label={text} look="note" colour={colour} />,
      )}
      {shades
        .flatMap(({ texts, look }) => texts.map((text) => ({ text, look })))
        .map(
          ({ text, look }, i) => text.box.x + text.box.w < edge && <Words key={i} label={text} look={look} />,
        )}
      {marks.map(({ box, dot, text, look, number }, i) => (
        <g key={i} className="lanes-mark" data-look={look}>
          {text.words !== '' && <rect {...rectAttributes(box)} rx={box.h / 2} />}
          <Words label={text} look={look} />
          <circle cx={dot.x} cy={dot.y} r={number === null ? 3 : dotPx - 0.5} />
          {number !== null && (
            <text x={dot.x} y={dot.y} className="lanes-number">
              {number}
            </text>
          )}
        </g>
      ))}
      <Names lanes={lanes} />
    </>
  );
}

/** The lanes' names. They are drawn last, so that they can stay in view while the diagram scrolls under them. */
function Names({ lanes }: Pick<LaneDiagramLayout, 'lanes'>) {
  return (
    <g className="lanes-names">
      <rect width={LANE_NAMES_WIDTH_PX - 4} height="100%" />
      {lanes.flatMap(({ name, box }) =>
        name.split(/(?<=^\S{9,}) /).map((line, i, { length }) => (
          <text key={`${name} ${i}`} x={10} y={box.y + box.h / 2 + 14 * (i - (length - 1) / 2)}>
            {line}
          </text>
        )),
      )}
    </g>
  );
}

const ARROWHEAD_PATHS = {
  arrives: 'M0 0l-9 -4v8z',
  slow: 'M0 0l-9 -4v8z',
  lost: 'M-2 -4l-8 8m0 -8l8 8',
  waits: 'M-4 -4v8m-4 0v-8',
};

function Arrow({ from, to, look, colour }: LaneDiagramLayout['arrows'][number]) {
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  return (
    <g className="lanes-arrow" data-fate={look} style={{ '--line': colour } as CSSProperties}>
      <line x1={from.x} y1={from.y} x2={to.x} y2={to.y} />
      <circle cx={from.x} cy={from.y} r={2.5} />
      <path d={ARROWHEAD_PATHS[look]} transform={`translate(${to.x} ${to.y}) rotate(${degrees})`} />
    </g>
  );
}

function Words({
  label: { words, box },
  look,
  colour,
}: {
  label: PlacedLabel;
  look: string;
  colour?: string | undefined;
}) {
  return (
    words !== '' && (
      <text className="lanes-words" data-look={look} x={box.x} y={box.y + box.h / 2} style={{ fill: colour }}>
        {words}
      </text>
    )
  );
}

export const rectAttributes = ({ x, y, w, h }: Rect) => ({ x, y, width: w, height: h });

/** Returns a bar's SVG path. The bar of a state that continues has a pointed end. */
function outlineOf({ x, y, w, h }: Rect, goesOn: boolean): string {
  return `M${x} ${y}h${w}${goesOn ? `l6 ${h / 2}l-6 ${h / 2}` : `v${h}`}H${x}z`;
}
