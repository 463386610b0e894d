import { WHY } from '../../scenario/link/viewpoint.ts';
import { openHunt, showBroken } from '../state/navigate.ts';
import { isBroken, ruleFor, ruleToReturnTo } from '../state/rules.ts';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';

/**
 * For stories about a rule: the same run without it, or a search for another. Once the script is over, this is what to do next.
 * A broken run always offers to say why, and one that a card has opened the way back.
 */
export function BreakOffer({ isWanted }: { isWanted: boolean }) {
  const { store } = usePage();
  const { rule, isOver, isBack, hasBroken } = useUi((state) => ({
    rule: ruleFor(state),
    isBack: ruleToReturnTo(state) !== null,
    hasBroken: isBroken(state),
    isOver: state.shown?.run !== 'running' || !state.commands.some(({ at }) => at > state.shownAt),
  }));
  if (rule === null || !(isWanted || isBack || hasBroken)) return null;
  const words = hasBroken ? say.breaking.why : say.breaking.offer;
  return (
    <>
      {!isBack && !hasBroken && rule !== WHY && (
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
        className={isOver || isBack || hasBroken ? 'btn btn-ink' : 'btn'}
        title="B"
        data-break-offer=""
        onClick={() => showBroken(store, rule)}
      >
        {isBack ? say.breaking.backToWhy : words}
      </button>
    </>
  );
}
