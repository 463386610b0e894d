import { lazy, Suspense, useEffect, useState } from 'react';
import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isImported } from '../../scenario/document/imported.ts';
import { sidewaysStep } from '../base/arrow-keys.ts';
import { firstTrue } from '../base/first-true.ts';
import { lettersOf } from '../strings/format.ts';
import { withZoneNames } from '../base/zone-name.ts';
import { usePage } from '../state/context.ts';
import type { UiState } from '../state/store.ts';
import { isChanging } from '../actions/take-verb.ts';
import { caveatTitle } from '../state/outcome-words.ts';
import { piecesOf, plainOf } from '../narration/markup.ts';
import { goToCaption } from '../state/next-caption.ts';
import { isOver, progressOf } from '../narration/quiet.ts';
import { holdsUntil } from '../narration/script.ts';
import { chosenRegion, verbsOf } from '../narration/verbs.ts';
import type { VerbId } from '../narration/verbs.ts';
import { say, tell } from '../strings/index.ts';
import { withRealIds } from '../subjects/imported.ts';
import { late } from '../widgets/late.ts';
import { Stage } from './stage.tsx';
import { BackAndNext, Steps } from './steps.tsx';
import { Transport } from '../transport/transport.tsx';
import { useHasOpened } from '../transport/use-has-opened.ts';
import { useNarrative, useShown } from '../transport/use-narrative.ts';
import { unitStyle, useVenue } from '../widgets/use-venue.ts';
import { Verbs } from '../actions/verbs.tsx';
import './story.css';

const DetailsDrawer = late(async () => (await import('./details-drawer.tsx')).DetailsDrawer);

const Ending = late(async () => (await import('./ending.tsx')).Ending);
const Termed = late(async () => (await import('../glossary/termed.tsx')).Termed);

const StreamsBoard = lazy(async () => ({
  default: (await import('../streams/streams-board.tsx')).StreamsBoard,
}));

const ImportedBoard = lazy(async () => ({
  default: (await import('../cluster/board/imported-board.tsx')).ImportedBoard,
}));
const ImportedVerbs = lazy(async () => ({
  default: (await import('../cluster/board/imported-verbs.tsx')).ImportedVerbs,
}));

/** One sentence with its steps, the stage with its chart, and four verbs: for a first visit, a talk and a phone. */
export function StoryView() {
  const state = useShown();
  const narrative = useNarrative(state);
  const venue = useVenue();
  const [previewed, preview] = useState<VerbId | null>(null);
  useCaptionKeys();
  const { frame, scenario, selection } = state;
  const chosen = frame === null ? undefined : chosenRegion(frame, selection, state.lastRegion);
  const verbs =
    frame === null
      ? []
      : verbsOf(
          frame,
          chosen,
          selection,
          narrative.highlights.transfer,
          isChanging(state.episode, state.cursor),
        );

  const isReal = isImported(scenario);

  const caveat = frame?.caveats.find(({ kind }) => kind === 'damage') ?? frame?.caveats[0];

  const lit = new Set<EntityRef>(piecesOf(narrative.words).flatMap(({ refs }) => refs));
  return (
    <main
      className="story"
      style={unitStyle(venue)}
      data-view="story"
      data-talk={venue.isTalk || undefined}
      data-still={venue.isStill || undefined}
      aria-label={say.story.screen}
    >
      <Caption words={narrative.words} isLoading={state.phase === 'loading'} />
      <div className="story-under">
        <BackAndNext />
        {!isReal && <Steps state={state} narrative={narrative} />}
        {frame !== null && <Faults frame={frame} scenario={scenario} />}
      </div>
      {caveat !== undefined && (
        <p className="story-caveat">
          <b>{caveatTitle(caveat)}</b> · {tell(caveat.says)}
        </p>
      )}
      {scenario?.cluster.streaming === undefined && !isReal ? (
        <Stage
          state={state}
          narrative={narrative}
          venue={venue}
          chosen={chosen}
          lit={lit}
          previewed={verbs.find(({ id }) => id === previewed)}
        />
      ) : (
        <Suspense fallback={<div className="flex-1" />}>
          {isReal ? <ImportedBoard /> : <StreamsBoard />}
        </Suspense>
      )}
      <Suspense fallback={null}>
        {scenario !== null && !isReal && hasEnded(state) && <Ending key={scenario.id} scenario={scenario} />}
      </Suspense>
      <footer className="story-foot">
        {isReal ? (
          <Suspense fallback={<div />}>
            <ImportedVerbs />
          </Suspense>
        ) : (
          <Verbs verbs={verbs} chosen={chosen} onPreview={preview} />
        )}
        <Transport state={state} narrative={narrative} />
      </footer>
      <Suspense fallback={null}>{state.drawerOpen && <DetailsDrawer />}</Suspense>
    </main>
  );
}

