import { ChevronLeft, ChevronRight } from 'lucide-react';
import { Fragment, useEffect, useState } from 'react';
import type { CSSProperties, ReactNode } from 'react';
import { LAYOUT_WORKLOADS } from '../../model/layouts.ts';
import { layoutFailureResultOf, worstLayoutFailureResult } from '../../scenario/layouts/cells.ts';
import type { LayoutFailureResult } from '../../scenario/layouts/cells.ts';
import { FAILURE_KINDS, possibleFailuresOf, zonesLost } from '../../scenario/layouts/failures.ts';
import type { FailureKind } from '../../scenario/layouts/failures.ts';
import type { LayoutsRequest } from '../../scenario/layouts/presets.ts';
import { DEFAULT_LAYOUTS_REQUEST } from '../../scenario/layouts/presets.ts';
import { LAYOUT_SEEDS } from '../../scenario/layouts/runs.ts';
import { parseMarkup } from '../narration/markup.ts';
import { usePage, usePauseOnMount } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { HeaderBar } from '../widgets/header-bar.tsx';
import { Progress } from '../widgets/progress.tsx';
import { Switch } from '../widgets/switch.tsx';
import { useWindowSize } from '../widgets/use-display-mode.ts';
import { FailureCellButton } from './cell-button.tsx';
import { FailureCellDetail } from './cell-detail.tsx';
import { ColumnHead } from './column-head.tsx';
import { countRuns, useLayoutColumns } from './columns.ts';
import type { LayoutColumn } from './columns.ts';
import { PublishedResultsDialog } from './published-dialog.tsx';
import { BaselineMetrics, HEALTHY_METRIC_ROWS, BaselineSummary, BaselineRowTitle } from './baseline-rows.tsx';
import { comparisonSentence } from './sentence.ts';
import { failurePlaceName, layoutTitle } from './text.ts';
import './layouts.css';
import { customTimersOf } from '../../scenario/layouts/layout.ts';
import { Button } from '../widgets/controls.tsx';

/** The least window width for the full table. A narrower window shows one kind of failure at a time. */
const TABLE_MIN_WIDTH_PX = 900;

/** The props shared by the wide table and the phone's paged list. */
interface View {
  readonly request: LayoutsRequest;
  readonly columns: readonly LayoutColumn[];
  /** The expanded cell, given by the index of its column and the id of its failure; null if none is expanded. */
  readonly opened: { readonly index: number; readonly id: string } | null;
  readonly open: (cell: View['opened']) => void;
}

/** The table's expanded cell, kept outside the component so that it is still expanded when the user returns from watching one of its runs. */
let lastOpened: (NonNullable<View['opened']> & { readonly column: LayoutColumn | undefined }) | null = null;

