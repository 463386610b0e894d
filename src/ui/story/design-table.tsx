import { columnsOf, nameOfSide, rowsOf } from '../narration/design-table.ts';
import { comparedNow } from '../state/baseline.ts';
import type { UiState } from '../state/store.ts';
import { say } from '../strings/index.ts';
import { clicksIn } from '../narration/episode.ts';

/** A design's figures beside those of its baseline: since the visitor's click, or else of the whole run. */
export function DesignTable({ state }: { state: UiState }) {
  const compared = comparedNow(state);
  if (compared === null)
    return <p className="chart-voice h-full content-center text-center">{say.waiting.twin}</p>;
  const sides = columnsOf(compared);
  const { summary, frame } = compared.own;
  const whole = frame.run === 'running' ? say.designs.soFar : say.designs.wholeRun;
  return (
    <table className="stage-table" data-design={compared.design}>
      <thead>
        <tr>
          <th scope="col">
            {summary.from === 0 ? whole : say.story.table.heads(true, clicksIn(state.episode))}
          </th>
          {sides.map((side) => (
            <th key={nameOfSide(side, 'short')} scope="col">
              {nameOfSide(side, 'short')}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rowsOf(compared.design, sides).map(({ name, cells }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            {cells.map((cell, place) => (
              <td key={place}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