function Caption({ words, isLoading }: { words: string; isLoading: boolean }) {
  const hasOpened = useHasOpened();
  const pieces = piecesOf(words);
  const withoutTerms = pieces.map((piece, index) =>
    piece.marked ? <mark key={`${index}/${piece.words}`}>{piece.words}</mark> : piece.words,
  );
  return (
    <p className="story-caption chart-voice" data-caption="" data-length={lengthOf(words)} aria-live="polite">
      <span>
        {isLoading ? (
          say.app.loading
        ) : (
          <Suspense fallback={withoutTerms}>{hasOpened ? <Termed pieces={pieces} /> : withoutTerms}</Suspense>
        )}
      </span>
    </p>
  );
}

/** The faults in force, the newest first: a long list is shortened at its end. */
function Faults({ frame, scenario }: { frame: Frame; scenario: ScenarioDoc | null }) {
  const named = [...new Set(frame.faults.map(({ says }) => withZoneNames(tell(says), frame)))]
    .reverse()
    .join('; ');
  if (named === '') return null;
  const faults = scenario !== null && isImported(scenario) ? withRealIds(named, scenario) : named;
  return (
    <em className="story-fault truncate" title={faults}>
      {faults}
    </em>
  );
}

/** The story has been told to its end, as it was written. An embed and a chapter have endings of their own. */
function hasEnded(state: UiState): boolean {
  const { scenario, original, commands, frame, marks, cursor, embed, screen, journey } = state;
  if (scenario === null || original === null || frame === null || scenario.beats.length === 0) return false;
  if (
    embed !== null ||
    screen.kind === 'chapter' ||
    journey !== null ||
    holdsUntil(original, scenario, commands) < Infinity
  )
    return false;
  return frame.run !== 'running' || isOver(scenario, progressOf(scenario, marks, cursor), cursor);
}

/** Elsewhere the arrow keys move by hundredths of the run; here they go from sentence to sentence. */
function useCaptionKeys(): void {
  const { controller } = usePage();
  useEffect(() => {
    // A search for the next sentence takes several seeks, so a second key waits for it.
    let going = Promise.resolve();
    const press = (event: KeyboardEvent) => {
      const by = sidewaysStep(event.key);
      const { target } = event;
      const isTaken =
        target instanceof Element &&
        target.closest('input, textarea, select, [role=dialog], [role=menu], [role=tab], [data-spot]') !==
          null;
      if (by === 0 || isTaken || event.shiftKey) return;
      event.stopPropagation();
      event.preventDefault();
      going = going.then(() => goToCaption(controller, by));
    };
    window.addEventListener('keydown', press, { capture: true });
    return () => window.removeEventListener('keydown', press, { capture: true });
  }, [controller]);
}

/** Long sentences are set smaller, so that they keep their place. */
function lengthOf(words: string): 'short' | 'middling' | 'long' | 'longest' {
  const length = lettersOf(plainOf(words));
  return firstTrue({ longest: length > 210, long: length > 108, middling: length > 84 }, 'short');
}
