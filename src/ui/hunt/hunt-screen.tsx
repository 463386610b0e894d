import { useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { RERUNS_PER_BRANCH_POINT, runsGivenScenarioUnchanged } from '../../hunt/index.ts';
import type { FailingRun, HuntPlan } from '../../hunt/index.ts';
import { storyExcludedFromHunt } from '../../hunt/sources.ts';
import { formatTimeToMs, US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { runAddress } from '../../scenario/link/address.ts';
import { EXPLAIN_ANY_VIOLATION } from '../../scenario/link/viewpoint.ts';
import { usePage } from '../state/context.ts';
import { ruleById } from '../state/rules.ts';
import { RUN_SCREEN, withBrokenRuleScreen, withoutHuntScreen } from '../state/screen.ts';
import type { HuntRequest } from '../state/screen.ts';
import { say, translateRule, translateStory } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { HeaderBar } from '../widgets/header-bar.tsx';
import { HeadlineSentence } from '../widgets/sentence.tsx';
import { TimersLabel } from '../widgets/timers-switch.tsx';
import { cssScaleUnitStyle, useDisplayMode } from '../widgets/use-display-mode.ts';
import { FailureCard, TrialRunsCard, ShrinkProgressCard } from './cards.tsx';
import { FailingContinuationsChart } from './continuations-chart.tsx';
import { CoverageChart } from './coverage-chart.tsx';
import { SearchForm } from './search-form.tsx';
import { allTrials, usesRandomScenarios, huntSessionFor } from './session.ts';
import type { HuntSession, HuntSessionState } from './session.ts';
import { VisibleViolationSearchStatus } from './violation-search-status.tsx';
import './hunt.css';

/** A run opened from the search for failures starts this long before the moment of interest. */
const LEAD_US = US_PER_S;

const viewpointBefore = (at: SimTime) => ({ at: Math.max(0, at - LEAD_US), selection: null, clicks: [] });

/**
 * The screen of a hunt: the search for a failing run, the shrinking of that run, its violation, and the moment from which failure was
 * inevitable.
 */
export function HuntScreen({ request }: { request: HuntRequest }) {
  const page = usePage();
  const displayMode = useDisplayMode();
  const session = useMemo(() => huntSessionFor(page, request), [page, request]);
  const shown = useStore(session.store);
  const { plan, state, error } = shown;
  const isWorking = state.phase !== 'done' && error === null;
  const { dots, tried } = allTrials(shown);
  // With a safety rule off, the search often finds a failure within a few runs. So show its coverage only once it has ended without a
  // failure.
  const showsMarks = state.find === null && (plan.off.length === 0 || !isWorking);
  const leave = () => page.store.setState(({ screen }) => ({ screen: withoutHuntScreen(screen) }));
  useWhileVisible(session);
  useEscape(isWorking ? () => session.stop() : leave);

  const rule = ruleById(plan.off[0] ?? '');
  const watch = async (scenario: ScenarioDoc, at: SimTime, breaking: string | null = null) => {
    await page.openDocument(scenario, viewpointBefore(at), breaking === null);
    if (page.store.getState().scenario === scenario)
      page.store.setState({ openedFromHunt: request, screen: withBrokenRuleScreen(RUN_SCREEN, breaking) });
  };
  const watchFailure = ({ scenario, finding }: FailingRun) => {
    const isRules = state.find?.control === 'clean' && finding.says !== null;
    // The run passed with all safety rules on. That blames a particular rule only if just one rule was off.
    const breaking = plan.off.length === 1 ? (rule?.id ?? null) : EXPLAIN_ANY_VIOLATION;
    return watch(scenario, scenario.commands[0]?.at ?? finding.at, isRules ? breaking : null);
  };
  const failing: FailingRun | null = state.shrunk;
  const known = knownFailureOf(shown);
  const sentence =
    known === null ? sentenceOf(shown) : say.hunt.sentence.both(sentenceOf(shown), say.hunt.known);
  const timed = failing?.scenario ?? plan.scenario ?? libraryDoc(rule?.story ?? '');
  return (
    <>
      <HuntHeader title={titleOf(plan)} failing={failing} />
      <main
        className="story hunt"
        style={cssScaleUnitStyle(displayMode)}
        data-view="hunt"
        data-phase={state.phase}
        aria-label={say.header.hunt}
      >
        <HeadlineSentence words={sentence} />
        <div className="hunt-cards">
          <TrialRunsCard
            dots={dots}
            shown={shown}
            onOpen={({ scenario, finding }) => void watch(scenario, finding?.at ?? 0)}
          />
          <ShrinkProgressCard state={state} actions={tried.deeds} />
          <FailureCard shown={shown} />
        </div>
        <VisibleViolationSearchStatus
          state={state}
          isWorking={isWorking}
          onOpen={(harmful) => void watchFailure(harmful)}
        />
        {showsMarks ? (
          <CoverageChart tried={tried} />
        ) : (
          <FailingContinuationsChart state={state} onOpen={(scenario, at) => void watch(scenario, at)} />
        )}
        <footer className="hunt-foot">
          {timed !== null && <TimersLabel scenario={timed} />}
          {hasChoices(request) && <SearchForm plan={plan} onChange={(change) => session.startOver(change)} />}
          <p>
            {rule !== null && (
              <>
                <strong>{say.breaking.ruleOff}</strong> {translateRule(rule)}{' '}
                <code className="text-ink-2">{plan.off.join(', ')}</code>
              </>
            )}
          </p>
          <span className="story-offers">
            <Button onClick={leave}>{say.breaking.back}</Button>
            <Button onClick={() => (isWorking ? session.stop() : session.huntOn())}>
              {isWorking ? say.hunt.stop : say.hunt.huntOn}
            </Button>
            {known === null ? (
              <Button
                look="ink"
                disabled={failing === null}
                onClick={() => failing !== null && void watchFailure(failing)}
              >
                {say.hunt.watch}
              </Button>
            ) : (
              <Button look="ink" onClick={() => void watch(known, 0, plan.off[0])}>
                {say.hunt.watchKnown}
              </Button>
            )}
          </span>
        </footer>
      </main>
    </>
  );
}

/** True if the user may choose what the search counts as a failure, and in which scenario. A search about one rule has both fixed. */
function hasChoices(request: HuntRequest): boolean {
  return 'scenario' in request ? request.brokenRule === undefined : 'drawn' in request;
}

/**
 * Returns the story that is known to fail with the searched rule off; null if there is none, or once the search has found a failure of its
 * own.
 */
function knownFailureOf({ plan, state, earlier }: HuntSessionState): ScenarioDoc | null {
  const hasFound = state.find !== null || earlier.dots.some(({ outcome }) => outcome === 'failed');
  return hasFound ? null : libraryDoc(storyExcludedFromHunt(plan) ?? '');
}

function sentenceOf({ plan, state, earlier, error }: HuntSessionState): string {
  const { phase, stopped, find, shrunk, futures, dots } = state;
  const words = say.hunt.sentence;
  if (error !== null) return words.broken(error);
  if (find === null || shrunk === null) {
    if (phase !== 'done' && usesRandomScenarios(plan)) return words.huntingDrawn;
    if (phase !== 'done') return plan.off.length > 0 ? words.huntingWithout : words.hunting;
    if (dots.length === 0) return earlier.dots.length === 0 ? words.stoppedAtOnce : words.stoppedAgain;
    return earlier.dots.some(({ outcome }) => outcome === 'failed')
      ? words.nothingMore(dots.length)
      : words.nothing(earlier.dots.length + dots.length);
  }
  const steps = shrunk.scenario.commands.length;
  if (phase === 'shrinking')
    return runsGivenScenarioUnchanged(plan, find.trial)
      ? words.failsUnchanged
      : words.shrinking(find.trial + 1, find.scenario.commands.length);
  const enough = words.enough(steps);
  const from = futures?.inevitable?.at;
  if (from === undefined) return words.both(enough, phase === 'done' && !stopped ? words.chance : '');
  return words.both(
    enough,
    from === 0
      ? words.always(RERUNS_PER_BRANCH_POINT)
      : words.inevitable(formatTimeToMs(from), RERUNS_PER_BRANCH_POINT),
  );
}

/** Runs the search for failures only while its screen is mounted and the tab is visible. Also pauses the open run behind the screen. */
function useWhileVisible(session: HuntSession): void {
  const { controller } = usePage();
  useEffect(() => {
    controller.pause();
    const follow = () => (document.hidden ? session.pause() : session.resume());
    follow();
    document.addEventListener('visibilitychange', follow);
    return () => {
      document.removeEventListener('visibilitychange', follow);
      session.pause();
    };
  }, [controller, session]);
}

function useEscape(act: () => void): void {
  const { store } = usePage();
  useEffect(() => {
    const onKey = ({ key }: KeyboardEvent) => {
      const { dialog, paletteOpen } = store.getState();
      if (key === 'Escape' && dialog === null && !paletteOpen) act();
    };
    // Listen in the capture phase, to see whether a dialog is open before the same Escape closes it.
    window.addEventListener('keydown', onKey, { capture: true });
    return () => window.removeEventListener('keydown', onKey, { capture: true });
  }, [store, act]);
}

function titleOf(plan: HuntPlan): string {
  const { titleIn, search } = say.hunt;
  if (plan.scenario !== null) return titleIn(translateStory(plan.scenario.id, plan.scenario.title));
  return usesRandomScenarios(plan) ? titleIn(search.drawn) : say.header.hunt;
}

/** The header of the search for failures. Its Copy link button links to the failing run, and is disabled until there is one. */
function HuntHeader({ title, failing }: { title: string; failing: FailingRun | null }) {
  const page = usePage();
  const copyLink = ({ scenario, finding, linkFingerprint }: FailingRun) =>
    page.copyLink(
      runAddress(scenario, { at: finding.seenAt, selection: null, look: 'story' }, linkFingerprint),
    );
  const link = (
    <Button look="ink" disabled={failing === null} onClick={() => failing !== null && void copyLink(failing)}>
      {say.header.copyLink}
    </Button>
  );
  return <HeaderBar title={title} hasLink={false} link={link} />;
}
