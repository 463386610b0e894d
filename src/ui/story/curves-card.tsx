import type { LineId } from '../../model/series.ts';
import { PHONE_PX } from '../base/geometry.ts';
import { LineKey } from '../chart/line-key.tsx';
import { curvesOnOffer, isAge } from '../chart/series-style.ts';
import { valueAt } from '../chart/series.ts';
import { useColours } from '../chart/use-colours.ts';
import { usePage, useUi } from '../state/context.ts';
import { offersTradeOff, showsAxisSwitch } from '../state/trade-off.ts';
import { ms } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import type { CardPlace } from '../widgets/card-button.tsx';
import { FloatingCard } from '../widgets/floating-card.tsx';
import { AxisSwitch } from './axis-switch.tsx';

interface Question {
  readonly words: string;
  readonly ask: () => Promise<void>;
}

/** What can be added to the chart, each with its value at the playhead. */
export function CurvesCard({ questions, ...place }: CardPlace & { questions: readonly Question[] }) {
  const { store } = usePage();
  const colours = useColours();
  const { series, seriesOn, showsWholeRun, at } = useUi((state) => ({
    series: state.series,
    seriesOn: state.seriesOn,
    showsWholeRun: state.showsWholeRun,
    at: state.shownAt,
  }));
  const hasTradeOff = useUi((state) => offersTradeOff(state) && !showsAxisSwitch(state, true));
  const figure = (id: LineId, format: (value: number) => string) => {
    const value = series === null ? Number.NaN : valueAt(series, id, at);
    return Number.isNaN(value) ? say.latency.none : format(value);
  };
  const toggle = (id: LineId) =>
    store.setState({
      seriesOn: seriesOn.includes(id) ? seriesOn.filter((other) => other !== id) : [...seriesOn, id],
    });
  const row = 'flex min-h-[26px] items-center gap-2';
  return (
    <FloatingCard
      {...place}
      label={say.latency.choose}
      side={window.innerWidth > PHONE_PX ? 'left' : 'top'}
      align="start"
      className="max-h-(--radix-popover-content-available-height) w-[270px] overflow-y-auto px-3 py-2 text-xs"
    >
      {hasTradeOff && (
        <div className="mt-1 mb-2.5 flex">
          <AxisSwitch isTradeOff={false} />
        </div>
      )}
      {curvesOnOffer(series, colours).map(({ id, name, stroke }) => (
        <label key={id} className={row} title={isAge(id) ? say.streams.age(name) : say.seriesLong[id]}>
          <input type="checkbox" checked={seriesOn.includes(id)} onChange={() => toggle(id)} />
          <LineKey stroke={stroke} length={18} />
          <span className="flex-1">{name}</span>
          <span className="num text-2xs text-ink-2">{figure(id, ms)}</span>
        </label>
      ))}
      <label className={`${row} mt-1 border-t border-hairline pt-1`}>
        <input
          type="checkbox"
          checked={showsWholeRun}
          onChange={() => store.setState({ showsWholeRun: !showsWholeRun })}
        />
        {say.latency.wholeRun}
      </label>
      <p className="num text-2xs text-ink-2">
        {(['write-qps', 'read-qps'] as const)
          .map((id) => `${figure(id, (perS) => perS.toFixed(perS < 10 ? 1 : 0))} ${say.series[id]}`)
          .join(' · ')}
      </p>
      {questions.map(({ words, ask }) => (
        <button
          key={words}
          type="button"
          className="btn mt-1.5 w-full last:mb-1"
          onClick={() => {
            place.onClose();
            void ask();
          }}
        >
          {words}
        </button>
      ))}
    </FloatingCard>
  );
}
