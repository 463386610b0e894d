import { Redo2, Undo2 } from 'lucide-react';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Button } from './controls.tsx';

/**
 * Undo and Redo. A button with nothing to do stays, so that neither moves under the pointer or loses the focus. Where room is short,
 * `isBrief` shows only Undo's word and Redo's icon, and on a phone two icons.
 */
export function UndoButtons({ isBrief = false }: { isBrief?: boolean }) {
  const { controller } = usePage();
  const availableSteps = useUi(({ history }) => ({
    undo: history !== null && history.past.length > 0,
    redo: history !== null && history.future.length > 0,
  }));
  const button = (step: 'undo' | 'redo', Icon: typeof Undo2, keys: string) => (
    <Button
      data-repeats=""
      title={`${say.timeline[step]} (${keys})`}
      aria-label={say.timeline[step]}
      aria-disabled={!availableSteps[step]}
      onClick={() => void controller[step]()}
    >
      <Icon size={13} aria-hidden="true" className={isBrief && step === 'undo' ? 'tablet:hidden' : ''} />
      {!isBrief && say.timeline[step]}
      {isBrief && step === 'undo' && <span className="max-tablet:hidden">{say.timeline.undo}</span>}
    </Button>
  );
  return (
    <>
      {button('undo', Undo2, 'Ctrl Z')}
      {button('redo', Redo2, 'Ctrl Shift Z')}
    </>
  );
}
