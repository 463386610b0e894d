import { haveSameRoot, type Cause } from '../../model/cause.ts';
import { decodeRawKey, describeBoundary, encodeRawKey } from '../../model/key.ts';
import { TS_ZERO, formatShortTs } from '../../model/ts.ts';
import { fitTextToWidth, labelFont, textWidth } from '../base/text-width.ts';
import { CLIENT_REF } from '../narration/client-verb.ts';
import { refTo, regionOfRef } from '../base/refs.ts';
import { clamp, rect } from '../base/geometry.ts';
import { regionsFrozenByMerge, regionsById, upstreamRegions } from '../base/lookup.ts';
import { waitingWritesIn } from '../base/waiting.ts';
import { zoneName } from '../base/zone-name.ts';
import { LabelPlacer, slideInto } from '../base/place-labels.ts';
import type { KeyAxisColumn } from './key-axis.ts';
import { clockSwitchBox, pdMemberBoxes } from './layout.ts';
import type { StageLayout } from './layout.ts';
import { LoadControl, loadControlBox } from './load-control.tsx';
import { xOfWrite } from './render-state.ts';
import { isCourseLessonOpen, lessonIfOpen } from '../state/lesson.ts';
import { say } from '../strings/index.ts';
import { rectStyle, StageButton } from './stage-button.tsx';
import type { StageRowProps } from './stage-button.tsx';
import { cellExtentOf } from './key-axis.ts';
import { usePage } from '../state/context.ts';
import { shortKey } from '../base/short-text.ts';

/** With more Regions than this, their headers are only numbers, so their row needs the label "Regions". */
const NAMED_REGIONS_MAX = 7;

/** PD's members, the client with its writes, and the names of the Regions. */
export function StageHeaderRows(props: StageRowProps) {
  const { header } = props.layout;
  return (
    <>
      {!props.hidden.has('cluster') && <AboveZones {...props} />}
      {!props.hidden.has('cluster') && (
        <div className="stage-label" style={rectStyle({ ...header, x: 0, w: header.x })}>
          <AxisName {...props} />
        </div>
      )}
      {!props.hidden.has('regions') &&
        headsOf(props).map((head) => <Head key={head.region.id} {...props} head={head} />)}
    </>
  );
}

function AboveZones(props: StageRowProps) {
  const { layout, frame } = props;
  const { client, isCompact, unit } = layout;
  const zone = frame.azs.find(({ id }) => id === frame.processes.find(({ kind }) => kind === 'client')?.az);
  const words = say.story.stage;
  const zoneText = zone && words.inZone(zoneName(zone));
  // A lesson shows only what it teaches, so it has the load's control only once the load has changed.
  const hasControl = lessonIfOpen(props.state) === null || frame.load.times !== 1;
  const w = hasControl ? loadControlBox(layout, frame.load).x : client.x - 4;
  const neededW =
    18 * unit +
    textWidth(words.client, labelFont(15, unit, 600, 12)) +
    textWidth(zoneText ?? '', labelFont(13.5, unit));

  return (
    <>
      <StageButton
        target={CLIENT_REF}
        name={words.client}
        description={zoneText}
        className="stage-label stage-client"
        hasActions
        box={{ ...client, x: 0, w }}
      >
        <b>{words.client}</b>
        {!isCompact && neededW <= w && <small>{zoneText}</small>}
      </StageButton>
      {hasControl && <LoadControl layout={layout} load={frame.load} />}
      {layout.txnStrip === null && (props.txns?.drawn.length ?? 0) === 0 && <Pills {...props} />}
      <PdRow {...props} />
    </>
  );
}

