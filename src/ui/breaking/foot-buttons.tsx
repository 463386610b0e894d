import { isDeepEqual } from '../../base/deep-equal.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import type { RuleSpec } from '../../scenario/rules/index.ts';
import { usePage, useUi } from '../state/context.ts';
import { showBrokenRule } from '../state/navigate.ts';
import { bugShownBy } from '../state/real-bugs.ts';
import type { RealBug } from '../state/real-bugs.ts';
import { nextBreakableRule } from '../state/rules.ts';
import type { UiState } from '../state/store.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { NextBugButton, PlayWithBugFixButton } from '../widgets/real-bug.tsx';

/**
 * Returns the real bug that the "Now break it" screen is showing, or null. Other stories keep the Next rule button, which also passes
 * through the bugs so that it reaches every rule.
 */
function openBug({ screen, embed, scenario }: UiState): RealBug | null {
  return screen.kind === 'break' && embed === null ? bugShownBy(scenario?.id, screen.rule) : null;
}

/**
 * The button that leads from a broken rule's screen back to the run. If the story is about a real bug and the user has not changed it, the
 * button plays the story with the fix instead.
 */
export function BackToRunButton({ rule }: { rule: RuleSpec | null }) {
  const { store } = usePage();
  const { bug, document, openedFromRule } = useUi((state) => ({
    bug: openBug(state),
    document: state.history?.present.document,
    openedFromRule: state.openedFromRule,
  }));
  if (bug !== null && (openedFromRule === rule?.id || isDeepEqual(document, libraryDoc(bug.story))))
    return <PlayWithBugFixButton bug={bug} />;
  return (
    <Button onClick={() => showBrokenRule(store, null)} title="Esc">
      {rule === null ? say.breaking.backToRun : say.breaking.back}
    </Button>
  );
}

export function NextButton({ rule }: { rule: RuleSpec | null }) {
  const { store } = usePage();
  const bug = useUi(openBug);
  if (rule === null) return null;
  if (bug !== null) return <NextBugButton bug={bug} />;
  return (
    <Button look="ink" onClick={() => showBrokenRule(store, nextBreakableRule(rule).id)}>
      {say.breaking.next}
    </Button>
  );
}
