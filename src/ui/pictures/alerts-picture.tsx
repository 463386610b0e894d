import type { AlertGauge } from '../../model/frame.ts';
import { firstTrueKey } from '../base/first-true.ts';
import { formatDecimal } from '../strings/format.ts';
import { rect } from '../base/geometry.ts';
import { say } from '../strings/index.ts';
import { Box, SvgFigure, Text } from './drawing.tsx';
import type { DrawingArea } from '../base/drawing-area.ts';

/**
 * Shows each alert rule with its metric, its threshold, and how much of its pending time has passed. When space is short, the rules nearest
 * to firing are kept.
 */
export function AlertsPicture({ gauges, area }: { gauges: readonly AlertGauge[]; area: DrawingArea }) {
  const { w, h, em, hasLabels } = area;
  const words = say.pictures.alerts;
  const isWide = w > 52 * em;
  const maxRows = Math.max(1, Math.floor(h / (2.5 * em)));
  const shownGauges = gauges.toSorted((a, b) => rankOf(b) - rankOf(a)).slice(0, maxRows);
  const rowH = h / Math.max(1, shownGauges.length);
  const barW = hasLabels ? (isWide ? 13 : 7.5) * em : w;
  return (
    <SvgFigure area={area} name={words.name}>
      {gauges
        .filter((gauge) => shownGauges.includes(gauge))
        .map((gauge, index) => {
          const { alert, expr, value, comparison, threshold, heldS, forS } = gauge;
          const y = (index + 0.5) * rowH;
          const isFiring = heldS !== null && heldS >= forS;
          const bar = rect(w - barW, y - 0.8 * em, barW, 1.6 * em);
          const readingText = words.reading(
            value === null ? '–' : formatDecimal(value, Number.isInteger(value) ? 0 : 1),
            `${comparison} ${threshold}`,
          );
          // The alert's metric is the part of its expression left of the comparison operator.
          const metric = expr.split(` ${comparison} `)[0]?.replace(/^\(/, '') ?? '';
          return (
            <g key={alert}>
              <Text
                x={0}
                y={y - 0.55 * em}
                tone={isFiring ? 'accent' : 'ink'}
                isBold={heldS !== null}
                size={isWide ? 1 : 0.9}
              >
                {alert}
              </Text>
              <Text x={0} y={y + 0.55 * em} size={0.85}>
                {isWide ? `${metric}: ${readingText}` : readingText}
              </Text>
              <Box {...bar} tone="band" />
              {heldS !== null && (
                <Box
                  {...bar}
                  w={Math.max(4, barW * Math.min(1, heldS / forS))}
                  tone={isFiring ? 'accent' : 'pale'}
                />
              )}
              <Text
                x={bar.x + barW / 2}
                y={y}
                align="middle"
                tone={firstTrueKey({ on: isFiring, quiet: heldS === null }, 'ink')}
                size={0.9}
                isBold={heldS !== null}
              >
                {stateOf(isFiring, heldS, forS)}
              </Text>
            </g>
          );
        })}
    </SvgFigure>
  );
}

function stateOf(fires: boolean, heldS: number | null, forS: number): string {
  const words = say.pictures.alerts;
  if (fires) return words.firing;
  return heldS === null ? words.silent : words.pending(heldS, forS);
}

/**
 * Returns an alert rule's display priority: highest if pending or firing, next if its metric is above 0 and its comparison is neither `<`
 * nor `>=`.
 */
function rankOf({ heldS, value, comparison }: AlertGauge): number {
  if (heldS !== null) return 2;
  return comparison !== '<' && comparison !== '>=' && (value ?? 0) > 0 ? 1 : 0;
}
