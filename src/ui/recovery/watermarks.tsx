import { RECOVERY_WATERMARK_KINDS } from '../../model/drill.ts';
import type { DrillRecoveryMethod, DisasterForecast } from '../../model/drill.ts';
import { formatTimeToMs, US_PER_MS } from '../../model/time.ts';
import { physicalMs } from '../../model/ts.ts';
import { useColours } from '../chart/use-colours.ts';
import { say } from '../strings/index.ts';
import { recoveryMethodStroke } from './method-stroke.ts';

/** The recovery method that can restore data up to each watermark. The watermark's bar gets that method's colour. */
const METHOD_BY_WATERMARK: Partial<Record<(typeof RECOVERY_WATERMARK_KINDS)[number], DrillRecoveryMethod>> = {
  durable: 'redo',
  syncpoint: 'undo',
};

/** A bar for the watermark of each stage of replication that has one, on a shared time axis that ends at the disaster. */
export function Watermarks({ forecast: { at, marks } }: { forecast: DisasterForecast }) {
  const colours = useColours();
  const nowMs = at / US_PER_MS;
  const rows = [
    { name: say.recovery.upstream, ms: nowMs, colour: colours.ink3 },
    ...RECOVERY_WATERMARK_KINDS.filter((mark) => marks[mark] > 0).map((mark) => ({
      name: say.recovery.marks[mark],
      ms: Math.min(nowMs, physicalMs(marks[mark])),
      colour: recoveryMethodStroke(METHOD_BY_WATERMARK[mark] ?? 'nothing', colours).colour,
    })),
  ];
  const spanMs = 1.25 * Math.max(1_000, ...rows.map(({ ms }) => nowMs - ms));
  return (
    <div>
      <h4 className="py-1 text-2xs text-ink-3">{say.recovery.watermarks}</h4>
      <ul className="grid grid-cols-[auto_1fr_auto] gap-x-2">
        {rows.map(({ name, ms, colour }) => (
          <li key={name} className="col-span-3 grid h-[22px] grid-cols-subgrid items-center">
            <span className="text-ink-2">{name}</span>
            <span className="flex h-full items-center border-r-2 border-bad">
              <span
                className="h-[7px] rounded-r-sm"
                style={{ width: `${100 - (100 * (nowMs - ms)) / spanMs}%`, background: colour }}
              />
            </span>
            <span className="num text-right">{formatTimeToMs(ms * US_PER_MS)}</span>
          </li>
        ))}
      </ul>
    </div>
  );
}
