import { DRILL_RECOVERY_METHODS } from '../../model/drill.ts';
import type { DataLoss, DrillRecoveryMethod, DisasterForecast, DrillResult } from '../../model/drill.ts';
import { LegendLine } from '../chart/legend-line.tsx';
import { useColours } from '../chart/use-colours.ts';
import { useNames } from '../state/use-names.ts';
import { formatAge, formatCount } from '../strings/format.ts';
import { say, tell } from '../strings/index.ts';
import { recoveryMethodStroke } from './method-stroke.ts';

/** A table that compares the recovery methods. Data loss is known at once; a method's downtime appears once the method has been simulated. */
export function RecoveryMethodsTable({
  forecast,
  rehearsals,
  chosen,
  onChoose,
}: {
  forecast: DisasterForecast;
  rehearsals: readonly DrillResult[];
  chosen: DrillRecoveryMethod;
  onChoose: (way: DrillRecoveryMethod) => void;
}) {
  const colours = useColours();
  const words = say.recovery;
  return (
    <div>
      <table aria-label={words.sideBySide} className="w-full text-right [&_td]:px-1.5">
        <thead className="text-2xs text-ink-3">
          <tr>
            {[words.way, words.rpo, words.rto, words.lost, words.torn].map((name) => (
              <th key={name} scope="col" className="px-1.5 py-1 font-normal break-keep first:text-left">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {DRILL_RECOVERY_METHODS.map((way) => (
            <tr
              key={way}
              data-way={way}
              className={`border-t border-line ${way === chosen ? 'bg-shade' : ''}`}
            >
              <th scope="row">
                <label className="flex h-7 cursor-pointer items-center gap-1.5 px-1.5 font-medium whitespace-nowrap">
                  <input
                    type="radio"
                    name="way"
                    checked={way === chosen}
                    onChange={() => onChoose(way)}
                    className="accent-ink"
                  />
                  {words.ways[way]}
                  <LegendLine stroke={recoveryMethodStroke(way, colours)} length={15} />
                </label>
              </th>
              <Figures
                expected={forecast.losses[way]}
                rehearsal={rehearsals.find((each) => each.way === way)}
              />
            </tr>
          ))}
        </tbody>
      </table>
      <p className="mt-1 px-1.5 text-2xs text-ink-3">{words.atOnce}</p>
    </div>
  );
}

function Figures({ expected, rehearsal }: { expected: DataLoss | null; rehearsal: DrillResult | undefined }) {
  const names = useNames();
  const refusal = rehearsal?.refusal ?? null;
  const loss = rehearsal?.report ?? expected;
  const rtoMs = rehearsal?.report?.rtoMs;
  if (refusal !== null) return <Remark words={tell(refusal, names)} />;
  if (rtoMs === null && rehearsal?.way !== 'nothing') return <Remark words={say.recovery.neverEnds} />;
  if (loss === null) return <Remark words="…" />;
  return (
    <>
      <td className="num">{formatAge(loss.rpoMs)}</td>
      <td className="num">{downtimeWords(rtoMs)}</td>
      <td className="num">{formatCount(loss.lostTxns)}</td>
      <td className={`num ${loss.tornTxns > 0 ? 'font-semibold text-bad' : ''}`}>
        {formatCount(loss.tornTxns)}
      </td>
    </>
  );
}

function Remark({ words }: { words: string }) {
  return (
    <td colSpan={4} className="py-0.5 text-2xs text-ink-2">
      {words}
    </td>
  );
}

/** Formats a recovery's downtime. `rtoMs` is undefined until the method has been simulated, and null if the service never comes back. */
function downtimeWords(rtoMs: number | null | undefined): string {
  if (rtoMs === undefined) return '…';
  return rtoMs === null ? '–' : formatAge(rtoMs);
}
