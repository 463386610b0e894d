import { useMemo } from 'react';
import { formatDuration, US_PER_S } from '../../model/time.ts';
import { DEFAULT_CONFIG } from '../../scenario/document/defaults.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { configDeviationsOf, isDurationSetting } from '../../scenario/document/deviations.ts';
import type { SettingDeviation } from '../../scenario/document/deviations.ts';
import { timersInUseOf } from '../../scenario/document/timers.ts';
import { withTimers } from '../../scenario/document/with-timers.ts';
import { storyShowsRule } from '../../scenario/rules/index.ts';
import { maxStoreDownInForceUs, minTsIntervalInForceUs } from '../base/timers-in-force.ts';
import { useUi } from '../state/context.ts';
import { formatLongDuration } from '../strings/format.ts';
import { say } from '../strings/index.ts';

type Config = ScenarioDoc['config'];

/** The rows of the table of timers: the timeouts and intervals that decide most durations on the page. */
const TIMER_FORMATTERS: Readonly<Record<keyof typeof say.timers.rows, (config: Config) => string>> = {
  election: ({ raft }) =>
    say.timers.between(
      String((raft.electionTicks * raft.tickUs) / US_PER_S),
      timer(2 * raft.electionTicks * raft.tickUs),
    ),
  lease: ({ raft }) => timer(raft.leaderLeaseUs),
  resolvedTs: ({ cdc }) => timer(cdc.minTsIntervalUs),
  session: ({ ticdc }) => timer(ticdc.sessionTtlUs),
  storeDown: ({ pd }) => timer(pd.maxStoreDownUs),
};

function timer(us: number): string {
  return us >= 120 * US_PER_S ? formatLongDuration(us) : `${us / US_PER_S} s`;
}

/** The run's timers, with the fast and production values side by side if the run can switch between them. */
export function TimersView() {
  const scenario = useUi((state) => state.scenario);
  return (
    <div className="h-full overflow-y-auto px-[14px] pb-2 text-xs" data-view="timers">
      {scenario !== null && <TimersTable scenario={scenario} />}
    </div>
  );
}

function TimersTable({ scenario }: { scenario: ScenarioDoc }) {
  const words = say.timers;
  const { timers, canSwitch } = timersInUseOf(scenario);
  const minTsIntervalUs = useUi(({ frame }) => minTsIntervalInForceUs(scenario.config, frame));
  const maxStoreDownUs = useUi(({ frame }) => maxStoreDownInForceUs(scenario.config, frame));
  const columns = useMemo(
    () =>
      (canSwitch ? (['watchable', 'real'] as const) : [timers]).map((id) => {
        const { config } = withTimers(scenario, id);
        const inForce = { cdc: { ...config.cdc, minTsIntervalUs }, pd: { ...config.pd, maxStoreDownUs } };
        return { id, config: id === timers ? { ...config, ...inForce } : config };
      }),
    [scenario, timers, canSwitch, minTsIntervalUs, maxStoreDownUs],
  );
  const { departures } = configDeviationsOf(scenario.config);
  return (
    <div className="max-w-[640px]" data-timers-table="">
      <span className="text-ink-2">{words.keepSpeed}</span>
      <table className="mt-1 w-full text-right [&_td]:pl-3 [&_td]:whitespace-nowrap">
        <thead>
          <tr className="text-2xs">
            <th className="text-left font-normal text-ink-3">{say.pace.setting}</th>
            {columns.map(({ id }) => (
              <th key={id} className={id === timers ? 'font-semibold' : 'font-normal text-ink-3'}>
                {words.names[id]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {(Object.keys(TIMER_FORMATTERS) as (keyof typeof TIMER_FORMATTERS)[]).map((row) => (
            <tr key={row} className="h-[24px] border-t border-hairline">
              <th className="text-left font-normal">{words.rows[row]}</th>
              {columns.map(({ id, config }) => (
                <td key={id} className={id === timers ? 'font-semibold' : 'text-ink-3'}>
                  {TIMER_FORMATTERS[row](config)}
                  {id === 'real' &&
                    TIMER_FORMATTERS[row](config) !== TIMER_FORMATTERS[row](DEFAULT_CONFIG) && (
                      <small className="font-normal">
                        {' '}
                        {words.byDefault(TIMER_FORMATTERS[row](DEFAULT_CONFIG))}
                      </small>
                    )}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p className="border-t border-hairline pt-1 text-ink-2">
        {canSwitch ? words.stretched : words.imported} {storyShowsRule(scenario.id) && words.race}
      </p>
      {departures.length > 0 && (
        <details>
          <summary className="min-h-[24px] cursor-pointer content-center underline">
            {words.all(departures.length)}
          </summary>
          <table className="num w-full text-2xs [&_td+td]:pl-3 [&_td+td]:text-right [&_td+td]:whitespace-nowrap">
            <thead>
              <tr className="text-right font-sans text-ink-3 *:font-normal">
                <th className="text-left">{say.pace.setting}</th>
                <th>{words.thisRun}</th>
                <th>{words.names.real}</th>
              </tr>
            </thead>
            <tbody>
              {departures.map((departure) => (
                <tr key={departure.path} className="border-t border-hairline">
                  <td className="py-1 break-all">{departure.path.replace('config.', '')}</td>
                  <td>{valueWords(departure, departure.here)}</td>
                  <td className="text-ink-2">{valueWords(departure, departure.real)}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </details>
      )}
    </div>
  );
}

function valueWords(departure: SettingDeviation, value: SettingDeviation['real']): string {
  if (typeof value === 'boolean') return value ? say.rules.on : say.rules.off;
  return typeof value === 'number' && isDurationSetting(departure) ? formatDuration(value) : String(value);
}
