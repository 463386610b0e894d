import type { DrillRecoveryMethod, MissingTxn, DisasterForecast, DrillResult } from '../../model/drill.ts';
import { formatTimeToMs, US_PER_MS } from '../../model/time.ts';
import { physicalMs } from '../../model/ts.ts';
import { formatAge } from '../strings/format.ts';
import { setCommands } from '../state/command-edits.ts';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';

/** A recovery is played from this long before the disaster. */
const RUN_UP_US = 300 * US_PER_MS;
const SHOWN_MAX = 40;

/** The details of one recovery method: its command, its phases, and the first `SHOWN_MAX` transactions that it does not restore. */
export function RecoveryMethodDetails({
  way,
  forecast,
  rehearsal,
}: {
  way: DrillRecoveryMethod;
  forecast: DisasterForecast;
  rehearsal: DrillResult | null;
}) {
  const { controller } = usePage();
  const redoChangefeedId = useUi(
    (state) => state.scenario?.cluster.changefeeds.find(({ redo }) => redo !== undefined)?.id,
  );
  const words = say.recovery;
  const report = rehearsal?.report ?? null;
  const phases: Readonly<Record<string, string>> = words.phases;
  const line = {
    nothing: 'disaster',
    undo: 'cdc cli undo',
    switchover: 'switchover',
    flashback: `FLASHBACK CLUSTER TO TSO ${forecast.secondaryTs}`,
    redo: `cdc redo apply --storage s3://redo/${redoChangefeedId ?? ''} --sink-uri tidb://`,
  }[way];
  const playRecovery = ({ commands }: DrillResult) =>
    controller.playAfter((turn) => setCommands(turn, commands, forecast.at - RUN_UP_US));
  return (
    <div className="mt-3 space-y-2 border-t border-line pt-3" data-details={way}>
      <p>
        <b>{words.ways[way]}</b> <span className="ml-1 text-ink-2">{words.does[way]}</span>
      </p>
      {rehearsal !== null && report !== null && (
        <>
          <p className="flex flex-wrap items-center gap-2">
            <Button look="ink" onClick={() => void playRecovery(rehearsal)}>
              {words.play}
            </Button>
            <code className="num rounded-md bg-shade px-2 py-1">{line}</code>
          </p>
          {report.claimedTs !== null && report.equal !== null && (
            <p className="text-ink-2">
              {report.equal
                ? words.equal(formatTimeToMs(physicalMs(report.claimedTs) * US_PER_MS))
                : words.differs}
              <span className="block text-2xs text-ink-3">
                {report.phases.map(({ name, ms }) => `${phases[name] ?? name} ${formatAge(ms)}`).join(' → ')}
              </span>
            </p>
          )}
          {rehearsal.sql !== '' && (
            <details>
              <summary className="cursor-pointer py-1 font-medium">{words.sql}</summary>
              <pre className="num rounded-md bg-shade p-2 text-2xs whitespace-pre-wrap">{rehearsal.sql}</pre>
            </details>
          )}
          <MissingList txns={rehearsal.missing.slice(0, SHOWN_MAX)} all={report.lostTxns + report.tornTxns} />
        </>
      )}
    </div>
  );
}

function MissingList({ txns, all }: { txns: readonly MissingTxn[]; all: number }) {
  const words = say.recovery;
  if (all === 0) return <p className="text-ink-2">{words.nothingMissing}</p>;
  return (
    <>
      <h4 className="text-2xs text-ink-3">{words.missing}</h4>
      <ul className="num flex flex-wrap items-center gap-1 text-2xs">
        {txns.map(({ ts, keys, missing }) => (
          <li
            key={`${ts} ${keys[0]}`}
            className={`flex flex-wrap gap-x-1.5 rounded-md border px-1.5 py-0.5 ${missing.length < keys.length ? 'border-bad' : 'border-line'}`}
          >
            <span className="text-ink-3">{formatTimeToMs(physicalMs(ts) * US_PER_MS)}</span>
            {keys.map((key) =>
              missing.includes(key) ? (
                <del key={key} className="text-ink-2">
                  {key}
                </del>
              ) : (
                <b key={key}>{key}</b>
              ),
            )}
            {missing.length < keys.length && <span className="text-bad">{words.torn}</span>}
          </li>
        ))}
        {all > txns.length && <li className="text-ink-3">{words.more(all - txns.length)}</li>}
      </ul>
    </>
  );
}
