import { usePage } from '../state/context.ts';
import { openTradeOffPlot } from '../state/open-trade-off.ts';
import { leaveTradeOff } from '../state/trade-off.ts';
import { say } from '../strings/index.ts';
import { Switch } from '../widgets/switch.tsx';

/** Switches the chart between this run over time, and many runs over the values of a setting. */
export function TimeOrTradeOffSwitch({ isTradeOff }: { isTradeOff: boolean }) {
  const page = usePage();
  const words = say.tradeOff;
  return (
    <span className="story-axis" data-axis-switch="">
      <Switch
        label={words.axis}
        chosen={isTradeOff ? 'setting' : 'time'}
        onChoose={(id) =>
          id === 'time' ? leaveTradeOff(page.store) : void openTradeOffPlot(page).catch(page.crashed)
        }
        choices={[
          { id: 'time', words: words.overTime },
          { id: 'setting', words: words.name },
        ]}
      />
    </span>
  );
}
