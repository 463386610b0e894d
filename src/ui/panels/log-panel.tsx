import { useEffect, useRef } from 'react';
import type { LogLine } from '../../model/log.ts';
import type { Names } from '../../model/names.ts';
import { formatTimeToMs } from '../../model/time.ts';
import type { TraceEvent, TraceRecord } from '../../model/trace.ts';
import { userAddedPredicate } from '../../scenario/document/commands.ts';
import { isTestWrite } from '../../scenario/document/test-write.ts';
import { TRACE_KINDS } from '../../scenario/document/trace-kinds.ts';
import { processName, asLine } from '../base/server-name.ts';
import type { UiState } from '../state/store.ts';
import { useNames } from '../state/use-names.ts';
import { formatCount } from '../strings/format.ts';
import { refTo, existsInFrame } from '../base/refs.ts';
import { usePage, useUi } from '../state/context.ts';
import { say, tell, eventLogText } from '../strings/index.ts';
import { Select } from '../widgets/controls.tsx';
import { SelectionFilterChips } from '../widgets/selection-filter-chips.tsx';
import { TimeRangeFilterChip } from '../widgets/range-chip.tsx';
import { Switch } from '../widgets/switch.tsx';

const EVENT_FAMILIES: readonly string[] = [
  ...new Set(TRACE_KINDS.map((kind) => kind.slice(0, kind.indexOf('.')))),
];
/** The log of events up to the playhead, in plain language. A click on a line seeks to its time and selects its entity. */
export function LogPanel() {
  const { log, at } = useUi((state) => ({ log: state.log, at: Math.round(state.shownAt) }));
  const scroller = useRef<HTMLDivElement>(null);
  const lines = log?.lines ?? [];
  const lastN = lines.at(-1)?.record.n ?? -1;
  const commandN = lines.findLast(({ record }) => record.event.kind === 'command.applied')?.record.n;
  const firstN = lines[0]?.record.n;
  const startsAt = useUi(({ logFilter, playing, range }) => {
    if (range !== null) return firstN;
    return logFilter.showsAll || playing ? undefined : commandN;
  });
  // Scroll the log only when its last line or its start line changes, so that a user who has scrolled back is not disturbed. While the run
  // is paused, the log of important events starts at the newest command. A selected time range starts at its first line.
  useEffect(() => {
    const first = scroller.current?.querySelector<HTMLElement>(`[data-line="${startsAt}"]`);
    if (lastN >= 0) scroller.current?.scrollTo({ top: first?.offsetTop ?? scroller.current.scrollHeight });
  }, [lastN, startsAt]);

  return (
    <div className="flex h-full min-h-0 flex-col" data-view="log">
      <Filters />
      <div
        ref={scroller}
        className="relative min-h-0 flex-1 overflow-y-auto"
        role="log"
        aria-label={say.dock.tools.log}
        aria-live="off"
      >
        {log?.isPartial === true && <p className="px-[14px] py-1 text-2xs text-ink-3">{say.log.dropped}</p>}
        {log !== null && lines.length === 0 && <p className="tool-empty chart-voice">{say.log.none}</p>}
        {lines.map((line) => (
          <LogRow key={line.record.n} {...line} isNow={line.record.at === at} />
        ))}
      </div>
    </div>
  );
}

function LogRow({ record, count: times, others, txnNames, isNow }: LogLine & { isNow: boolean }) {
  const { controller, store } = usePage();
  const line = lineOfRecord(record, store.getState(), withTxnNames(useNames(), record.event, txnNames));
  const goToEvent = () => {
    controller.pauseAt(record.at);
    const ref = refOfEvent(record.event);
    const { frame } = store.getState();
    if (ref !== null && frame !== null && existsInFrame(ref, frame)) controller.select(ref);
  };
  return (
    <button
      type="button"
      data-line={record.n}
      title={processName(record.by)}
      onClick={goToEvent}
      className={`flex min-h-[24px] w-full items-baseline gap-3 border-t border-hairline px-[14px] py-[3px] text-left text-xs -outline-offset-2 hover:bg-shade ${isNow ? 'bg-shade' : ''}`}
    >
      <span className="num shrink-0 text-2xs text-ink-3">{formatTimeToMs(record.at)}</span>
      <span className={`min-w-0 flex-1 break-words ${toneOf(record.event)}`}>
        {asLine(line)}
        {others !== undefined && say.log.others['request' in record.event ? 'requests' : 'senders'](others)}
      </span>
      {times > 1 && (
        <span
          className="num shrink-0 rounded-full bg-shade px-[7px] text-2xs text-ink-2"
          title={say.log.times(formatCount(times))}
        >
          ×{formatCount(times)}
        </span>
      )}
    </button>
  );
}

