import { line } from 'd3-shape';
import { useId } from 'react';
import type { Point, Size } from '../base/geometry.ts';
import type { Chart } from './chart.ts';
import { layOutChart } from './layout.ts';
import type { PanelShape, Shape } from './shapes.ts';
import { useColours } from './use-colours.ts';

/** The font size, in a chart's own units, that is rendered as 1 em: the size of the text around the chart. */
const FONT_SIZE_PX = 12;
const TEXT_ANCHORS = { left: 'start', center: 'middle', right: 'end' } as const;

/** Draws a chart as SVG, for charts that change a few times a second at most. All styling is in attributes, so an exported image keeps it. */
export function ChartSvg({ chart, size }: { chart: Chart; size: Size }) {
  return <ShapesSvg shapes={layOutChart(chart, useColours())} size={size} />;
}

export function ShapesSvg({ shapes, size }: { shapes: readonly Shape[]; size: Size }) {
  return (
    <svg aria-hidden="true" width={size.w} height={size.h} overflow="visible" className="absolute">
      {size.w > 0 && <Shapes shapes={shapes} />}
    </svg>
  );
}

function Shapes({ shapes }: { shapes: readonly Shape[] }) {
  return shapes.map((shape, i) => (
    <g key={i} {...shape.data}>
      {shape.title !== undefined && <title>{shape.title}</title>}
      <Drawn shape={shape} />
    </g>
  ));
}

function Drawn({ shape }: { shape: Shape }) {
  const { colour, opacity } = shape;
  switch (shape.is) {
    case 'polyline':
      return (
        <path
          d={pathOf(shape.points) ?? ''}
          fill="none"
          stroke={colour}
          strokeWidth={shape.width}
          strokeDasharray={shape.dashes?.join(' ')}
          strokeLinejoin="round"
          opacity={opacity}
        />
      );
    case 'polygon':
      return <path d={pathOf(shape.points) ?? ''} fill={colour} opacity={opacity} />;
    case 'circles':
      return shape.points.map(({ x, y }, i) => (
        <circle
          key={i}
          cx={x}
          cy={y}
          r={shape.radius}
          fill={colour}
          stroke={shape.outline}
          opacity={opacity}
        />
      ));
    case 'text':
      return (
        <text
          x={shape.x}
          y={shape.y}
          dy="0.35em"
          textAnchor={TEXT_ANCHORS[shape.align ?? 'left']}
          fontSize={`${(shape.size ?? FONT_SIZE_PX) / FONT_SIZE_PX}em`}
          fontWeight={shape.weight}
          className={shape.mono === true ? 'num' : undefined}
          fill={colour}
          stroke={shape.halo}
          strokeWidth={4}
          strokeLinejoin="round"
          paintOrder="stroke"
          opacity={opacity}
        >
          {shape.words}
        </text>
      );
    case 'panel':
      return <Clipped panel={shape} />;
  }
}

function Clipped({ panel: { box, radius, colour, opacity, shapes } }: { panel: PanelShape }) {
  const id = useId();
  return (
    <g opacity={opacity}>
      <rect id={id} x={box.x} y={box.y} width={box.w} height={box.h} rx={radius} fill={colour} />
      <clipPath id={`${id}-clip`}>
        <use href={`#${id}`} />
      </clipPath>
      <g clipPath={`url(#${id}-clip)`}>
        <Shapes shapes={shapes} />
      </g>
    </g>
  );
}

const pathOf = line<Point>(
  ({ x }) => x,
  ({ y }) => y,
).digits(1);
