import type { RangeFigures } from '../../model/range.ts';
import { timeRangeTableNote, timeRangeTableRows } from '../narration/range-table.ts';
import type { RangeTableOptions } from '../narration/range-table.ts';
import { say } from '../strings/index.ts';

interface Props extends RangeTableOptions {
  /** The text of the table's top left cell, above the names of the rows. */
  readonly corner: string;
  readonly columns: readonly { readonly head: string; readonly figures: RangeFigures }[];
}

/** The table of a time range's metrics, used below the chart, in the chart's card, and in What if?. */
export function RangeMetricsTable({ corner, columns, ...topic }: Props) {
  const figures = columns.map((column) => column.figures);
  const note = timeRangeTableNote(figures);
  return (
    <table className="stage-table" data-range="" aria-label={say.range.table}>
      <thead>
        <tr>
          <th scope="col">{corner}</th>
          {columns.map(({ head }, i) => (
            <th key={i} scope="col">
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {timeRangeTableRows(figures, topic).map(({ name, cells }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            {cells.map((cell, i) => (
              <td key={i}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
      {note !== '' && <caption>{note}</caption>}
    </table>
  );
}
