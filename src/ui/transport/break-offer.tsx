import { openHunt, showBroken } from '../state/navigate.ts';
import { ruleFor, ruleToReturnTo } from '../state/rules.ts';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';

/**
 * For stories about a rule: the same run without it, or a search for another. Once the script is over, this is what to do next.
 * A run that a card has opened always offers the way back.
 */
export function BreakOffer({ isWanted }: { isWanted: boolean }) {
  const { store } = usePage();
  const { rule, isOver, isBack } = useUi(({ scenario, original, ruleLeft, commands, shownAt, shown }) => ({
    rule: ruleFor({ scenario, original, ruleLeft })?.id ?? null,
    isBack: ruleToReturnTo({ scenario, ruleLeft }) !== null,
    isOver: shown?.run !== 'running' || !commands.some(({ at }) => at > shownAt),
  }));
  if (rule === null || !(isWanted || isBack)) return null;
  return (
    <>
      {!isBack && (
        <button
          type="button"
          className="btn"
          data-secondary=""
          data-break-offer=""
          onClick={() => openHunt(store, { rule })}
        >
          {say.header.hunt}
        </button>
      )}
      <button
        type="button"
        className={isOver || isBack ? 'btn btn-ink' : 'btn'}
        title="B"
        data-break-offer=""
        onClick={() => showBroken(store, rule)}
      >
        {isBack ? say.breaking.backToWhy : say.breaking.offer}
      </button>
    </>
  );
}
