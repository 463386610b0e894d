import { Square } from 'lucide-react';
import { UntilCard } from '../causes/lazy-until-card.ts';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { PopoverButton } from '../widgets/popover-button.tsx';

/** The "Run until" button, which asks for a condition to play up to. While the run plays towards that condition, the same button stops it. */
export function RunUntil({ disabled }: { disabled: boolean }) {
  const { store, controller } = usePage();
  const { open, waiting } = useUi((state) => ({ open: state.untilOpen, waiting: state.waiting !== null }));
  if (waiting) {
    return (
      <Button
        className="text-accent"
        title={`${say.until.running} ${say.until.stop} (Space)`}
        onClick={() => controller.pause()}
      >
        <Square size={11} fill="currentColor" aria-hidden="true" />
        {say.until.stop}
      </Button>
    );
  }
  return (
    <PopoverButton
      open={open}
      setOpen={(untilOpen) => store.setState({ untilOpen })}
      card={(place) => <UntilCard {...place} />}
      className="btn"
      title={`${say.until.open} (U)`}
      disabled={disabled}
    >
      {say.until.open}
    </PopoverButton>
  );
}
