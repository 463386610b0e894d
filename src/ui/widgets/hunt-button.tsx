import { Crosshair } from 'lucide-react';
import { usePage, useUi } from '../state/context.ts';
import { huntHere } from '../state/navigate.ts';
import { RUN, withHunt } from '../state/screen.ts';
import { say } from '../strings/index.ts';

/** In the header: starts a hunt in the open scenario, or leads back to the hunt that this run came from. */
export function HuntButton() {
  const page = usePage();
  const { isHunting, huntLeft, ready } = useUi((state) => ({
    isHunting: state.screen.kind === 'hunt',
    huntLeft: state.huntLeft,
    ready: state.phase === 'ready',
  }));
  if (isHunting) return null;
  return huntLeft === null ? (
    <button
      type="button"
      className="btn btn-ghost px-[6px] max-sm:hidden"
      aria-label={say.header.huntHere}
      title={say.header.huntHere}
      disabled={!ready}
      onClick={() => void huntHere(page)}
    >
      <Crosshair size={16} />
    </button>
  ) : (
    <button
      type="button"
      className="btn"
      onClick={() => page.store.setState({ screen: withHunt(RUN, huntLeft) })}
    >
      <Crosshair size={14} aria-hidden="true" />
      <span className="max-sm:sr-only">{say.header.backToHunt}</span>
    </button>
  );
}
