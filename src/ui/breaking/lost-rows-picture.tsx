import type { SimTime } from '../../model/time.ts';
import { formatTs } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import { Box, Drawing, Text } from '../pictures/drawing.tsx';
import type { Sheet } from '../base/sheet.ts';
import { say } from '../strings/index.ts';
import type { LostRows } from './lost-rows.ts';

const TONES = { copied: 'water', lost: 'accent', 'under-way': 'quiet' } as const;

/** The tide with the rows that never came, as far as they were written by `now`. */
export function LostRowsPicture(props: { rows: LostRows; now: SimTime; sheet: Sheet }) {
  const { dots, claimed, resumed, range } = props.rows;
  const em = Math.min(props.sheet.em, Math.max(11, props.sheet.w / 46));
  const sheet = { ...props.sheet, em };
  const words = say.breaking;
  const [left, top, bottom] = [9.5 * em, 1.8 * em, sheet.h - 1.8 * em];
  const width = sheet.w - left;
  const y = (ts: Ts) =>
    bottom - em - ((ts - range[0]) / Math.max(1, range[1] - range[0])) * (bottom - top - 2 * em);
  const lost = dots.filter(({ state }) => state === 'lost');
  const skips = resumed !== null && resumed.ts > resumed.checkpoint && lost.length > 0;
  const levels = [
    ...(claimed === null ? [] : [{ ts: claimed, name: words.saidUpTo, isWrong: lost.length > 0 }]),
    ...(resumed === null ? [] : [{ ts: resumed.ts, name: words.resumes, isWrong: skips }]),
    ...(resumed === null || resumed.ts === resumed.checkpoint
      ? []
      : [{ ts: resumed.checkpoint, name: words.checkpointThen, isWrong: false }]),
  ].sort((a, b) => b.ts - a.ts);
  // Each label has two lines: it gives way downwards, and leaves room for those below it.
  const labelYs: number[] = [];
  for (const [i, { ts }] of levels.entries())
    labelYs.push(
      Math.min(
        Math.max(y(ts), (labelYs.at(-1) ?? -Infinity) + 2.6 * em),
        bottom - em - (levels.length - 1 - i) * 2.6 * em,
      ),
    );
  const deep = claimed ?? resumed?.checkpoint ?? null;
  const legend = lost.length > 0 ? words.lostDots(lost.length) : words.noLostDots;
  return (
    <Drawing
      sheet={sheet}
      name={[legend, ...levels.map(({ name, ts }) => `${name} ${formatTs(ts)}`)].join('; ')}
    >
      <Text x={sheet.w} y={0.8 * em} align="end">
        {words.dots}
      </Text>
      <rect
        className="drawing-tide"
        x={left}
        y={top}
        width={width}
        height={Math.max(0, bottom - top)}
        opacity={0.55}
      />
      {deep !== null && (
        <rect
          className="drawing-tide"
          x={left}
          y={y(deep)}
          width={width}
          height={Math.max(0, bottom - y(deep))}
        />
      )}
      {skips && (
        <Box
          x={left}
          y={y(resumed.ts)}
          w={width}
          h={y(resumed.checkpoint) - y(resumed.ts)}
          tone="pale"
          round={0}
        />
      )}
      {levels.map(({ ts, name, isWrong }, i) => (
        <g key={name} data-tone={isWrong ? 'accent' : 'water'}>
          <path d={`M${left - 0.6 * em} ${labelYs[i]}L${left} ${y(ts)}H${sheet.w}`} />
          <Text x={0} y={labelYs[i] ?? 0} tone={isWrong ? 'accent' : 'water'} isBold>
            {name}
          </Text>
          <Text x={0} y={(labelYs[i] ?? 0) + 1.25 * em}>
            {formatTs(ts)}
          </Text>
        </g>
      ))}
      {[...dots.filter(({ state }) => state !== 'lost'), ...lost].map(
        ({ across, ts, at, state }, i) =>
          at <= props.now && (
            <circle
              key={i}
              className={state === 'lost' ? undefined : 'drawing-dot'}
              data-tone={TONES[state]}
              data-filled={state === 'copied' || undefined}
              cx={left + 0.6 * em + across * (width - 1.2 * em)}
              cy={y(ts)}
              r={(state === 'lost' ? 0.36 : 0.22) * em}
            />
          ),
      )}
      <Text
        x={sheet.w}
        y={bottom + em}
        align="end"
        tone={lost.length > 0 ? 'accent' : 'quiet'}
        isBold={lost.length > 0}
      >
        {legend}
      </Text>
    </Drawing>
  );
}
