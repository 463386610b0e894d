import { ChevronDown } from 'lucide-react';
import type { CSSProperties } from 'react';
import type { ReadRow } from '../../model/read-rows.ts';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { refTo } from '../base/refs.ts';
import { labelFont, textWidth } from '../base/text-width.ts';
import { rectStyle, StageButton } from '../stage/stage-button.tsx';
import type { StageRowProps } from '../stage/stage-button.tsx';
import { usePage } from '../state/context.ts';
import { briefDuration, bytesPerS, usd } from '../strings/format.ts';
import { say, namesOf } from '../strings/index.ts';
import { layoutReadClients } from './layout-readers.ts';
import type { PlacedReadClient } from './layout-readers.ts';
import { isReadClientUnanswered, readPolicyName, readClientsAt, readLatencyUs } from './readers.ts';
import type { ShownReadClient } from './readers.ts';
import './reads.css';
import { min } from 'd3-array';

/** Shows the read clients as pills in their zones, and below the zones each client's latency and monthly cost. */
export function ReadClientRows(props: StageRowProps) {
  const { layout, frame, state } = props;
  const { header, readCosts } = layout;
  const placedReaders = layoutReadClients(readClientsAt(frame, state.journal, frame.at), props);
  const lanes = new Map(placedReaders.map(({ reader, pill }) => [reader.az, { ...pill, x: 0, w: header.x }]));
  return (
    <>
      {[...lanes].map(([zone, box]) => (
        <div key={zone} className="stage-label" style={rectStyle(box)}>
          <b>{say.reads.readers}</b>
        </div>
      ))}
      {placedReaders.map((each) => (
        <Pill key={each.reader.id} {...props} {...each} />
      ))}
      {readCosts !== null && <Costs placed={placedReaders} box={readCosts} unit={layout.unit} />}
    </>
  );
}

function tint({ colour }: ShownReadClient): CSSProperties {
  return { '--reader': `var(--${colour.replace(/\d/, '-$&')})` } as CSSProperties;
}

function stateWords({ state, startsAt, history }: ShownReadClient): string {
  const words = say.reads.state;
  if (state === 'down' || state === 'paused') return say.story.stage.health[state];
  if (state === 'early') return words.starts(startsAt ?? 0);
  if (state !== 'answered') return words[state];
  const perS = history?.rates?.answeredPerS ?? 0;
  return perS > 0 ? words.perSecond(perS) : '';
}

function Pill({ reader, pill, frame, layout, lit }: StageRowProps & PlacedReadClient) {
  const { store } = usePage();
  const ref = refTo.process(reader.process);
  const [name, state] = [readPolicyName(reader, false), stateWords(reader)];
  // Subtract the widths of the pill's padding, dot, chevron and gaps, as set in `reads.css`.
  const textRoomPx = pill.w - 16 - 50 * layout.unit;
  const widthOf = (words: string) => textWidth(words, labelFont(14, layout.unit, 600));
  // The state text has a minimum width, so that the name does not change whenever the number does.
  const stateW = Math.max(widthOf('00.0 ms'), widthOf(state));
  const shownName = readPolicyName(reader, textRoomPx < widthOf(name) + stateW);
  const remainingPx = textRoomPx - widthOf(shownName);
  return (
    <StageButton
      target={ref}
      name={say.reads.spoken(reader.id, namesOf(frame).bareZone(reader.az), name, state)}
      description={reader.process}
      className="stage-reader"
      state={reader.state}
      isLit={lit.has(ref)}
      box={pill}
      opensAtOnce
      onChoose={() => store.setState({ reader: reader.id, stageView: 'own' })}
    >
      <span className="flex h-full items-center" style={tint(reader)}>
        <b className="truncate mr-auto font-semibold">{shownName}</b>
        {remainingPx >= stateW && (
          <small title={reader.state === 'answered' ? say.range.lastSeconds(2) : undefined}>{state}</small>
        )}
        {remainingPx > 0 && <ChevronDown size={13} aria-hidden="true" />}
      </span>
    </StageButton>
  );
}

