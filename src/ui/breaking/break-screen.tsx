import { useEffect, useState } from 'react';
import type { ReactNode } from 'react';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { openHunt, showBroken } from '../state/navigate.ts';
import { ruleAfter, ruleById } from '../state/rules.ts';
import { keptFor } from '../state/viewpoint.ts';
import { HeaderBar } from '../widgets/header-bar.tsx';
import { Sentence } from '../widgets/sentence.tsx';
import { TimersLabel } from '../widgets/timers-switch.tsx';
import type { Both } from './run-both.ts';
import { usePage, useUi } from '../state/context.ts';
import { say, tellRule, tellStory } from '../strings/index.ts';
import { unitStyle, useVenue } from '../widgets/use-venue.ts';
import './breaking.css';
import { PAGE_HOST } from '../state/page-host.ts';
import { BothRuns } from './both-runs.tsx';
import { isAbout, useBoth, type BothState } from './use-both.ts';
import { PAUSED } from '../state/playback.ts';

/** What a viewer needs to take both runs in, and not longer. */
const PLAYS_MS = 5_000;

interface BreakProps {
  readonly rule: string;
  /** `header` replaces the page's header, and `onward` the buttons that lead elsewhere. */
  readonly header?: ReactNode;
  readonly onward?: ReactNode;
}

/** A rule's story with the rule and without it, side by side, stopped at the harm. */
export function BreakScreen({ rule: id, header, onward }: BreakProps) {
  const page = usePage();
  const rule = ruleById(id);
  // A seek goes on, so that Back finds the run where it was sent.
  useEffect(() => page.store.setState(PAUSED), [page, rule]);
  const state = useBoth(rule);
  const both = 'both' in state ? state.both : null;
  const { share, again } = usePlayed(both);
  const open = useUi((all) => all.scenario);
  const ownCaption = useUi((all) => all.ownCaption);
  const venue = useVenue();
  if (rule === null) return null;
  const story = isAbout(open, rule) ? open : libraryDoc(rule.story);
  const leave = () => showBroken(page.store, null);
  const lookAround = async () => {
    if (both === null) return;
    const viewpoint = {
      at: both.damage.at,
      selection: null,
      ...keptFor(both.scenario, page.store.getState()),
    };
    // Another story gets an entry in the history, so that Back finds the visitor's own run.
    if (both.scenario.id !== open?.id) return page.openDocument(both.scenario, viewpoint);
    leave();
    const loaded = await page.controller.load(both.scenario, viewpoint);
    if (!loaded.ok) page.controller.toast('problem', loaded.error);
  };

  return (
    <>
      {header ?? <HeaderBar title={tellStory(story?.id, story?.title ?? '')} />}
      <main
        className="story breaking"
        style={unitStyle(venue)}
        data-view="breaking"
        aria-label={say.breaking.screen}
      >
        <Sentence words={ownCaption ?? captionOf(state, story, share)} />
        {'share' in state && (
          <progress value={state.share} aria-label={say.breaking.working} className="breaking-progress" />
        )}
        {both !== null && <BothRuns both={both} share={share} />}
        <footer className="breaking-foot">
          <p>
            <strong>{say.breaking.ruleOff}</strong> {tellRule(rule)} <code>{rule.id}</code>{' '}
            {story !== null && <TimersLabel scenario={story} />}
          </p>
          <span className="story-offers">
            <button type="button" className="btn" onClick={leave} title="Esc">
              {say.breaking.back}
            </button>
            <button type="button" className="btn" disabled={both === null} onClick={again}>
              {say.breaking.again}
            </button>
            {onward ?? (
              <>
                <button
                  type="button"
                  className="btn"
                  disabled={both === null}
                  onClick={() =>
                    both !== null && openHunt(page.store, { scenario: both.scenario, brokenRule: rule.id })
                  }
                >
                  {say.hunt.shrinkThis}
                </button>
                <button
                  type="button"
                  className="btn"
                  disabled={both === null}
                  onClick={() => void lookAround()}
                >
                  {say.breaking.lookAround}
                </button>
                <button
                  type="button"
                  className="btn btn-ink"
                  onClick={() => showBroken(page.store, ruleAfter(rule).id)}
                >
                  {say.breaking.next}
                </button>
              </>
            )}
          </span>
        </footer>
      </main>
    </>
  );
}

function captionOf(state: BothState, story: ScenarioDoc | null, share: number): string {
  if ('error' in state) return say.breaking.failed(state.error);
  if ('share' in state) return say.breaking.working;
  if (state.both === null) return say.breaking.held(((story?.untilUs ?? 0) / 1e6).toFixed(1));
  if (share < 1) return say.breaking.playing;
  const { damage, broken } = state.both;
  const { receipt } = broken;
  if (receipt.form === 'rows') return say.breaking.keysWrong(receipt.differing, receipt.claim);
  if (receipt.found.label === 'copiedSum' && receipt.holds === false)
    return say.breaking.tornSum(String(receipt.found.value), String(receipt.told.value));
  return say.damage(damage.says);
}

/** Plays both runs together, from just before they diverge up to the harm. With reduced motion it jumps to the end. */
function usePlayed(both: Both | null): { share: number; again: () => void } {
  const reduced = useUi((state) => state.reducedMotion);
  const [replays, setReplays] = useState(0);
  const [part, setPart] = useState(0);
  useEffect(() => {
    if (both === null || reduced) return undefined;
    const began = PAGE_HOST.now();
    const timer = setInterval(() => {
      const next = Math.min(1, (PAGE_HOST.now() - began) / PLAYS_MS);
      setPart(next);
      if (next === 1) clearInterval(timer);
    }, 50);
    return () => clearInterval(timer);
  }, [both, replays, reduced]);
  const again = () => {
    setPart(0);
    setReplays((count) => count + 1);
  };
  return { share: reduced ? 1 : part, again };
}
