import { US_PER_MS } from '../../src/model/time.ts';
import type { SimTime } from '../../src/model/time.ts';
import type { TraceRecord } from '../../src/model/trace.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { writesRows } from '../../src/scenario/workloads/traits.ts';
import { read, recountWorstLagUs, recountWrites } from './recount.ts';

/** Judges the tables under the chart. A row needs a rule or an exemption. */

/** The run and the stretch that one column is about. */
export interface Column {
  readonly doc: ScenarioDoc;
  readonly records: readonly TraceRecord[];
  readonly from: SimTime;
  readonly to: SimTime;
  readonly waitsUs: number;
  readonly stream?: string | undefined;
}

export type Cell = readonly [name: string, printed: string | undefined];
type Rule = (column: Column) => number | null;

const writesOf = ({ records, from, to, waitsUs }: Column) => recountWrites(records, from, to, waitsUs);

const OF_WRITES: Readonly<Record<string, Rule>> = {
  'Slowest write': (column) => writesOf(column).slowestUs,
  'Mean write': (column) => writesOf(column).meanUs,
  'Write latency, p99': (column) => writesOf(column).p99Us,
  'Stalled writes': (column) => writesOf(column).waited,
  'Failed writes': (column) => writesOf(column).failed,
  'Retried writes': (column) => writesOf(column).retried,
};

const RULES: Readonly<Record<string, Rule>> = {
  ...OF_WRITES,
  'Peak lag': ({ records, doc, from, to }) =>
    recountWorstLagUs(records, doc.cluster.changefeeds[0]?.id ?? '', from, to),
  'Views restarted'({ records, stream, from }) {
    const [stops = [], starts = []] = (['stream.restarting', 'stream.running'] as const).map((kind) =>
      records.flatMap(({ at, event }) =>
        event.kind === kind && event.stream === stream ? event.views.map((view) => ({ view, at })) : [],
      ),
    );
    const open = stops.filter(
      (stop) => !starts.some(({ view, at }) => view === stop.view && at >= stop.at && at < from),
    );
    return new Set(open.map(({ view }) => view)).size;
  },
  'Log retained'({ records, stream, from }) {
    let most = 0;
    for (const { at, event } of records)
      if (event.kind === 'stream.published' && event.stream === stream)
        most = Math.max(at > from ? most : 0, event.logBytes);
    return most;
  },
  'Downtime (RTO)'({ records }) {
    const began = records.find(
      ({ event }) => event.kind === 'command.applied' && /disaster|switchover/.test(event.action),
    );
    const served = records.find(({ event }) => event.kind === 'recovery.served');
    return began && served ? served.at - began.at : null;
  },
};

const EXEMPTIONS: readonly {
  rows: readonly string[];
  when?: (doc: ScenarioDoc) => boolean;
  reason: string;
}[] = [
  {
    rows: Object.keys(OF_WRITES),
    when: ({ workload, commands }) => workload.some(writesRows) || commands.some((each) => 'txn' in each),
    reason: 'A transaction’s first record follows its timestamp, so the trace has only a least latency.',
  },
  {
    rows: ['Peak lag'],
    when: ({ cluster: { changefeeds, streaming }, commands }) =>
      changefeeds.length !== 1 ||
      changefeeds[0]?.atUs !== 0 ||
      streaming !== undefined ||
      commands.some((each) =>
        /clock|(create|remove)Changefeed/.test(each.do === 'fault' ? each.fault : each.do),
      ),
    reason: 'The recount knows one changefeed that lasts the whole run, under true clocks and without views.',
  },
  {
    rows: ['Writes unavailable'],
    reason:
      'A Region without a majority has no service even if nobody writes to it, and no record marks that.',
  },
  { rows: ['Median lag'], reason: 'It is the median of samples, whose moments are not in the trace.' },
  {
    rows: ['Cross-AZ per write'],
    reason: 'The network counts the bytes of messages, and leaves no records of them.',
  },
  {
    rows: ['CDC latency, p99', 'Median replica lag'],
    reason:
      'A recount would have to match each entry with its copies through retries and scans, as the observers do.',
  },
  {
    rows: ['Data at risk (RPO)', 'Data lost (RPO)', 'Would lose (RPO)'],
    reason: 'A recount would need a second model of what each method can recover.',
  },
  {
    rows: ['Views that fell behind', 'Peak age'],
    reason: 'A view’s age is read from the state of its frontend.',
  },
];

export function wrongCells(cells: readonly Cell[], column: Column): string[] {
  const writes = writesOf(column);
  const wrong = cells.flatMap(([given, printed = '']) => {
    // With too few writes for a p99, its row is named after their count.
    const name = given.replace(/^(Slowest of \d+ writes|The only write)$/, 'Write latency, p99');
    const cell = read(printed);
    const { value = 0, slack = 0 } = cell ?? {};
    if (name === 'Slowest write' && value + slack < writes.slowestCommitUs)
      return `${name}: ${printed}, but a commit took ${writes.slowestCommitUs}`;
    const figure = name.replace(/ except .*/, '');
    if (EXEMPTIONS.some(({ rows, when }) => rows.includes(figure) && (when?.(column.doc) ?? true))) return [];
    const right = RULES[name]?.(column);
    if (right === undefined) return `the row “${name}” has neither a rule nor an exemption`;
    // PD's clock is off by a millisecond or so, and a quantile by a bin of its sketch.
    const error = { 'Peak lag': 5 * US_PER_MS, 'Write latency, p99': (right ?? 0) / 100 }[name] ?? 0;
    const isRight =
      (cell === null) === (right === null) && Math.abs(value - (right ?? 0)) <= slack + error + 1e-6;
    return isRight ? [] : `${name}: ${printed}, but the trace has ${right}`;
  });
  const hidesFailures = writes.failed > 0 && cells.every(([name]) => name !== 'Failed writes');
  return hidesFailures ? [...wrong, `${writes.failed} failed writes are not in the table`] : wrong;
}
