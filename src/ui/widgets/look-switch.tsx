import { LOOKS } from '../../scenario/link/viewpoint.ts';
import { usePage, useUi } from '../state/context.ts';
import { showBroken } from '../state/navigate.ts';
import { say } from '../strings/index.ts';

/** Story | Instruments, in the header of both looks. */
export function LookSwitch() {
  const page = usePage();
  const current = useUi((state) => state.look);
  return (
    <fieldset className="switch" aria-label={say.story.look} title={`${say.story.look} (P)`}>
      {LOOKS.map((look) => (
        <button
          key={look}
          type="button"
          aria-pressed={look === current}
          onClick={() => {
            showBroken(page.store, null);
            page.setLook(look);
          }}
        >
          {say.story.looks[look]}
        </button>
      ))}
    </fieldset>
  );
}
