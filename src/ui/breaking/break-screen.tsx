import { useEffect, useState } from 'react';
import type { ComponentProps, ReactNode } from 'react';
import { isDeepEqual } from '../../base/deep-equal.ts';
import type { ForkExplanation } from '../../model/fork.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import type { RuleSpec } from '../../scenario/rules/index.ts';
import { usePage, useUi } from '../state/context.ts';
import { openFailureHunt, showBrokenRule } from '../state/navigate.ts';
import { BROWSER_PAGE_ENVIRONMENT } from '../state/page-environment.ts';
import { PAUSED } from '../state/playback.ts';
import { bugShownBy } from '../state/real-bugs.ts';
import type { RealBug } from '../state/real-bugs.ts';
import { ruleById, nextBreakableRule } from '../state/rules.ts';
import type { UiState } from '../state/store.ts';
import { displayChoicesToCarryOver } from '../state/viewpoint.ts';
import { say, translateRule, translateStory } from '../strings/index.ts';
import { CaptionButton } from '../widgets/caption-button.tsx';
import { Button } from '../widgets/controls.tsx';
import { HeaderBar } from '../widgets/header-bar.tsx';
import { Progress } from '../widgets/progress.tsx';
import { NextBugButton, PlayWithBugFixButton } from '../widgets/real-bug.tsx';
import { HeadlineSentence } from '../widgets/sentence.tsx';
import { TimersLabel } from '../widgets/timers-switch.tsx';
import { cssScaleUnitStyle, useDisplayMode } from '../widgets/use-display-mode.ts';
import { RunsWithAndWithoutRule } from './both-runs.tsx';
import { forkStrings } from './fork/describe-fork.ts';
import { FailureForkView } from './fork/fork-view.tsx';
import { useFailureForkSearch } from './fork/use-fork.ts';
import { failureHeadline } from './headline.ts';
import type { BrokenRuleResult, RuleComparisonSides } from './run-both.ts';
import {
  currentScenarioIfForRule,
  useBrokenRuleResult,
  useSignalRuleScreenReady,
  type BrokenRuleLoadState,
} from './use-break-result.ts';
import './breaking.css';

/** How long the two runs play on screen: enough for a viewer to take both in, and no longer. */
const PLAYBACK_DURATION_MS = 5_000;

interface BreakProps {
  /** The id of the safety rule to turn off, or `EXPLAIN_ANY_VIOLATION` to find the rule that would prevent the open run's failure. */
  readonly rule: string;
  /** `header` replaces the page's header, and `onward` replaces the buttons that lead to other screens. */
  readonly header?: ReactNode;
  readonly onward?: ReactNode;
}

/** The "Now break it" screen, which shows what breaks when one protocol rule is turned off, and why. */
export function BreakRuleScreen({ rule: id, header, onward }: BreakProps) {
  const page = usePage();
  const givenRule = ruleById(id);
  // Playback pauses, but a running seek continues, so that Back finds the run at the seek's target.
  useEffect(() => {
    page.store.setState(PAUSED);
  }, [page, givenRule]);
  const state = useBrokenRuleResult(givenRule);
  const comparison = 'both' in state ? state.both : null;
  const playableSides = playable(comparison);
  const rule = comparison === null ? givenRule : comparison.rule;
  const search = useFailureForkSearch(comparison);
  const fork = typeof search === 'number' ? null : search;
  useSignalRuleScreenReady(id, comparison === null ? !('share' in state) : fork !== null);
  const { share, again } = usePlayed(playableSides);
  const openScenario = useUi((all) => currentScenarioIfForRule(all, givenRule));
  const ownCaption = useUi((all) => all.ownCaption);
  const displayMode = useDisplayMode();
  const story = openScenario ?? libraryDoc(givenRule?.story ?? '');
  const stepAt = fork?.cards.find(({ isStep }) => isStep)?.at;
  // Opens the run that has the rule off. This adds an entry to the browser history, so that Back returns to this screen and then to the
  // user's own run.
  const lookAround = async (at: SimTime | undefined) => {
    if (comparison === null) return;
    const { scenario, violation } = comparison;
    if (givenRule === null) {
      showBrokenRule(page.store, null);
      return page.controller.seek(at ?? violation.at);
    }
    const displayChoices = displayChoicesToCarryOver(scenario, page.store.getState());
    await page.openDocument(scenario, { ...displayChoices, at: at ?? violation.at, selection: null });
    if (page.store.getState().scenario === scenario) page.store.setState({ openedFromRule: id });
  };

  return (
    <>
      {header ?? <Header story={story} rule={id} />}
      <main
        className="story breaking"
        style={cssScaleUnitStyle(displayMode)}
        data-view="breaking"
        aria-label={say.breaking.screen}
      >
        <HeadlineSentence words={ownCaption ?? captionOf(state, story, fork, givenRule !== null)} />
        <div className="breaking-body">
          {'share' in state && (
            <div className="m-auto">
              <Progress done={state.share} total={1} label={say.breaking.working} />
            </div>
          )}
          {comparison !== null && (
            <Explanation
              both={comparison}
              search={search}
              share={share}
              onOpen={(at) => void lookAround(at)}
            />
          )}
        </div>
        <footer className="breaking-foot">
          <p>
            {rule !== null && (
              <>
                <strong>{say.breaking.ruleOff}</strong> {fork === null && translateRule(rule)}{' '}
                <code>{rule.id}</code>{' '}
              </>
            )}
            {story !== null && <TimersLabel scenario={story} />}
          </p>
          <span className="story-offers">
            <BackToRunButton rule={givenRule} />
            {playableSides !== null && <Button onClick={again}>{say.breaking.again}</Button>}
            {onward ?? (
              <>
                <Button
                  disabled={comparison === null}
                  onClick={() =>
                    comparison !== null &&
                    openFailureHunt(page.store, { scenario: comparison.scenario, brokenRule: rule?.id })
                  }
                >
                  {say.hunt.shrinkThis}
                </Button>
                <Button disabled={comparison === null} onClick={() => void lookAround(stepAt)}>
                  {stepAt === undefined ? say.breaking.lookAround : say.breaking.lookAtStep}
                </Button>
                <CaptionRuleButton rule={rule} isOfOpenRun={openScenario !== null} />
                <NextButton rule={givenRule} />
              </>
            )}
          </span>
        </footer>
      </main>
    </>
  );
}

