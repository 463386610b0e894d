import { ChevronDown, ChevronLeft } from 'lucide-react';
import { Suspense, useState } from 'react';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { lazyWithPrefetch } from '../widgets/lazy-with-prefetch.ts';
import { RunUntil } from './run-until.tsx';

const StepList = lazyWithPrefetch(async () => (await import('./step-list.tsx')).StepList);

/** The stepping buttons that the playback controls gain while the dock is open. */
export function StepButtons() {
  const { controller } = usePage();
  const disabled = useUi(({ shown }) => shown === null);
  const words = say.timeline;
  return (
    <span className="story-stepping">
      <Button
        data-repeats=""
        title={`${words.stepBack} (,)`}
        disabled={disabled}
        onClick={() => void controller.stepBack()}
      >
        <ChevronLeft size={13} aria-hidden="true" />
        {words.back}
      </Button>
      <span className="story-joined">
        <Button
          data-repeats=""
          title={`${words.stepEvent} (.)`}
          disabled={disabled}
          onClick={() => void controller.step('event')}
        >
          {words.nextEvent}
        </Button>
        <StepMenu disabled={disabled} />
      </span>
      <RunUntil disabled={disabled} />
    </span>
  );
}

/** The menu of other step sizes: to the next message, tick, or event of the selection. */
function StepMenu({ disabled }: { disabled: boolean }) {
  const [opened, setOpened] = useState<{ byKeyboard: boolean } | null>(null);
  return (
    <span className="relative inline-flex">
      <Button
        aria-label={say.timeline.steps}
        aria-haspopup="menu"
        aria-expanded={opened !== null}
        title={say.timeline.steps}
        disabled={disabled}
        // A click with `detail` 0 came from the keyboard.
        onClick={(event) => setOpened({ byKeyboard: event.detail === 0 })}
      >
        <ChevronDown size={13} />
      </Button>
      {opened !== null && (
        <Suspense fallback={null}>
          <StepList {...opened} onClose={() => setOpened(null)} />
        </Suspense>
      )}
    </span>
  );
}
