import { EXPLAIN_ANY_VIOLATION } from '../../scenario/link/viewpoint.ts';
import { openFailureHunt, showBrokenRule } from '../state/navigate.ts';
import { runHasFindings, ruleToExplain, ruleRunWasOpenedFrom } from '../state/rules.ts';
import { usePage, useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';

/**
 * Buttons for a story about a safety rule: run it again without the rule, or search for another failing run. The first button is
 * highlighted once the scripted commands are over. A run with a violation offers an explanation, and a run opened from such an explanation
 * offers the way back.
 */
export function BreakRuleButtons({ isWanted }: { isWanted: boolean }) {
  const { store } = usePage();
  const { rule, isOver, isBack, hasBroken } = useUi((state) => ({
    rule: ruleToExplain(state),
    isBack: ruleRunWasOpenedFrom(state) !== null,
    hasBroken: runHasFindings(state),
    isOver: state.shown?.run !== 'running' || !state.commands.some(({ at }) => at > state.shownAt),
  }));
  if (rule === null || !(isWanted || isBack || hasBroken)) return null;
  const buttonLabel = hasBroken ? say.breaking.why : say.breaking.offer;
  return (
    <>
      {!isBack && !hasBroken && rule !== EXPLAIN_ANY_VIOLATION && (
        <Button data-secondary="" data-break-offer="" onClick={() => openFailureHunt(store, { rule })}>
          {say.header.hunt}
        </Button>
      )}
      <button
        type="button"
        className={isOver || isBack || hasBroken ? 'btn btn-ink' : 'btn'}
        title="B"
        data-break-offer=""
        onClick={() => showBrokenRule(store, rule)}
      >
        {isBack ? say.breaking.backToWhy : buttonLabel}
      </button>
    </>
  );
}
