import type { TimerPreset } from '../../model/timers.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { usePage, useUi } from '../state/context.ts';
import { rerunWithTimerPreset } from '../state/rerun.ts';
import { hasDock, showTool } from '../state/tools.ts';
import { say } from '../strings/index.ts';
import { Button } from './controls.tsx';
import type { PopoverAnchorProps } from './popover-button.tsx';
import { FloatingCard } from './floating-card.tsx';
import { TimersSwitch } from './timers-switch.tsx';

/** The popover that switches the open run between production and fast timeouts. It closes after a switch, because it covers the chart. */
export function TimersCard({ scenario, ...place }: PopoverAnchorProps & { scenario: ScenarioDoc }) {
  const { controller } = usePage();
  const hasInspector = useUi(hasDock);
  const words = say.timers;
  const chooseTimers = async (timers: TimerPreset) => {
    place.onClose();
    await rerunWithTimerPreset(controller, timers);
    const { storyShowsRule } = await import('../../scenario/rules/index.ts');
    if (timers === 'real' && storyShowsRule(scenario.id)) controller.toast('info', words.race);
  };
  const showValues = () => {
    place.onClose();
    showTool(controller, 'timers');
  };
  return (
    <FloatingCard
      {...place}
      label={words.title}
      side="bottom"
      align="start"
      className="grid w-[330px] justify-items-start gap-2 p-3 text-xs"
    >
      <TimersSwitch scenario={scenario} onSwitch={(timers) => void chooseTimers(timers)} />
      <p className="text-ink-2">{words.hints.watchable}</p>
      {hasInspector && <Button onClick={showValues}>{words.about}</Button>}
    </FloatingCard>
  );
}
