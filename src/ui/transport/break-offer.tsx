import { openHunt, showBroken } from '../state/navigate.ts';
import { ruleFor } from '../state/rules.ts';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';

/** For stories about a rule: the same run without it, or a search for another. Once the script is over, this is what to do next. */
export function BreakOffer() {
  const { store } = usePage();
  const { rule, isOver } = useUi(({ scenario, original, commands, shownAt, shown }) => ({
    rule: ruleFor({ scenario, original })?.id ?? null,
    isOver: shown?.run !== 'running' || !commands.some(({ at }) => at > shownAt),
  }));
  if (rule === null) return null;
  return (
    <>
      <button
        type="button"
        className="btn"
        data-secondary=""
        data-break-offer=""
        onClick={() => openHunt(store, { rule })}
      >
        {say.header.hunt}
      </button>
      <button
        type="button"
        className={isOver ? 'btn btn-ink' : 'btn'}
        title="B"
        data-break-offer=""
        onClick={() => showBroken(store, rule)}
      >
        {say.breaking.offer}
      </button>
    </>
  );
}
