import { Check } from 'lucide-react';
import type { MouseEvent } from 'react';
import { say } from '../strings/index.ts';
import { CHAPTERS } from '../../scenario/library/chapters.ts';
import { finishedChapters, nextChapter } from './progress.ts';
import { Thumbnail } from './gallery/thumbnail.tsx';

/** A link to the address that the page already has would do nothing, but it is meant to begin the chapter again. */
function reopen({ currentTarget }: MouseEvent<HTMLAnchorElement>): void {
  if (currentTarget.hash === location.hash) window.dispatchEvent(new HashChangeEvent('hashchange'));
}

/** The course in one strip: a number for each chapter, and the way on for whoever has begun. */
export function CourseStrip() {
  const finished = finishedChapters();
  const next = nextChapter();
  const words = say.course;
  return (
    <section aria-labelledby="course-title" className="course-strip">
      <CourseTitle next={next} />
      <ol>
        {CHAPTERS.map(({ id }, index) => {
          const name = words.chapter(index + 1, CHAPTERS.length, words.chapters[id].title);
          return (
            <li key={id}>
              <a
                href={`#/course/${index + 1}`}
                onClick={reopen}
                title={name}
                aria-label={finished.has(id) ? `${name}, ${words.done}` : name}
                aria-current={next === index + 1 ? 'step' : undefined}
                data-finished={finished.has(id)}
              >
                {finished.has(id) ? <Check size={13} aria-hidden="true" /> : index + 1}
              </a>
            </li>
          );
        })}
      </ol>
      <Onward next={next} hasBegun={finished.size > 0} />
    </section>
  );
}

/** The ten chapters as cards, each with its question. */
export function CourseCards() {
  const finished = finishedChapters();
  const next = nextChapter();
  const words = say.course;
  return (
    <section aria-labelledby="course-title">
      <div className="mb-3 flex flex-wrap items-center justify-between gap-2">
        <CourseTitle next={next} />
        <Onward next={next} hasBegun={finished.size > 0} />
      </div>
      <ol className="grid grid-cols-1 gap-x-3 gap-y-1 min-[600px]:grid-cols-3 min-[600px]:gap-y-3 min-[940px]:grid-cols-5">
        {CHAPTERS.map(({ id, story }, index) => (
          <li key={id}>
            <a
              href={`#/course/${index + 1}`}
              onClick={reopen}
              className={`flex h-full flex-col overflow-hidden rounded-xl border hover:border-ink-3 ${next === index + 1 ? 'border-accent' : 'border-line'}`}
            >
              <span className="max-[599px]:hidden">
                <Thumbnail id={story} />
              </span>
              <span className="flex items-center gap-2 px-3 pt-2 text-xs font-semibold">
                <span
                  className={`flex size-5 shrink-0 items-center justify-center rounded-full text-2xs text-on-ink ${finished.has(id) ? 'bg-ok' : 'bg-ink'}`}
                >
                  {finished.has(id) ? <Check size={12} aria-label={words.done} /> : index + 1}
                </span>
                {words.chapters[id].title}
              </span>
              <span className="chart-voice px-3 pb-2 text-[15px] leading-[20px] text-ink-2">
                {words.chapters[id].teaser}
              </span>
            </a>
          </li>
        ))}
      </ol>
    </section>
  );
}

function CourseTitle({ next }: { next: number | null }) {
  const words = say.course;
  return (
    <div>
      <h3 id="course-title" className="text-[14px] font-semibold">
        {words.title}
      </h3>
      <p className="text-xs text-ink-2">{next === null ? words.finished : words.about}</p>
    </div>
  );
}

function Onward({ next, hasBegun }: { next: number | null; hasBegun: boolean }) {
  if (next === null) return null;
  return (
    <a className="btn btn-ink" href={`#/course/${next}`} onClick={reopen}>
      {hasBegun ? say.course.resume(next) : say.course.begin}
    </a>
  );
}
