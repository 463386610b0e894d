import type { ReactNode } from 'react';
import { US_PER_S } from '../../model/time.ts';
import { citiesOf } from '../../scenario/document/cities.ts';
import { healthyMetricsOf } from '../../scenario/layouts/cells.ts';
import { dataCopyCountOf } from '../../scenario/layouts/layout.ts';
import { STALENESS_US } from '../../scenario/layouts/runs.ts';
import { bytes } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import type { LayoutColumn } from './columns.ts';
import { cityName, formatLatencyMs } from './text.ts';

export const HEALTHY_METRIC_ROWS = ['write', 'read', 'cost'] as const;

export function BaselineRowTitle({ row }: { row: (typeof HEALTHY_METRIC_ROWS)[number] }) {
  const { rest } = say.layouts;
  return <h3>{row === 'read' ? rest.read(STALENESS_US / US_PER_S) : rest[row]}</h3>;
}

/** One row of a layout's metrics while nothing fails: write latency, read latency or cost. */
export function BaselineMetrics({
  row,
  column,
}: {
  row: (typeof HEALTHY_METRIC_ROWS)[number];
  column: LayoutColumn;
}) {
  const words = say.layouts;
  const figures = column.problem === null ? FIGURES[row](column) : [];
  return (
    <p className="layouts-rest" data-row={row}>
      {figures.map(([figure, meaning]) => (
        <span className="whitespace-nowrap" key={meaning}>
          <b>{figure}</b> {meaning}
        </span>
      ))}
      {figures.length === 0 && column.problem === null && (
        <span className="whitespace-nowrap">{words.notRun}</span>
      )}
    </p>
  );
}

/** A layout's number of copies and its write latency. Shown on a phone, where the metrics without failures are on another page. */
export function BaselineSummary({ column }: { column: LayoutColumn }) {
  const [write] = FIGURES.write(column);
  return (
    <small className="layouts-summary">
      {dataCopyCountOf(column.layout)} {say.layouts.copies}
      <br />
      {write?.[0]}
    </small>
  );
}

type Figure = readonly [figure: ReactNode, meaning: string];

const FIGURES: Readonly<Record<(typeof HEALTHY_METRIC_ROWS)[number], (column: LayoutColumn) => Figure[]>> = {
  // Write latency from the application's zone, and from the first zone of each other city.
  write: ({ layout, known }) => {
    const { writeMs } = healthyMetricsOf(layout, known);
    const { clientAz } = layout.cluster;
    return citiesOf(layout)
      .sort((a, b) => Number(b.zones.includes(clientAz)) - Number(a.zones.includes(clientAz)))
      .flatMap(({ id, zones }, i): Figure[] => {
        const name = cityName(layout, id);
        const clientWriteMs = writeMs[zones.includes(clientAz) ? clientAz : (zones[0] ?? '')];
        return clientWriteMs === undefined
          ? []
          : [[formatLatencyMs(clientWriteMs), i === 0 ? say.layouts.from(name) : name]];
      });
  },
  read: ({ layout, known }) =>
    Object.entries(healthyMetricsOf(layout, known).reads).map(([city, { leaderMs, staleMs }]) => [
      `${formatLatencyMs(leaderMs).replace(/\sms$/, staleMs === null ? '$&' : '')} · ${formatLatencyMs(staleMs)}`,
      cityName(layout, city),
    ]),
  cost: ({ layout, known }) => {
    const { crossZoneBytesPerWrite: zones, crossCityBytesPerWrite: cities } = healthyMetricsOf(layout, known);
    const words = say.layouts;
    return [
      [dataCopyCountOf(layout), words.copies],
      ...(zones === null ? [] : [[bytes(zones), words.betweenZones] as const]),
      ...(cities === null || cities === 0 ? [] : [[bytes(cities), words.betweenCities] as const]),
    ];
  },
};