/** Compares up to four cluster layouts side by side: without failures, and under every failure that each can have. */
export function LayoutsScreen({ request: given }: { request: LayoutsRequest | null }) {
  const page = usePage();
  const request = given ?? DEFAULT_LAYOUTS_REQUEST;
  const [stopped, setStopped] = useState<LayoutsRequest | null>(null);
  const isStopped = stopped === request;
  const columns = useLayoutColumns(request, isStopped);
  const { done, all } = countRuns(columns);
  const [opened, setOpened] = useState(() =>
    columns[lastOpened?.index ?? -1] === lastOpened?.column ? lastOpened : null,
  );
  const open: View['open'] = (cell) => {
    lastOpened = cell && { ...cell, column: columns[cell.index] };
    setOpened(lastOpened);
  };
  useEffect(() => {
    document.querySelector('.layouts-detail')?.scrollIntoView({ block: 'center' });
  }, []);
  const [showsPublished, showPublished] = useState(false);
  const isWide = useWindowSize().w >= TABLE_MIN_WIDTH_PX;
  const words = say.layouts;
  usePauseOnMount();
  const view = { request, columns, opened, open };
  const loadSwitch = (
    <Switch
      label={words.load}
      chosen={request.load}
      onChoose={(load) => page.store.setState({ screen: { kind: 'layouts', request: { ...request, load } } })}
      choices={LAYOUT_WORKLOADS.map((id) => ({ id, words: words.loads[id] }))}
    />
  );
  const copy = (
    <Button look="ink" onClick={() => void page.copyLink({ kind: 'layouts', request })}>
      {say.header.copyLink}
    </Button>
  );
  const failures = columns.reduce(
    (sum, { layout, problem }) => sum + (problem === null ? possibleFailuresOf(layout).length : 0),
    0,
  );
  return (
    <>
      <HeaderBar title={say.header.layouts} hasLink={false} link={copy}>
        {isWide && loadSwitch}
      </HeaderBar>
      <main className="layouts" data-view="layouts" aria-label={say.header.layouts}>
        <p className="layouts-sentence chart-voice" data-caption="" aria-live="polite">
          {parseMarkup(isStopped ? words.stopped(done, all) : comparisonSentence(columns)).map((piece, i) =>
            piece.marked ? <mark key={`${i}/${piece.words}`}>{piece.words}</mark> : piece.words,
          )}
        </p>
        {done < all && (
          <div>
            {isStopped ? (
              <Button onClick={() => setStopped(null)}>{words.resume}</Button>
            ) : (
              <Progress
                done={done}
                total={all}
                label={words.progress(done, all)}
                onCancel={() => setStopped(request)}
              />
            )}
          </div>
        )}
        {isWide ? <Table {...view} /> : <OneAtATime {...view} />}
        <footer>
          {!isWide && loadSwitch}
          <span>{words.key}</span>
          <span>
            {words.modelled(
              failures,
              LAYOUT_SEEDS.length,
              columns.some(({ layout }) => customTimersOf(layout).length > 0),
            )}
            {' · '}
            <button type="button" className="layouts-published" onClick={() => showPublished(true)}>
              {say.published.title}
            </button>
          </span>
          <span>{words.leftOut}</span>
        </footer>
      </main>
      {showsPublished && <PublishedResultsDialog onClose={() => showPublished(false)} />}
    </>
  );
}

function Table(view: View) {
  const { columns, request } = view;
  const [listed, list] = useState<FailureKind | null>(null);
  const words = say.layouts;
  const mapColumns = (draw: (column: LayoutColumn, index: number) => ReactNode) =>
    columns.map((column, index) => (
      <div key={keyOf(column, index)} data-column={index}>
        {draw(column, index)}
      </div>
    ));
  return (
    <div className="layouts-table" style={{ '--columns': columns.length } as CSSProperties}>
      <ul className="self-end pb-2.5 text-ink-2">
        {(['leads', 'follows', 'second'] as const).map((mark) => (
          <li className="flex items-center gap-2" key={mark}>
            <i className="layouts-store" data-mark={mark} /> {words.marks[mark]}
          </li>
        ))}
      </ul>
      {mapColumns((column, index) => (
        <ColumnHead column={column} index={index} request={request} />
      ))}
      {HEALTHY_METRIC_ROWS.map((row) => (
        <Fragment key={row}>
          <BaselineRowTitle row={row} />
          {mapColumns((column) => (
            <BaselineMetrics row={row} column={column} />
          ))}
        </Fragment>
      ))}
      <hr />
      {FAILURE_KINDS.map((kind) => (
        <Fragment key={kind}>
          <h3>
            {kind === 'pd-leader' || kind === 'capture' ? (
              words.rows[kind]
            ) : (
              <button
                type="button"
                aria-expanded={listed === kind}
                onClick={() => list(listed === kind ? null : kind)}
              >
                {words.rows[kind]}
                <small>{listed === kind ? words.close : words.seeAll}</small>
              </button>
            )}
          </h3>
          {mapColumns((_, index) => (
            <Cells {...view} index={index} kind={kind} isListed={listed === kind} />
          ))}
          <OpenCell {...view} kind={kind} />
        </Fragment>
      ))}
    </div>
  );
}

