import { formatTimeToUs } from '../../model/time.ts';
import type { TracksLayout } from '../../tracks/layout.ts';
import { eventsAmong } from '../../tracks/readings.ts';
import { formatTimeRange } from '../narration/range-table.ts';
import { usePage } from '../state/context.ts';
import { goToReading } from './selection.ts';
import { tracksStrings } from './words.ts';

/** The table lists at most this many events of each track, so that a stream of slow writes or of epochs does not bury the rest. */
const PER_TRACK_MAX = 30;

/** Lists the events and periods of the visible range in order of time. This is the Timeline for a screen reader. */
export function EventsTable({ layout: { head, body, rows, range } }: { layout: TracksLayout }) {
  const { controller } = usePage();
  const { columns, labels, tableCaption, tableCut } = tracksStrings();
  const readings = eventsAmong([...head.spots, ...body.spots]).flatMap(
    (spot) => spot.read(spot.at, spot.y) ?? [],
  );
  const listed = new Set(
    [...Map.groupBy(readings, ({ track }) => track).values()].flatMap((each) => each.slice(0, PER_TRACK_MAX)),
  );
  const names = new Map(rows.map(({ id, name }) => [id, name]));
  const lines = readings
    .filter((reading) => listed.has(reading))
    .map((reading, place) => ({ reading, key: `${place} ${reading.at}` }));
  return (
    <div className="tracks-table">
      <table>
        <caption>
          {tableCaption(formatTimeRange(range))}
          {listed.size < readings.length && `. ${tableCut(PER_TRACK_MAX)}`}
        </caption>
        <thead>
          <tr>
            {Object.values(columns).map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {lines.map(({ reading, key }) => (
            <tr key={key}>
              <th scope="row">
                <button type="button" onClick={() => goToReading(controller, reading, reading.at)}>
                  {formatTimeToUs(reading.at)}
                </button>
              </th>
              <td>{names.get(reading.track) ?? labels.actions}</td>
              <td>{reading.title}</td>
              <td>{reading.details.filter((line) => line !== formatTimeToUs(reading.at)).join(' · ')}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
