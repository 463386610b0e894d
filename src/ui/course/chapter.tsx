import { useEffect, useLayoutEffect } from 'react';
import { must } from '../../base/assert.ts';
import { samePlain } from '../../base/same.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { brokenRuleOf, partOfChapter, withBrokenRule, withPhase } from '../state/screen.ts';
import { CHAPTER_PARTS, CHAPTERS } from '../../scenario/library/chapters.ts';
import type { Chapter as ChapterSpec, ChapterPart } from '../../scenario/library/chapters.ts';
import { Parts, PartsHeader, useRoomInHeader } from './parts-header.tsx';
import { finishChapter } from './progress.ts';
import { actAlone } from '../state/act-alone.ts';
import { moveCommand, restoreScript } from '../state/command-edits.ts';
import { usePage, useUi } from '../state/context.ts';
import { say, tellStory } from '../strings/index.ts';
import { BreakScreen } from '../breaking/break-screen.tsx';
import { StoryView } from '../story/story-view.tsx';
import { Predict } from './predict.tsx';
import { WriteScene } from './write-scene.tsx';
import { LessonView } from '../lesson/lesson-view.tsx';
import { openChapterLesson } from './chapter-lessons.ts';
import './course.css';

/** A chapter of the course. Watch and Predict are lessons, and Do is the story view under a panel with its task. */
export function Chapter({ number }: { number: number }) {
  const { controller, store } = usePage();
  const chapter = must(CHAPTERS[number - 1], 'a chapter');
  const screen = useUi((state) => state.screen);
  const [part, breaking] = [partOfChapter(screen), brokenRuleOf(screen)];
  const scene = chapter.id === 'write' && <WriteScene isYours={part === 'do'} />;
  const words = say.course;
  // Until the guess, Show everything does not play beyond the question either.
  useLayoutEffect(() => {
    if (screen.kind === 'chapter' && (screen.phase === 'watching' || screen.phase === 'guessing'))
      store.setState({ holdAt: chapter.askedAt });
    return () => store.setState({ holdAt: null });
  }, [store, screen, chapter]);
  useEffect(() => {
    if (part === 'break') finishChapter(chapter.id);
  }, [part, chapter]);

  /** Every part begins from the story as it was written, whatever the reader has done to it. */
  const enter = async (next: ChapterPart, how: 'play' | 'jump' = 'jump') => {
    if (next === 'watch' || next === 'predict') {
      openChapterLesson(controller, number, next === 'watch' ? 'watching' : 'guessing', how);
      return;
    }
    store.setState({
      screen: withPhase(withBrokenRule(screen, next === 'break' ? chapter.rule : null), 'doing'),
      lesson: null,
    });
    controller.pause();
    void restoreScript(controller);
    await controller.seek(chapter.taskAt);
  };

  const title = words.chapter(number, CHAPTERS.length, words.chapters[chapter.id].title);
  const header = <ChapterHeader title={title} part={part} onEnter={(next) => void enter(next)} />;
  if (breaking !== null) {
    const isLast = number === CHAPTERS.length;
    const onward = (
      <a className="btn btn-ink" href={isLast ? '#/course' : `#/course/${number + 1}`}>
        {isLast ? words.finish : words.next}
      </a>
    );
    const above = (
      <>
        {header}
        <section className="course-panel" data-part={part} aria-label={words.names[part]}>
          <p>{words.chapters[chapter.id].breaks}</p>
          <LeadsTo chapter={chapter} />
        </section>
      </>
    );
    return (
      <BreakScreen key={breaking} rule={breaking} story={chapter.brokenIn} header={above} onward={onward} />
    );
  }
  return (
    <>
      {header}
      {part === 'watch' && (
        <LessonView
          scene={scene}
          onward={{ label: words.toQuestion, open: () => void enter('predict', 'play') }}
        />
      )}
      {part === 'predict' && (
        <Predict
          chapter={chapter}
          scene={scene}
          back={() => void enter('watch')}
          onward={() => void enter('do')}
        />
      )}
      {part === 'do' && (
        <>
          <section
            className="course-panel"
            data-part={part}
            data-scene={scene !== false || undefined}
            aria-label={words.names[part]}
          >
            <Task chapter={chapter} restart={() => enter('do')} onward={() => void enter('break')} />
          </section>
          <StoryView>{scene}</StoryView>
        </>
      )}
    </>
  );
}

function LeadsTo({ chapter: { id, leadsTo } }: { chapter: ChapterSpec }) {
  const texts = say.course.chapters[id];
  if (leadsTo === undefined || !('leadsTo' in texts)) return null;
  return (
    <nav className="course-onward" aria-label={texts.leadsTo}>
      {texts.leadsTo}
      {leadsTo.map((story) => (
        <a key={story} href={`#/${story}`}>
          {tellStory(story, libraryDoc(story)?.title ?? story)}
        </a>
      ))}
    </nav>
  );
}

/** The header with the four parts, which a narrow page has in a row of their own. */
function ChapterHeader({
  title,
  part,
  onEnter,
}: {
  title: string;
  part: ChapterPart;
  onEnter: (part: ChapterPart) => void;
}) {
  const isWide = useRoomInHeader();
  const words = say.course;
  const parts = (
    <Parts
      label={words.parts}
      names={CHAPTER_PARTS.map((each) => words.names[each])}
      current={CHAPTER_PARTS.indexOf(part)}
      onEnter={(index) => onEnter(CHAPTER_PARTS[index] ?? 'watch')}
    />
  );
  return (
    <>
      <PartsHeader title={title}>{parts}</PartsHeader>
      {!isWide && (
        <div className="flex shrink-0 justify-center border-b border-line bg-panel py-[2px]">{parts}</div>
      )}
    </>
  );
}

interface TaskProps {
  readonly chapter: ChapterSpec;
  readonly restart: () => Promise<void>;
  readonly onward: () => void;
}

function Task({ chapter, restart, onward }: TaskProps) {
  const { controller, store } = usePage();
  const { id, task } = chapter;
  const { isChanged, isMet } = useUi(({ scenario, commands, shown }) => ({
    isChanged: !samePlain(commands, scenario?.commands),
    isMet: shown !== null && (chapter.isDone?.(shown) ?? true),
  }));
  const isDone = isChanged && isMet;
  const words = say.course;
  const texts = words.chapters[id];
  const show = async () => {
    const { signal } = controller.run.store;
    if (isChanged) await restart();
    if (signal.aborted) return;
    if ('act' in task) for (const action of task.act) await actAlone(controller, action);
    else
      await moveCommand(
        controller,
        store.getState().commands.findIndex((command) => command.do === task.move),
        task.to,
      );
  };
  return (
    <>
      <p aria-live="polite">{isDone && 'taskDone' in texts ? texts.taskDone : texts.task}</p>
      {!isDone && (
        <button type="button" className="btn" onClick={() => void show()}>
          {words.doIt}
        </button>
      )}
      <button type="button" className={isDone ? 'btn btn-ink' : 'btn'} onClick={onward}>
        {words.toBreak}
      </button>
    </>
  );
}
