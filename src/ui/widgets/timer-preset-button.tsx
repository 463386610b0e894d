import { ChevronDown } from 'lucide-react';
import { memo } from 'react';
import { timersInUseOf } from '../../scenario/document/timers.ts';
import { useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { PopoverButton } from './popover-button.tsx';
import { lazyWithPrefetch } from './lazy-with-prefetch.ts';
import { TimersLabel } from './timers-switch.tsx';

const TimersCard = lazyWithPrefetch(async () => (await import('./timers-card.tsx')).TimersCard);

/**
 * A button that names the open run's timeout preset (production or fast), and opens the switch between them; only a label if the preset
 * cannot be switched.
 */
export const TimerPresetButton = memo(function TimerPresetButton() {
  const scenario = useUi((state) => state.scenario);
  if (scenario === null) return null;
  const { timers, changes, canSwitch } = timersInUseOf(scenario);
  if (!canSwitch) return <TimersLabel scenario={scenario} />;
  return (
    <PopoverButton
      card={(place) => <TimersCard {...place} scenario={scenario} />}
      className="timers"
      data-timers={timers}
    >
      {say.timers.buttons[timers]}
      {changes.length > 0 && ` +${changes.length}`}
      <ChevronDown size={13} aria-hidden="true" />
    </PopoverButton>
  );
});