/** The label of the key axis; or, once a Region is selected, the button that opens and closes that Region's log. */
function AxisName({ layout, frame, axis, state }: StageRowProps) {
  const pinnedLog = frame.regions.some(({ id }) => id === state.pinnedLog) ? state.pinnedLog : null;
  const { store } = usePage();
  const words = say.story.stage;
  const region = pinnedLog ?? regionOfRef(state.selection);
  const column = axis.columnOf(region ?? 0);
  if (pinnedLog !== null || (column !== undefined && column.cellW === undefined))
    return (
      <button
        type="button"
        className="stage-log-button"
        onClick={() => store.setState({ pinnedLog: pinnedLog === null ? region : null })}
      >
        {pinnedLog === null ? say.causes.log.open : say.causes.log.close}
      </button>
    );
  const hasSwitch = state.embed === null && !isCourseLessonOpen(state) && clockSwitchBox(layout) !== null;
  const count = upstreamRegions(frame.regions).length;
  if (layout.isCompact) return <b>{words.regions}</b>;
  // The switch between the clocks' designs takes most of this label's row.
  if (hasSwitch)
    return count > NAMED_REGIONS_MAX ? <b>{words.regions}</b> : <small>{say.story.clocks.label}</small>;
  return <small className="truncate">{words.keys(count)}</small>;
}

/** Returns the headers of the Regions that have their own column. If their numbers would overlap, only the most important are shown. */
function headsOf({ layout, frame, axis, chosen, lit, narrative, isMarked, state }: StageRowProps) {
  const typedSplitKeys = state.commands.flatMap((command) =>
    command.do === 'splitRegion' ? (command.key ?? []) : [],
  );
  const typedKeyOf = (column: KeyAxisColumn | undefined) =>
    typedSplitKeys.find((key) => encodeRawKey(key) === column?.startKey);
  const columnHeaders = axis.columns.flatMap((column, index) => {
    const region = regionsById(frame.regions).get(column.regions[0] ?? 0);
    if (column.isBin || region === undefined) return [];
    const { id } = region;
    const isNew = isMarked && narrative.highlights.cut?.region === region.id;
    const isHighlighted = lit.has(refTo.region(region.id)) || isNew;
    const isChosen = region.id === chosen?.id;
    const w = textWidth(String(id), labelFont(15, layout.unit, 600, 12)) + 3;
    const isRegular = column.w >= w && (axis.columns.length <= 16 || index % 5 === 0 || region.leader === 0);
    const rank = [isHighlighted, isChosen, isRegular].indexOf(true);
    const [typedKey, nextKey] = [column, axis.columns[index + 1]].map(typedKeyOf);
    // The Region's number is centred between its two boundary keys, so reserve the width of the longer key on both sides.
    const keysW = Math.max(...[typedKey, nextKey].map((key) => textWidth(key ?? '', keyFont(layout.unit))));
    const x = column.x + column.w / 2;
    const range = say.story.stage.range(region.startWords, region.endWords);
    const withRangeW =
      textWidth(`Region ${id} `, labelFont(15, layout.unit, 600, 12)) +
      textWidth(range, labelFont(12, layout.unit));
    const hasRange = !isNew && withRangeW + keysW + 4 <= cellExtentOf(column).w;
    return {
      range: hasRange ? range : null,
      column,
      index,
      region,
      id,
      isNew,
      isNamed: isHighlighted,
      isChosen,
      rank,
      x,
      w,
      typedKey,
      keysW,
    };
  });
  const placer = new LabelPlacer();
  const shifts = new Map<number, number>();
  for (const { id, x, w, isNamed } of columnHeaders
    .filter(({ rank }) => rank >= 0)
    .sort((a, b) => a.rank - b.rank)) {
    // If the headline names a Region, that Region's number moves by up to half its width rather than be left out.
    const boxesOf = () =>
      (isNamed ? [0, 1, -1, 2, -2] : [0]).map((by) => rect(x - w / 2 + (by * w) / 4, 0, w, 1));
    const box = placer.place({ texts: [`${id}`], boxesOf, bounds: rect(x - w, 0, 2 * w, 1) })?.box;
    if (box !== undefined) shifts.set(id, Math.round(box.x + w / 2 - x));
  }
  return columnHeaders.map((head, i) => ({
    ...head,
    shift: shifts.get(head.id) ?? null,
    isStartKeyInRange: head.range !== null || (columnHeaders[i - 1]?.range ?? null) !== null,
  }));
}

