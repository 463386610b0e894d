import {
  designComparisonColumns,
  comparisonSideName,
  designComparisonRows,
} from '../narration/design-table.ts';
import { currentBaselineComparison } from '../state/baseline.ts';
import type { UiState } from '../state/store.ts';
import { say } from '../strings/index.ts';
import { usePage } from '../state/context.ts';
import { canOpenWaterfall, explainWorstLag } from '../state/open-waterfall.ts';
import { secondsWithTenths } from '../strings/format.ts';
import { MetricRowHeader } from './metric-row-header.tsx';

/**
 * A table of a design's metrics beside its baseline's: since the user's action, or else for the whole run. The baseline run lacks the
 * design, but has the same action.
 */
export function DesignComparisonTable({ state }: { state: UiState }) {
  const { controller } = usePage();
  const comparison = currentBaselineComparison(state);
  if (comparison === null)
    return <p className="chart-voice h-full content-center text-center">{say.waiting.twin}</p>;
  const sides = designComparisonColumns(comparison);
  const { summary, frame } = comparison.own;
  const whole = frame.run === 'running' ? say.designs.soFar : say.designs.wholeRun;
  return (
    <table className="stage-table" data-design={comparison.design}>
      <thead>
        <tr>
          <th scope="col">
            {summary.from === 0 ? whole : say.designs.since(secondsWithTenths(summary.from))}
          </th>
          {sides.map((side) => (
            <th key={comparisonSideName(side, 'short')} scope="col">
              {comparisonSideName(side, 'short')}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {designComparisonRows(comparison.design, sides).map(({ id, name, cells }) => (
          <tr key={name}>
            <MetricRowHeader
              name={name}
              question={say.story.chart.explainLag}
              ask={
                id === 'worstLagMs' && canOpenWaterfall(state)
                  ? () => explainWorstLag(controller, summary.from, frame.at, null)
                  : null
              }
            />
            {cells.map((cell, place) => (
              <td key={place}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