type ExplanationProps = Omit<ComponentProps<typeof FailureForkView>, 'fork'> & {
  search: ForkExplanation | number;
  share: number;
};

function Explanation({ search, share, ...props }: ExplanationProps) {
  const { halves } = props.both;
  return (
    <>
      {halves !== null && <RunsWithAndWithoutRule halves={halves} share={share} />}
      {typeof search === 'number' ? (
        // The bar is about as high as the cards that replace it, so that the pictures above hardly move.
        <div className="breaking-search grid min-h-[30vh] place-content-center">
          <Progress done={search} total={1} label={forkStrings().searching} />
        </div>
      ) : (
        <FailureForkView fork={search} {...props} />
      )}
    </>
  );
}

/** Returns the runs with and without the safety rule if their pictures are animated, else null. */
function playable(both: BrokenRuleResult | null): RuleComparisonSides | null {
  const halves = both?.halves ?? null;
  return halves?.broken.cause.is === 'line' ? null : halves;
}

function Header({ story, rule }: { story: ScenarioDoc | null; rule: string }) {
  const title = translateStory(story?.id, story?.title ?? '');
  return <HeaderBar title={title} reportsOf={bugShownBy(story?.id, rule)?.story} />;
}

function captionOf(
  state: BrokenRuleLoadState,
  story: ScenarioDoc | null,
  fork: ForkExplanation | null,
  hasRule: boolean,
): string {
  const { failed, working, searching, held, unbroken } = say.breaking;
  if ('error' in state) return failed(state.error);
  if ('share' in state) return hasRule ? working : searching;
  if (state.both === null) return (hasRule ? held : unbroken)(((story?.untilUs ?? 0) / 1e6).toFixed(1));
  return failureHeadline(state.both, fork);
}

/** Animates the runs with and without the safety rule together, up to the violation. With reduced motion it jumps to the end. */
function usePlayed(halves: RuleComparisonSides | null): { share: number; again: () => void } {
  const reducedMotion = useUi((state) => state.reducedMotion);
  const [replays, setReplays] = useState(0);
  const [part, setPart] = useState(0);
  useEffect(() => {
    if (halves === null || reducedMotion) return undefined;
    const startedAt = BROWSER_PAGE_ENVIRONMENT.now();
    const timer = setInterval(() => {
      const next = Math.min(1, (BROWSER_PAGE_ENVIRONMENT.now() - startedAt) / PLAYBACK_DURATION_MS);
      setPart(next);
      if (next === 1) clearInterval(timer);
    }, 50);
    return () => clearInterval(timer);
  }, [halves, replays, reducedMotion]);
  const replay = () => {
    setPart(0);
    setReplays((count) => count + 1);
  };
  return { share: reducedMotion || halves === null ? 1 : part, again: replay };
}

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
function BackToRunButton({ rule }: { rule: RuleSpec | null }) {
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

/** A caption's picture compares the author's own run, so the button is left out while the screen shows another scenario. */
function CaptionRuleButton({ rule, isOfOpenRun }: { rule: RuleSpec | null; isOfOpenRun: boolean }) {
  return rule !== null && isOfOpenRun && <CaptionButton picture={{ show: 'rule', rule: rule.id }} />;
}

function NextButton({ rule }: { rule: RuleSpec | null }) {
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
