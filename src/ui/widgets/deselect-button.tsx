import { X } from 'lucide-react';
import { usePage } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Button } from './controls.tsx';

/** The button that closes the inspector's view of the selection. */
export function DeselectButton() {
  const { controller } = usePage();
  const { close } = say.inspector;
  return (
    <Button
      look="ghost"
      className="min-h-[24px] self-start px-1"
      aria-label={close}
      title={close}
      onClick={() => controller.select(null)}
    >
      <X size={14} />
    </Button>
  );
}
