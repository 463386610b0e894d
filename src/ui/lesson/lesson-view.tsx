import { ArrowLeft, Maximize2, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { keepFocus } from '../base/keep-focus.ts';
import { markCaption } from '../narration/markup.ts';
import { compose } from '../state/composition.ts';
import { usePage, useUi } from '../state/context.ts';
import { goToStop } from '../state/lesson-moves.ts';
import { showEverything, stopsOf, toldStop, type Lesson } from '../state/lesson.ts';
import { pointedPane } from '../state/pointed-pane.ts';
import { Body } from '../story/body.tsx';
import { visibleRun } from '../story/parts.ts';
import { StoryView } from '../story/story-view.tsx';
import { say, tellStory } from '../strings/index.ts';
import { useNarrative, useShown } from '../transport/use-narrative.ts';
import { unitStyle, useVenue, type Venue } from '../widgets/use-venue.ts';
import { BackButton, GoButton } from './buttons.tsx';
import { FaultTags } from './fault-tags.tsx';
import { LessonSentence } from './lesson-sentence.tsx';
import { Pair } from './pair.tsx';
import { Pointer } from './pointer.tsx';
import { Switches } from './switches.tsx';
import { Track } from './track.tsx';
import { useAnswer } from './use-answer.ts';
import { useNavigation, type Neighbours } from './use-navigation.ts';
import './lesson.css';
import './options.css';

interface Props extends Neighbours {
  /** Replaces the stage. */
  readonly scene?: ReactNode;
  /** A question has a sentence of its own, and its options in the slider's place. */
  readonly sentence?: ReactNode;
  readonly options?: ReactNode;
}

/** The open lesson: in its own frame, or in the whole story view with the way back to it. */
export function LessonView(props: Props) {
  const lesson = useUi((state) => state.lesson);
  if (lesson === null || lesson.stops.length === 0) return <StoryView />;
  if (lesson.isOpen) return <Frame {...props} lesson={lesson} />;
  const aside = (
    <span className="lesson-aside">
      {lesson.endsPath === true ? <AfterPath {...props} lesson={lesson} /> : <WayBack to={lesson.index} />}
    </span>
  );
  return <StoryView aside={aside}>{props.scene}</StoryView>;
}

const NOTHING_LIT = new Set<never>();

/** One sentence, one picture and one button. */
function Frame({ lesson, scene = false, sentence, options, ...neighbours }: Props & { lesson: Lesson }) {
  const ownCaption = useUi((state) => state.ownCaption);
  const venue = useVenue();
  const navigation = useNavigation(lesson, neighbours);
  const stops = stopsOf(lesson);
  const { switches, points } = stops[lesson.index] ?? {};
  const answer = useAnswer(lesson);
  const isLast = lesson.index === stops.length - 1 && (lesson.endsPath === true || !neighbours.onward);
  return (
    <main
      className="story lesson"
      style={unitStyle(venue)}
      data-view="story"
      aria-label={say.lesson.screen}
      data-lesson=""
      data-last-stop={stops[lesson.index + 1]?.isKnown === false ? undefined : isLast}
      data-answer={answer?.kind}
      data-stops={stops.length}
      data-stop={lesson.move === null ? lesson.index + 1 : undefined}
    >
      {(ownCaption === null && sentence) || (
        <LessonSentence words={ownCaption ?? answer?.words ?? wordsOf(lesson)} />
      )}
      <Picture lesson={lesson} scene={scene} venue={venue} />
      <footer className="lesson-foot">
        <WayOut returnToRun={lesson.returnToRun} />
        {options ??
          (switches === undefined ? (
            <Track lesson={lesson} />
          ) : (
            <Switches switches={switches} story={lesson.run.id} />
          ))}
        <BackButton navigation={navigation} />
        {neighbours.onward !== null && <GoButton navigation={navigation} />}
      </footer>
      {lesson.move === null && <Pointer at={answer?.points ?? points} />}
    </main>
  );
}

function Picture({ lesson, scene, venue }: { lesson: Lesson; scene: ReactNode; venue: Venue }) {
  const state = useShown();
  const narrative = useNarrative(state);
  const { scenario, frame } = visibleRun(state);
  const composed = scenario && compose(scenario, frame, state, venue.isPhone);
  const stops = stopsOf(lesson);
  const [stop, next] = stops.slice(lesson.index);
  const showsPair = stop?.pairOf !== undefined && stops[lesson.move?.to ?? -1] === undefined;
  // The two runs are computed while the stop before them is read.
  const pairOf = stop?.pairOf ?? next?.pairOf;
  const stage =
    scene === false ? (
      <Body state={state} composed={composed} narrative={narrative} venue={venue} lit={NOTHING_LIT} />
    ) : (
      <div className="story-body">{scene}</div>
    );
  const hidesCluster = composed?.hidden.has('cluster') === true || composed?.shown === 'board';
  return (
    <>
      {hidesCluster && scene === false && <FaultTags frame={frame} />}
      <div
        data-pane={pointedPane(state)}
        className="lesson-picture"
        data-conceals={composed?.staging.conceals?.join(' ')}
      >
        <div inert>
          {pairOf !== undefined && <Pair key={pairOf} rule={pairOf} isShown={showsPair} />}
          {!showsPair && stage}
        </div>
      </div>
    </>
  );
}

/** Beside the way back, a path's last step leads on to the trade-off. */
function AfterPath({ lesson, ...neighbours }: Neighbours & { lesson: Lesson }) {
  const navigation = useNavigation(lesson, neighbours);
  return (
    <>
      <button
        type="button"
        className="btn"
        data-lesson-explore=""
        data-lesson-back=""
        onClick={navigation.back}
      >
        <ArrowLeft aria-hidden="true" />
        {say.lesson.backTo}
      </button>
      <GoButton navigation={navigation} />
    </>
  );
}

function WayOut({ returnToRun }: { returnToRun: Lesson['returnToRun'] }) {
  const { store } = usePage();
  return returnToRun === undefined ? (
    <button type="button" className="btn" data-lesson-explore="" onClick={() => showEverything(store)}>
      <Maximize2 aria-hidden="true" />
      {say.lesson.everything}
    </button>
  ) : (
    <button type="button" className="btn" data-lesson-leave="" onClick={returnToRun}>
      <X aria-hidden="true" />
      {say.lesson.leave}
    </button>
  );
}

function WayBack({ to }: { to: number }) {
  const { controller } = usePage();
  return (
    <button
      ref={keepFocus}
      type="button"
      className="btn btn-ink"
      data-lesson-explore=""
      onClick={() => void controller.retelling.then(() => goToStop(controller, to))}
    >
      <ArrowLeft aria-hidden="true" />
      {say.lesson.backTo}
    </button>
  );
}

function wordsOf(lesson: Lesson): string {
  const { caption = '', points } = toldStop(lesson) ?? {};
  const words = tellStory(lesson.run.id, caption);
  return points === undefined ? words : markCaption(words, points);
}
