import type { LogPicture as Picture, LogRow } from '../subjects/log.ts';
import { say } from '../strings/index.ts';
import { short } from './short.ts';

const COLUMNS = 9;

/** A Region's log on each of its stores: filled lines are carried out, dashed ones only written. */
export function LogPicture({
  picture: { key, rows },
  line,
}: {
  picture: Picture;
  /** The one that is spoken of, framed through all rows. */
  line: number | null;
}) {
  const last = Math.max(1, ...rows.map((row) => row.last));
  const end = line === null ? last : Math.min(last, line + COLUMNS - 3);
  // Logs begin behind what a Region is made with.
  const oldest = Math.min(end, ...rows.flatMap(({ terms }) => [...terms.keys()]));
  const first = Math.max(oldest, end - COLUMNS + 1);
  const columns = Array.from({ length: end - first + 1 }, (_, i) => first + i);
  return (
    <figure className="subject subject-log" data-rows={rows.length}>
      <table>
        <thead>
          <tr>
            <th scope="col">{say.breaking.line}</th>
            {columns.map((index) => (
              <th key={index} scope="col" className="num" data-line={index === line || undefined}>
                {index}
              </th>
            ))}
            <th scope="col">{key}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.store}>
              <th scope="row">
                {say.map.storeName(row.store)}
                <small>{{ follows: '', down: say.breaking.down, leads: say.breaking.leads }[row.role]}</small>
              </th>
              {columns.map((index) => (
                <td key={index} data-line={index === line || undefined}>
                  <Entry row={row} index={index} />
                </td>
              ))}
              <td className="subject-value">
                {key === null || row.value === undefined
                  ? ''
                  : `${key}=${short(row.value ?? say.breaking.nothing)}`}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <figcaption>
        <i data-done="" /> {say.breaking.done} <i /> {say.breaking.written}
      </figcaption>
    </figure>
  );
}

/** Terms take turns with four colours; the number tells them apart for everybody else. */
function Entry({ row: { terms, applied }, index }: { row: LogRow; index: number }) {
  const term = terms.get(index);
  if (term === undefined) return <i className="subject-entry" data-none="" />;
  return (
    <i className="subject-entry num" data-done={index <= applied || undefined} data-term={term % 4}>
      {term}
    </i>
  );
}