/** The comparison in a narrow window: one page for the metrics without failures and one for each kind of failure, with the layouts stacked. */
function OneAtATime(view: View) {
  const { columns, request, opened } = view;
  const pages = [null, ...FAILURE_KINDS];
  const openedColumn = columns[opened?.index ?? -1];
  const openedFailure =
    openedColumn && possibleFailuresOf(openedColumn.layout).find(({ id }) => id === opened?.id);
  const [position, go] = useState(pages.indexOf(openedFailure?.kind ?? 'city'));
  const kind = pages[position] ?? null;
  const words = say.layouts;
  const turnPage = (step: number) => go((position + step + pages.length) % pages.length);
  return (
    <>
      <nav className="layouts-pager" data-repeats="" aria-label={words.pages}>
        <button type="button" aria-label={words.previous} onClick={() => turnPage(-1)}>
          <ChevronLeft size={18} />
        </button>
        <b aria-live="polite">
          {kind === null ? words.atRest : words.rows[kind]}{' '}
          <small>{words.page(position + 1, pages.length)}</small>
        </b>
        <button type="button" aria-label={words.next} onClick={() => turnPage(1)}>
          <ChevronRight size={18} />
        </button>
      </nav>
      {columns.map((column, index) => {
        const worstFailure =
          kind === null
            ? undefined
            : worstLayoutFailureResult(cellsOfKind(column, kind).flatMap(({ cell }) => cell ?? []));
        return (
          <div key={keyOf(column, index)} className="layouts-card" data-column={index}>
            <ColumnHead
              column={column}
              index={index}
              request={request}
              lost={worstFailure === undefined ? [] : zonesLost(worstFailure.failure)}
            >
              {kind !== null && column.problem === null && <BaselineSummary column={column} />}
            </ColumnHead>
            {kind === null ? (
              HEALTHY_METRIC_ROWS.map((row) => (
                <Fragment key={row}>
                  <BaselineRowTitle row={row} />
                  <BaselineMetrics row={row} column={column} />
                </Fragment>
              ))
            ) : (
              <Cells {...view} index={index} kind={kind} isListed={false} />
            )}
            {kind !== null && opened?.index === index && <OpenCell {...view} kind={kind} />}
          </div>
        );
      })}
    </>
  );
}

const keyOf = ({ layout }: LayoutColumn, index: number): string => `${index} ${layout.id}`;

function cellsOfKind({ layout, known }: LayoutColumn, kind: FailureKind) {
  return possibleFailuresOf(layout).flatMap((failure) =>
    failure.kind === kind ? [{ failure, cell: layoutFailureResultOf(failure, known) }] : [],
  );
}

/** A layout's cell for its worst failure of one kind, shown once all of that kind have run. With `isListed`, a cell for each failure. */
function Cells({
  columns,
  index,
  kind,
  isListed,
  opened,
  open,
}: View & { index: number; kind: FailureKind; isListed: boolean }) {
  const column = columns[index];
  const words = say.layouts;
  if (column?.problem !== null) return null;
  const failureCells = cellsOfKind(column, kind);
  if (failureCells.length === 0) return <p className="layouts-none">{words.lacks(kind)}</p>;
  const finishedCells = failureCells.flatMap(({ cell }) => cell ?? []);
  const button = (cell: LayoutFailureResult) => {
    const { id } = cell.failure;
    const place = failurePlaceName(column.layout, cell.failure);
    const isOpen = opened?.index === index && opened.id === id;
    const name = `${layoutTitle(column)}, ${words.rows[kind]} ${place}`.trim();
    return (
      <FailureCellButton
        key={id}
        cell={cell}
        name={name}
        isOpen={isOpen}
        {...(isListed && { place })}
        onClick={() => open(isOpen ? null : { index, id })}
      />
    );
  };
  const pendingCell = (key: string) => (
    <p key={key} className="layouts-none" data-waiting="">
      {words.notRun}
    </p>
  );
  if (isListed)
    return failureCells.map(({ failure, cell }) => (cell === null ? pendingCell(failure.id) : button(cell)));
  const worst =
    finishedCells.length === failureCells.length ? worstLayoutFailureResult(finishedCells) : undefined;
  return worst === undefined ? pendingCell(kind) : button(worst);
}

function OpenCell({ columns, opened, kind }: View & { kind: FailureKind }) {
  const column = columns[opened?.index ?? -1];
  const cell = column && cellsOfKind(column, kind).find(({ failure }) => failure.id === opened?.id)?.cell;
  return column && cell ? <FailureCellDetail column={column} cell={cell} /> : null;
}