function Costs({ placed, box, unit }: { placed: readonly PlacedReadClient[]; box: Rect; unit: number }) {
  const words = say.reads.costs;
  const timeLabelBox = rect(0, box.y + 0.1 * box.h, box.x, 0.48 * box.h);
  const costLabelBox = rect(0, box.y + 0.62 * box.h, box.x, 0.38 * box.h);
  // A read client that gets no more answers still sets the scale, or else the fastest read would fill the whole width.
  const typicalLatencyUs = ({ typical, ended }: ShownReadClient) =>
    typical === null ? (min(ended, readLatencyUs) ?? 0) : readLatencyUs(typical);
  const slowestUs = Math.max(1, ...placed.map(({ reader }) => typicalLatencyUs(reader)));
  return (
    <>
      <div className="stage-label reads-label" style={rectStyle(timeLabelBox)}>
        <b>{words.time}</b>
        <small>{words.timeMeans}</small>
      </div>
      <div className="stage-label" style={rectStyle(costLabelBox)}>
        <b>{words.bill}</b>
      </div>
      {placed.flatMap(({ reader, slot, pill }) => {
        const horizontalExtent = { x: pill.x, w: slot.x + slot.w - pill.x };
        return [
          <div
            key={`time ${reader.id}`}
            className="reads-time"
            style={{ ...rectStyle({ ...timeLabelBox, ...horizontalExtent }), ...tint(reader) }}
          >
            {reader.typical === null ? (
              <small data-bad={isReadClientUnanswered(reader) || undefined}>{stateWords(reader)}</small>
            ) : (
              <Steps read={reader.typical} pxPerUs={pill.w / slowestUs} unit={unit} />
            )}
          </div>,
          <div
            key={`bill ${reader.id}`}
            className="reads-bill"
            style={rectStyle({ ...costLabelBox, ...horizontalExtent })}
          >
            <Bill reader={reader} isRoomy={horizontalExtent.w > Math.max(180, 200 * unit)} />
          </div>,
        ];
      })}
    </>
  );
}

/** Two bars for a read's latency, the wait for a timestamp and the rest, on the scale of the slowest read client. */
function Steps({ read, pxPerUs, unit }: { read: ReadRow; pxPerUs: number; unit: number }) {
  const { costs, way } = say.reads;
  const timestampWaitUs = (read.stampedAt ?? read.at) - read.at;
  const steps = [
    { is: 'stamp', name: costs.timestamp, us: timestampWaitUs },
    {
      is: 'get',
      name: read.way === 'follower' ? way.readIndex : way.get,
      us: readLatencyUs(read) - timestampWaitUs,
    },
  ].filter(({ us }) => us > 0);
  const stepLabelOf = ({ name, us }: (typeof steps)[number]) =>
    [`${name}, ${briefDuration(us)}`, briefDuration(us)].find(
      (each) => textWidth(each, labelFont(12.5, unit)) + 8 < us * pxPerUs,
    );
  return (
    <>
      {steps.map((step) => (
        <span key={step.is} data-step={step.is} style={{ width: Math.max(4, step.us * pxPerUs - 2) }}>
          {stepLabelOf(step)}
        </span>
      ))}
      {steps.every((step) => stepLabelOf(step) === undefined) && (
        <small>{briefDuration(readLatencyUs(read))}</small>
      )}
    </>
  );
}

/** Shows a read client's monthly cost. A client without answers shows none, since it would look like the cheapest. */
function Bill({ reader: { typical, history }, isRoomy }: { reader: ShownReadClient; isRoomy: boolean }) {
  const rates = history?.rates ?? null;
  if (typical === null || rates === null) return <small>–</small>;
  return (
    <>
      <b>${usd(rates.usdPerMonth)}</b>
      <span>{say.reads.costs.month}</span>
      {isRoomy && <small title={say.range.lastSeconds(2)}>· {bytesPerS(rates.crossAzBytesPerS)}</small>}
    </>
  );
}
