import { Redo2, Undo2 } from 'lucide-react';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';

/** Undo and Redo. Beside a story's sentence, where room is short, `isBrief` leaves out the icons and a button that has nothing to do. */
export function UndoButtons({ isBrief = false }: { isBrief?: boolean }) {
  const { controller } = usePage();
  const availableSteps = useUi(({ history }) => ({
    undo: history !== null && history.past.length > 0,
    redo: history !== null && history.future.length > 0,
  }));
  const button = (step: 'undo' | 'redo', Icon: typeof Undo2, keys: string) =>
    (availableSteps[step] || !isBrief) && (
      <button
        type="button"
        className="btn"
        title={keys}
        aria-disabled={!availableSteps[step]}
        onClick={() => void controller[step]()}
      >
        {!isBrief && <Icon size={13} aria-hidden="true" />}
        {say.timeline[step]}
      </button>
    );
  return (
    <>
      {button('undo', Undo2, 'Ctrl Z')}
      {button('redo', Redo2, 'Ctrl Shift Z')}
    </>
  );
}
