import { useMemo, useRef } from 'react';
import type { Rect } from '../../../base/geometry.ts';
import { useSize } from '../../../widgets/layer.tsx';
import { DOT_PX, FONT, NAMES_PX } from './extents.ts';
import { layoutHistory } from './layout.ts';
import type { HistoryLayout } from './layout.ts';
import type { Label } from './rows.ts';
import { words } from '../tell-fork.ts';
import type { ToldHistory } from './tell-history.ts';
import './history.css';

/** The least that a lane takes, so that the picture can be measured before it is laid out. */
const LANE_PX = 32;

/** A lane for each process, with its states as bars and its messages as arrows. It shows the first `shown` steps. */
export function HistoryPicture({ told, shown, scale }: { told: ToldHistory; shown: number; scale: number }) {
  const frame = useRef<HTMLElement>(null);
  const size = useSize(frame);
  const [w, h] = [size.w / scale, size.h / scale];
  const layout = useMemo(() => (w === 0 ? null : layoutHistory(told, w, h)), [told, w, h]);
  const least = useMemo(
    () => (w === 0 ? LANE_PX * told.lanes.length : layoutHistory(told, w, 0).height),
    [told, w],
  );
  const name = told.lanes
    .map(({ id, name: lane }) =>
      words().onLane(lane, told.bars.flatMap((bar) => (bar.lane === id ? bar.label : [])).join(words().and)),
    )
    .join(' ');
  return (
    <figure ref={frame} className="history" aria-label={name} style={{ minHeight: least * scale }}>
      {layout !== null && (
        <svg
          width={size.w}
          height={layout.height * scale}
          viewBox={`0 0 ${w} ${layout.height}`}
          aria-hidden="true"
          fontSize={FONT.px}
          fontWeight={FONT.weight}
        >
          <Lanes {...{ told, layout, shown }} />
        </svg>
      )}
    </figure>
  );
}

function Lanes({ told, layout, shown }: { told: ToldHistory; layout: HistoryLayout; shown: number }) {
  const { lanes, steps, bars, marks, flights, overlaps, saved } = layout;
  const isWhole = shown >= steps.length;
  const edge = isWhole ? Infinity : (steps[shown - 1] ?? 0) + DOT_PX + 4;
  const upToEdge = (box: Rect): Rect => ({ ...box, w: Math.min(box.w, edge - box.x) });
  const bottom = lanes.reduce((y, { box }) => Math.max(y, box.y + box.h), 0);
  const begun = bars.filter(({ box }) => box.x < edge - DOT_PX);
  const arrived = flights.filter(({ to }) => to.x < edge);
  const shaded = overlaps.filter(({ box }) => box.x < edge - DOT_PX);
  return (
    <>
      {lanes.map(({ name, box }) => (
        <g key={name} className="history-lane">
          <rect {...attributesOf(box)} rx={9} />
          {!bars.some((bar) => bar.box.y > box.y && bar.box.y < box.y + box.h) && (
            <path d={`M${NAMES_PX} ${box.y + box.h / 2}H${box.w - 12}`} />
          )}
          {name.split(/(?<=^\S{9,}) /).map((line, i, { length }) => (
            <text key={line} x={10} y={box.y + box.h / 2 + 14 * (i - (length - 1) / 2)}>
              {line}
            </text>
          ))}
        </g>
      ))}
      {isWhole && saved !== null && (
        <g className="history-saved">
          <rect {...attributesOf(saved.box)} rx={9} />
          <text x={10} y={saved.box.y + saved.box.h / 2}>
            {words().history.withRule}
          </text>
        </g>
      )}
      {steps.slice(0, shown).map((x, i) => {
        const isStep = told.moments[i]?.isStep === true;
        return (
          <path
            key={x}
            className="history-guide"
            data-step={isStep || undefined}
            d={`M${x} 0V${isStep && isWhole ? layout.height : bottom}`}
          />
        );
      })}
      {shaded.map(({ box }, i) => (
        <rect key={i} className="history-overlap" {...attributesOf(upToEdge(box))} />
      ))}
      {begun.map(({ box, look, to }, i) => (
        <path
          key={i}
          className="history-bar"
          data-look={look}
          d={outlineOf(upToEdge(box), to === null || box.x + box.w > edge)}
        />
      ))}
      {arrived.map(({ from, to, isSlow }, i) => (
        <g key={i} className="history-flight" data-slow={isSlow || undefined}>
          <path d={`M${from.x} ${from.y}L${to.x} ${to.y}`} />
          <circle cx={from.x} cy={from.y} r={2.5} />
          <path
            d="M0 0l-9 -4v8z"
            transform={`translate(${to.x} ${to.y}) rotate(${(Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI})`}
          />
        </g>
      ))}
      {begun.map(({ text, look, isInside, box }, i) => {
        // A bar that is still growing may be too short for its words.
        const fits = !isInside || text.box.x + text.box.w < edge;
        const beside = { ...text, box: { ...text.box, x: edge + DOT_PX } };
        return (
          (box.x + box.w <= edge || isInside) && (
            <Words key={i} label={fits ? text : beside} look={isInside && fits ? look : 'beside'} />
          )
        );
      })}
      {[...arrived, ...shaded.filter(({ text }) => (text?.box.x ?? 0) + (text?.box.w ?? 0) < edge)].map(
        ({ text }, i) => text && <Words key={i} label={text} look="note" />,
      )}
      {[...marks.slice(0, shown), ...(isWhole ? (saved?.marks ?? []) : [])].map(
        ({ box, dot, text, look, card }, i) => (
          <g key={i} className="history-mark" data-look={look}>
            {text.words !== '' && <rect {...attributesOf(box)} rx={box.h / 2} />}
            <Words label={text} look={look} />
            <circle cx={dot.x} cy={dot.y} r={card === null ? 3 : DOT_PX - 0.5} />
            {card !== null && (
              <text x={dot.x} y={dot.y} className="history-number">
                {card + 1}
              </text>
            )}
          </g>
        ),
      )}
    </>
  );
}

function Words({ label: { words: text, box }, look }: { label: Label; look: string }) {
  return (
    text !== '' && (
      <text className="history-words" data-look={look} x={box.x} y={box.y + box.h / 2}>
        {text}
      </text>
    )
  );
}

const attributesOf = ({ x, y, w, h }: Rect) => ({ x, y, width: w, height: h });

/** A state that goes on ends in a point. */
function outlineOf({ x, y, w, h }: Rect, goesOn: boolean): string {
  return `M${x} ${y}h${w}${goesOn ? `l6 ${h / 2}l-6 ${h / 2}` : `v${h}`}H${x}z`;
}
