import type { SimTime } from '../../model/time.ts';
import { short } from '../base/short.ts';
import { Arrow, Box, Drawing, nameOf, Text, widthOf } from '../pictures/drawing.tsx';
import type { Sheet } from '../base/sheet.ts';
import type { Tone } from '../pictures/drawing.tsx';
import { say } from '../strings/index.ts';
import { overlapOf } from './timeline.ts';
import type { Lane, Request, Timeline } from './timeline.ts';

const TONES: Readonly<Record<Lane['states'][number]['is'], Tone>> = {
  leads: 'ink',
  asks: 'hollow',
  follows: 'plain',
  down: 'dead',
};
const STEPS_US = [50_000, 100_000, 200_000, 500_000, 1_000_000, 2_000_000, 5_000_000];

function requestWords({ op, value, isAnswered }: Request): string {
  const text = value === null ? say.breaking.nothing : short(value);
  return op === 'put' ? say.breaking.put(text, isAnswered) : `get: ${isAnswered ? text : '…'}`;
}

/** From the longest to the shortest. */
function stateWords({ is, term }: Lane['states'][number]): readonly string[] {
  if (is === 'follows') return [];
  return is === 'down'
    ? [say.breaking.isDown]
    : [say.breaking[is](term), say.breaking.ofTerm(term), `t${term}`];
}

/** Who leads, whose lease runs and who votes, along time up to `now`. */
export function TimelinePicture(props: {
  timeline: Timeline;
  now: SimTime;
  isBroken: boolean;
  sheet: Sheet;
}) {
  const { timeline, now, isBroken } = props;
  const { from, to, lanes, requests } = timeline;
  const em = Math.min(props.sheet.em, Math.max(11, props.sheet.w / 46));
  const sheet = { ...props.sheet, em };
  const [left, right, top, bottom] = [
    4.8 * em,
    sheet.w - 0.6 * em,
    (requests.length > 0 ? 3.4 : 0.3) * em,
    sheet.h - 1.8 * em,
  ];
  const x = (at: SimTime) => left + ((Math.min(at, to) - from) / (to - from)) * (right - left);
  const pitch = Math.min(9 * em, (bottom - top) / Math.max(1, lanes.length));
  const bar = Math.min(2.4 * em, pitch * 0.34);
  const middle = (lane: number) => top + (lane + 0.48) * pitch;
  const laneOf = (store: number) => lanes.findIndex((each) => each.store === store);
  const step = STEPS_US.find((us) => ((right - left) * us) / (to - from) > 4.5 * em) ?? to - from;
  const ticks = Array.from(
    { length: Math.floor(to / step) - Math.ceil(from / step) + 1 },
    (_, i) => (Math.ceil(from / step) + i) * step,
  );
  const overlap = isBroken ? overlapOf(timeline) : null;
  const scale = { em, width: sheet.w, right, top, pitch, bar, x, middle, laneOf };
  const name = lanes
    .map(({ store, states, timers }) =>
      [
        nameOf(`store-${store}`),
        ...states.map(stateWords),
        ...timers.map(({ is }) => say.breaking.timers[is]),
      ]
        .filter(Boolean)
        .join(', '),
    )
    .join('; ');
  return (
    <Drawing sheet={sheet} name={name}>
      {lanes.map(({ store }, lane) => (
        <g key={store}>
          <Box x={0} y={top + lane * pitch} w={sheet.w} h={pitch - 4} tone="band" round={8} />
          <Text x={0.5 * em} y={middle(lane)} tone="ink" isBold>
            {nameOf(`store-${store}`)}
          </Text>
        </g>
      ))}
      {overlap !== null && overlap.from < now && (
        <Box
          x={x(overlap.from)}
          y={middle(overlap.lanes[0]) - bar / 2 - 3}
          w={x(Math.min(now, overlap.to)) - x(overlap.from)}
          h={(overlap.lanes[1] - overlap.lanes[0]) * pitch + bar + 6}
          tone="pale"
        />
      )}
      {requests.map(
        ({ op, at, store }) =>
          at <= now &&
          store !== null &&
          laneOf(store) >= 0 && (
            <Arrow
              key={op}
              from={[x(at), top - em]}
              to={[x(at), middle(laneOf(store)) - bar / 2 - 2]}
              tone={isBroken && op === 'get' ? 'accent' : 'water'}
            />
          ),
      )}
      {lanes.map((each, lane) => (
        <LaneMarks key={each.store} {...{ each, lane, now, scale }} />
      ))}
      <RequestMarks {...{ requests, now, isBroken, scale }} />
      {ticks.map(
        (at) =>
          x(at) < sheet.w - 1.8 * em && (
            <Text key={at} x={x(at)} y={top + lanes.length * pitch + 0.8 * em} align="middle">
              {`${(at / 1e6).toFixed(step < 100_000 ? 2 : 1)} s`}
            </Text>
          ),
      )}
    </Drawing>
  );
}