/** Formats a log line. A command's line also says whether the script or the user gave the command, which only the page knows. */
function lineOfRecord({ at, event }: TraceRecord, { commands, original }: UiState, names: Names): string {
  if (event.kind !== 'command.applied' && event.kind !== 'command.refused') return eventLogText(event, names);
  const addedCommands = commands
    .filter((command) => command.at === at && command.do === event.action)
    .filter(userAddedPredicate(original));
  const authorLabelKey = addedCommands.every((command) => isTestWrite(command, commands))
    ? 'byTest'
    : 'byYou';
  if (event.action === 'continueRun') return eventLogText(event, names);
  return say.log[addedCommands.length === 0 ? 'byScript' : authorLabelKey](
    event.kind === 'command.applied'
      ? tell(event.says, names)
      : say.timeline.refused(tell(event.reason, names)),
  );
}

/** Returns names that write a transaction's name, if it has one, in place of its start ts in a deadlock's line. */
function withTxnNames(names: Names, event: TraceEvent, txnNames: LogLine['txnNames'] = []): Names {
  if (event.kind !== 'txn.deadlock') return names;
  return {
    ...names,
    ts(ts) {
      const name = txnNames[event.cycle.indexOf(ts)] ?? null;
      return name === null ? names.ts(ts) : `“${name}”`;
    },
  };
}

function Filters() {
  const { controller } = usePage();
  const { matched, filter, range } = useUi((state) => ({
    matched: state.log?.matched ?? 0,
    filter: state.logFilter,
    range: state.range,
  }));
  const words = say.log;
  return (
    <div className="tool-head">
      <Switch
        className="chips"
        label={say.dock.tools.log}
        chosen={filter.showsAll ? 'all' : 'matters'}
        onChoose={(id) => controller.setLogFilter({ showsAll: id === 'all' })}
        choices={[
          { id: 'matters', words: words.matters },
          { id: 'all', words: words.every(formatCount(matched)) },
        ]}
      />
      <SelectionFilterChips all={words.wholeCluster} />
      {range !== null && <TimeRangeFilterChip range={range} />}
      <Select
        aria-label={words.families}
        value={filter.family}
        options={['', ...EVENT_FAMILIES]}
        labelOf={(family) => family || words.anyKind}
        onChange={(family) => controller.setLogFilter({ family })}
        className="field ml-auto w-[92px] px-1"
      />
      <input
        type="search"
        aria-label={words.filter}
        placeholder={words.filter}
        value={filter.text}
        onChange={(event) => controller.setLogFilter({ text: event.target.value })}
        className="field w-[104px] max-w-[220px] flex-1 placeholder:text-ink-3"
      />
    </div>
  );
}

function toneOf(event: TraceEvent): string {
  switch (event.kind) {
    case 'check.violated':
      return 'font-semibold text-bad';
    case 'process.crashed':
    case 'command.refused':
    case 'fault.began':
    case 'net.connection-lost':
      return 'text-warn';
    case 'command.applied':
      return 'font-semibold text-accent';
    case 'raft.role-changed':
      return 'font-medium text-ink';
    default:
      return 'text-ink-2';
  }
}

/** Returns a reference to the entity that an event concerns, so that a log line can select it; null if there is none. */
function refOfEvent(event: TraceEvent): string | null {
  if ('region' in event && event.region !== 0) return refTo.region(event.region);
  if ('store' in event) return refTo.store(event.store);
  if ('process' in event) return refTo.process(event.process);
  if ('changefeed' in event) return refTo.changefeed(event.changefeed);
  return null;
}
