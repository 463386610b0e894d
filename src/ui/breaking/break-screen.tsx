import { Check, X } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import type { ReactNode } from 'react';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { withBatchEnd } from '../state/continuation.ts';
import { openHunt, showBroken } from '../state/navigate.ts';
import { ruleAfter, ruleById } from '../state/rules.ts';
import { HeaderBar } from '../widgets/header-bar.tsx';
import { Sentence } from '../widgets/sentence.tsx';
import { TimersLabel } from '../widgets/timers-switch.tsx';
import { runBoth } from './run-both.ts';
import type { Both, Drawn } from './run-both.ts';
import type { RuleSpec } from '../../scenario/rules/index.ts';
import type { SimTime } from '../../model/time.ts';
import { usePage, useUi } from '../state/context.ts';
import { say, tell, tellRule, tellStory } from '../strings/index.ts';
import { unitStyle, useVenue } from '../widgets/use-venue.ts';
import { Sized, SubjectPicture } from '../pictures/subject-picture.tsx';
import { OutcomeBadge } from '../widgets/outcome-badge.tsx';
import { ReceiptMark } from '../causes/receipt-mark.tsx';
import { isNoticed } from './damage.ts';
import { LinePicture } from './line-picture.tsx';
import { LostRowsPicture } from './lost-rows-picture.tsx';
import { Steps } from './steps-list.tsx';
import { TimelinePicture } from './timeline-picture.tsx';
import './breaking.css';
import { PAGE_HOST } from '../state/page-host.ts';

/** What a viewer needs to take both runs in, and not longer. */
const PLAYS_MS = 5_000;

type State = { readonly share: number } | { readonly both: Both | null } | { readonly error: string };

interface BreakProps {
  readonly rule: string;
  /** `header` replaces the page's header, and `onward` the buttons that lead elsewhere. A chapter gives both. */
  readonly header?: ReactNode;
  readonly onward?: ReactNode;
  /** A story to break in place of the rule's own. */
  readonly story?: RuleSpec['story'] | undefined;
}

/** A rule's story with the rule and without it, side by side, stopped at the harm. */
export function BreakScreen({ rule: id, story: other, header, onward }: BreakProps) {
  const page = usePage();
  const rule = useMemo(() => {
    const known = ruleById(id);
    return known === null || other === undefined ? known : { ...known, story: other };
  }, [id, other]);
  const state = useBoth(rule);
  const both = 'both' in state ? state.both : null;
  const { share, again } = usePlayed(both);
  const open = useUi((all) => all.scenario);
  const isStep = useUi(({ screen }) => screen.kind === 'path');
  const venue = useVenue();
  if (rule === null) return null;
  const story = isAbout(open, rule) ? open : libraryDoc(rule.story);
  const leave = () => showBroken(page.store, null);
  const lookAround = async () => {
    if (both === null) return;
    leave();
    const loaded = await page.controller.load(both.scenario, { at: both.damage.at, selection: null });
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
        <Sentence words={captionOf(state, story)} />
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
            {!isStep && (
              <button type="button" className="btn" onClick={leave} title="Esc">
                {say.breaking.back}
              </button>
            )}
            <button type="button" className="btn" disabled={both === null} onClick={again}>
              {say.breaking.again}
            </button>
            {onward ?? (
              <>
                {!isStep && (
                  <button
                    type="button"
                    className="btn"
                    onClick={() => openHunt(page.store, { rule: rule.id })}
                  >
                    {say.header.hunt}
                  </button>
                )}
                <button
                  type="button"
                  className="btn"
                  disabled={both === null}
                  onClick={() => void lookAround()}
                >
                  {say.breaking.lookAround}
                </button>
                {!isStep && (
                  <button
                    type="button"
                    className="btn btn-ink"
                    onClick={() => showBroken(page.store, ruleAfter(rule).id)}
                  >
                    {say.breaking.next}
                  </button>
                )}
              </>
            )}
          </span>
        </footer>
      </main>
    </>
  );
}

function captionOf(state: State, story: ScenarioDoc | null): string {
  if ('error' in state) return say.breaking.failed(state.error);
  if ('share' in state) return say.breaking.working;
  if (state.both === null) return say.breaking.held(((story?.untilUs ?? 0) / 1e6).toFixed(1));
  const { damage, broken } = state.both;
  const { receipt } = broken;
  if (receipt.form === 'rows') return say.breaking.keysWrong(receipt.differing, receipt.claim);
  if (receipt.found.label === 'copiedSum' && receipt.holds === false)
    return say.breaking.tornSum(String(receipt.found.value), String(receipt.told.value));
  return say.damage(damage.says);
}