interface Scale extends Readonly<Record<'em' | 'width' | 'right' | 'top' | 'pitch' | 'bar', number>> {
  readonly x: (at: SimTime) => number;
  readonly middle: (lane: number) => number;
  readonly laneOf: (store: number) => number;
}

function LaneMarks({ each, lane, now, scale }: { each: Lane; lane: number; now: SimTime; scale: Scale }) {
  const { states, timers, votes, cutFrom } = each;
  const { em, right, pitch, bar, x, middle, laneOf } = scale;
  const hasRoom = pitch > 4 * em;
  /** A label that does not fit is left out. */
  const fits = (words: string, width: number) => widthOf(words, em) + em < width;
  const y = middle(lane);
  return (
    <g>
      {states.map((state) => {
        const w = Math.max(4, x(Math.min(now, state.to)) - x(state.from));
        const h = state.is === 'follows' ? 3 : bar;
        const words = stateWords(state).find((text) => fits(text, w));
        return (
          state.from < now && (
            <g key={state.from}>
              <Box x={x(state.from)} y={y - h / 2} w={w} h={h} tone={TONES[state.is]} />
              {words !== undefined && (
                <Text
                  x={x(state.from) + 0.6 * em}
                  y={y}
                  tone={state.is === 'leads' ? 'on' : 'quiet'}
                  isBold={state.is === 'leads'}
                >
                  {words}
                </Text>
              )}
            </g>
          )
        );
      })}
      {timers.map((timer) => {
        const w = x(Math.min(now, timer.to)) - x(timer.from);
        const h = Math.min(1.4 * em, pitch * 0.25);
        return (
          timer.from < now && (
            <g key={`${timer.is} ${timer.from}`}>
              <Box x={x(timer.from)} y={y + bar / 2 + 2} w={w} h={h} tone="shallow" />
              {hasRoom && fits(say.breaking.timers[timer.is], w) && (
                <Text x={x(timer.from) + 0.6 * em} y={y + bar / 2 + 2 + h / 2} tone="ink">
                  {say.breaking.timers[timer.is]}
                </Text>
              )}
            </g>
          )
        );
      })}
      {votes.map(({ at, to: elected }) => {
        const end = middle(laneOf(elected));
        return (
          at <= now && (
            <g key={at} data-tone="ink">
              <Arrow from={[x(at), y]} to={[x(at), end + (Math.sign(y - end) * bar) / 2]} tone="quiet" />
              <circle cx={x(at)} cy={y} r={0.35 * em} />
              {hasRoom && cutFrom.length === 0 && (
                <Text x={x(at) + 0.6 * em} y={y - bar / 2 - 0.6 * em}>
                  {votes.at(-1)?.at === at && fits(say.breaking.votes, right - x(at)) && say.breaking.votes}
                </Text>
              )}
            </g>
          )
        );
      })}
      {cutFrom.length > 0 && (
        <Text x={right} y={y - bar / 2 - 0.75 * em} align="end" tone="accent" isBold>
          {say.breaking.cutFrom(cutFrom.join(', '))}
        </Text>
      )}
    </g>
  );
}

function RequestMarks(props: {
  requests: readonly Request[];
  now: SimTime;
  isBroken: boolean;
  scale: Scale;
}) {
  const { requests, now, isBroken } = props;
  const { em, width, top, x } = props.scale;
  return requests.map((request, i) => {
    const { op, at } = request;
    const words = requestWords(request);
    const tone = isBroken && op === 'get' ? 'accent' : 'water';
    // The write's words end at its dot and the read's begin at theirs, each on its own line, and both stay in the picture.
    const wanted = op === 'put' ? x(at) - widthOf(words, em) : x(at);
    return (
      at <= now && (
        <g key={op} data-tone={tone}>
          <circle
            className="drawing-dot"
            data-filled={request.isAnswered || undefined}
            cx={x(at)}
            cy={top - 0.7 * em}
            r={0.35 * em}
          />
          <Text
            x={Math.max(0, Math.min(wanted, width - widthOf(words, em)))}
            y={(0.6 + 1.15 * i) * em}
            tone={tone}
            isBold
          >
            {words}
          </Text>
        </g>
      )
    );
  });
}