type RegionHead = ReturnType<typeof headsOf>[number];

function keyFont(unit: number) {
  return { ...labelFont(13.5, unit), mono: true };
}

function Head({ head, layout, axis, previewed, txns, hidden }: StageRowProps & { head: RegionHead }) {
  const { column, index, region, id, isChosen, shift } = head;
  const { header, unit } = layout;
  const ref = refTo.region(region.id);
  const words = say.story.stage;
  const label = () => {
    if (head.range !== null)
      return (
        <span>
          {`Region ${id} `}
          <small>{head.range}</small>
        </span>
      );
    if (head.isNew && column.w - head.keysW > 3.2 * head.w) return words.newRegion(region.id);
    if (cellExtentOf(column).w - head.keysW > Math.max(65, 83 * unit) + head.w) return `Region ${id}`;
    return shift === 0 ? id : shift !== null && <span style={{ translate: shift }}>{id}</span>;
  };
  return (
    <>
      <StageButton
        target={ref}
        name={words.regionName(
          id,
          describeBoundary(region.startKey, 'start'),
          describeBoundary(region.endKey, 'end'),
        )}
        className="stage-head"
        hasActions
        box={{ ...header, ...cellExtentOf(column) }}
        state={isChosen ? 'chosen' : undefined}
        isLit={head.isNamed || region.leader === 0}
        isPreviewed={previewed?.about.includes(ref) === true}
        isTabStop={isChosen}
      >
        {txns === undefined || txns.drawn.length === 0 ? (
          label()
        ) : (
          <span className="stage-over-threads">{label()}</span>
        )}
      </StageButton>
      {!hidden.has('cluster') && (
        <Boundary before={axis.columns[index - 1]} head={head} layout={layout} hasTxns={txns !== undefined} />
      )}
    </>
  );
}

/**
 * The label of the boundary key between two columns. A key that a command named is shortened to fit; any other is shown only if it is short
 * and has room, and no Region's range shows it already.
 */
function Boundary({
  before,
  head,
  layout,
  hasTxns,
}: {
  hasTxns: boolean;
  before: KeyAxisColumn | undefined;
  head: RegionHead;
  layout: StageLayout;
}) {
  if (before === undefined) return null;
  const { column: after, typedKey } = head;
  const { header, unit, isCompact } = layout;
  const columnW = Math.min(before.w, after.w);
  const start = decodeRawKey(after.startKey);
  if (typedKey === undefined && (head.isStartKeyInRange || isCompact || columnW <= 48 || start.length > 2))
    return null;
  const key = typedKey === undefined ? start : fitTextToWidth(typedKey, keyFont(unit), columnW - head.w);
  // Hide a truncated boundary key while transactions are drawn: it fills the space between two Region numbers, so its background would
  // hide their lines.
  if (key === '' || (hasTxns && key !== (typedKey ?? start))) return null;
  const w = Math.max(20, textWidth(key, keyFont(unit)));
  return (
    <span
      aria-hidden="true"
      className="stage-boundary num"
      style={rectStyle(rect(after.x - w / 2, header.y, w, header.h))}
    >
      {hasTxns ? <span className="stage-over-threads">{key}</span> : key}
    </span>
  );
}

/** Waiting writes that one pill counts. It reaches from the column at `from` to that at `to`. */
interface WaitingGroup {
  readonly from: number;
  readonly to: number;
  readonly count: number;
  readonly cause: Cause | undefined;
}

/**
 * The pills above the Regions, which count the waiting writes. If there is room, a pill also shows the followed write with its timestamp,
 * or that a Region is frozen.
 */
