import { X } from 'lucide-react';
import { usePage } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { DetailsPanel } from '../panels/details-panel.tsx';

/** Inspector, log, checks and console over the edge of the story view. The run stays visible, and goes on. */
export function DetailsDrawer() {
  const { store } = usePage();
  return (
    <div className="story-drawer">
      <DetailsPanel />
      <button
        type="button"
        className="btn btn-ghost absolute top-[5px] right-2 px-[6px]"
        aria-label={say.errors.close}
        onClick={() => store.setState({ drawerOpen: false })}
      >
        <X size={16} />
      </button>
    </div>
  );
}