/** `share`: how much has been played, from 0 to 1. */
function BothRuns({ both, share }: { both: Both; share: number }) {
  const [isOpen, setOpen] = useState(both.broken.cause.is === 'steps');
  return (
    <>
      <div className="breaking-sides">
        {(['safe', 'broken'] as const).map((side) => (
          <Side key={side} {...{ side, both, share, isOpen, setOpen }} />
        ))}
      </div>
      {both.broken.receipt.form === 'value' && both.broken.receipt.found.label !== 'read' && (
        <p className="breaking-why">
          <strong>{isNoticed(both.damage) ? say.breaking.whatBroke : say.breaking.unnoticed}</strong>{' '}
          {tell(both.damage.says)}
        </p>
      )}
    </>
  );
}

interface SideProps {
  readonly side: 'safe' | 'broken';
  readonly both: Both;
  readonly share: number;
  /** The steps of both halves fold together, so that their pictures keep one scale. */
  readonly isOpen: boolean;
  readonly setOpen: (isOpen: boolean) => void;
}

function Side({ side, both, share, isOpen, setOpen }: SideProps): ReactNode {
  const isSafe = side === 'safe';
  const holds = isSafe && both.alsoBroken === null;
  const safeTitle = holds ? say.breaking.withRule : say.breaking.alsoBroken;
  const { receipt, cause, judged } = both[side];
  const { from, to } = both.played;
  const now = share >= 1 ? Infinity : from + (to - from) * share;
  return (
    <section
      className="breaking-side"
      data-side={side}
      data-cause={cause.is}
      aria-label={isSafe ? say.breaking.withRule : say.breaking.without}
    >
      <div className="flex items-center justify-between gap-2">
        <h2>
          <i aria-hidden="true">{holds ? <Check /> : <X />}</i>
          {isSafe ? safeTitle : say.breaking.without}
        </h2>
        <OutcomeBadge run={judged} inHeader />
      </div>
      <ReceiptMark receipt={receipt} />
      <CauseMark {...{ cause, share, now }} isBroken={!isSafe} />
      <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>{say.breaking.steps}</summary>
        <Steps rows={both.rows} side={side} at={now} />
      </details>
    </section>
  );
}

function CauseMark({
  cause,
  share,
  now,
  isBroken,
}: {
  cause: Drawn;
  share: number;
  now: SimTime;
  isBroken: boolean;
}): ReactNode {
  switch (cause.is) {
    case 'picture': {
      const picture = cause.pictures[Math.floor(share * (cause.pictures.length - 1))];
      return picture !== undefined && <SubjectPicture picture={picture} />;
    }
    case 'timeline':
      return (
        <Sized>
          {(sheet) => <TimelinePicture timeline={cause.timeline} {...{ now, isBroken, sheet }} />}
        </Sized>
      );
    case 'lost-rows':
      return <Sized>{(sheet) => <LostRowsPicture rows={cause.rows} {...{ now, sheet }} />}</Sized>;
    case 'line':
      return <LinePicture legs={cause.legs} isStuck={isBroken} />;
    case 'steps':
      return null;
  }
}

/** The rule's story, or a run without the rule. */
function isAbout(scenario: ScenarioDoc | null, rule: RuleSpec): boolean {
  return scenario !== null && (scenario.id === rule.story || scenario.rules.off.includes(rule.id));
}

/** Computes the runs with and without the rule. They start from the open run, clicks included, if it is about that rule; else from the rule's story. */
function useBoth(rule: RuleSpec | null): State {
  const page = usePage();
  const [state, setState] = useState<State>({ share: 0 });
  useEffect(() => {
    if (rule === null) return undefined;
    const work = new AbortController();
    const { signal } = work;
    page.controller.pause();
    const compute = async () => {
      const { scenario: open, screen } = page.store.getState();
      // A chapter uses the unchanged story, because the reader's task may have removed the harm.
      const here =
        isAbout(open, rule) && screen.kind === 'break' ? withBatchEnd(await page.engine.document()) : null;
      const scenario = here ?? libraryDoc(rule.story);
      if (scenario === null || signal.aborted) return;
      const done = await runBoth(
        () => page.startSpareEngine(signal),
        rule,
        scenario,
        (share) => {
          if (!signal.aborted) setState({ share });
        },
      );
      if (!signal.aborted) setState(done.ok ? { both: done.value } : { error: tell(done.error) });
    };
    void compute();
    return () => work.abort();
  }, [page, rule]);
  return state;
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