function Pills({ state, frame, layout, axis, narrative }: StageRowProps) {
  const { journal, cursor } = state;
  const { client, isCompact, unit } = layout;
  const widthOf = (label: string) => textWidth(label, labelFont(13, unit, 600)) + 24;
  const placer = new LabelPlacer();
  const pillAt = (label: string, x: number, w: number, kind: 'wait' | 'wide' | 'write' = 'wait') => {
    const boxesOf = () => [slideInto(rect(x - w / 2, client.y + 1, w, client.h - 5), client)];
    const box = placer.place({ texts: [label], boxesOf, bounds: client })?.box;
    return (
      box && (
        <span
          key={kind === 'write' ? kind : x}
          className="stage-pill"
          data-lit=""
          data-write={kind === 'write' ? '' : undefined}
          data-wide={kind === 'wide' || undefined}
          style={rectStyle(box)}
        >
          {label}
        </span>
      )
    );
  };
  const words = say.story.stage;
  const waitWords = (count: number) => words.wait(count, isCompact, journal?.isSample ?? false);
  const waitingW = widthOf(waitWords(10));
  const groups: WaitingGroup[] = [];
  const waitingWrites = waitingWritesIn(journal).map((write) => {
    const x = xOfWrite(write, axis);
    const column = axis.columns.findLast((each) => each.x <= x);
    const wait = frame.outcome.service.waits.find(
      ({ regions }) => regions.length === 0 || column?.regions.some((id) => regions.includes(id)),
    );
    const centre = column === undefined ? x : column.x + column.w / 2;
    return {
      x: clamp(centre, client.x + waitingW / 2, client.x + client.w - waitingW / 2),
      cause: wait?.cause,
    };
  });
  // Writes share a pill if they are close together, or if they are neighbors that wait for the same cause.
  for (const { x, cause } of waitingWrites.sort((a, b) => a.x - b.x)) {
    const last = groups.at(-1);
    const hasSameCause = last?.cause !== undefined && cause !== undefined && haveSameRoot(last.cause, cause);
    if (last === undefined || (x - last.to >= waitingW && !hasSameCause))
      groups.push({ from: x, to: x, count: 1, cause });
    else Object.assign(last, { count: last.count + 1, to: hasSameCause ? x : last.to });
  }
  const { followed } = narrative;
  const waits = groups.map(({ from, to, count }) =>
    pillAt(waitWords(count), (from + to) / 2, to - from + waitingW, to > from ? 'wide' : 'wait'),
  );
  if (followed !== null && followed.write.at <= cursor) {
    const { write, stampedAt, ts } = followed;
    const stamp = stampedAt <= cursor && ts !== TS_ZERO ? formatShortTs(ts) : '';
    const text = words.write(write.op, isCompact ? '' : shortKey(write.key), stamp);
    return [...waits, pillAt(text, xOfWrite(write, axis), widthOf(text), 'write')];
  }
  if (waits.length > 0) return waits;
  return regionsFrozenByMerge(frame)
    .flatMap((region) => axis.columnOf(region) ?? [])
    .filter(({ w }) => w >= widthOf(words.takesNoWrites))
    .map(({ x, w }) => pillAt(words.takesNoWrites, x + w / 2, w - 6));
}

function PdRow({ layout, frame, lit }: StageRowProps) {
  const { pd, isCompact } = layout;
  if (pd === null) return null;
  const words = say.story.stage;
  return (
    <>
      <div className="stage-label" style={rectStyle({ ...pd, x: 0, w: pd.x })}>
        <b>PD</b>
        {!isCompact && <small className="truncate">{words.pdDoes}</small>}
      </div>
      {pdMemberBoxes(layout, frame).map(({ id, health, box }) => {
        const leads = frame.pd.some(({ process, leader }) => process === id && leader);
        const statusIfUp = leads ? { state: 'leads', role: words.leader } : { state: 'follows', role: '' };
        const { state, role } = health === 'up' ? statusIfUp : { state: 'down', role: words.health[health] };
        return (
          <StageButton
            key={id}
            target={refTo.process(id)}
            name={role === '' ? id : `${id}, ${role}`}
            className="stage-cell stage-pd"
            hasActions
            state={state}
            isLit={lit.has(refTo.process(id))}
            box={rect(box.x + 2, box.y + 2, box.w - 6, box.h - 4)}
          >
            {id} {role}
          </StageButton>
        );
      })}
    </>
  );
}
