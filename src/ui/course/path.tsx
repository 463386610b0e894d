import { ChevronRight } from 'lucide-react';
import { DESIGN_IDS } from '../../scenario/library/designs.ts';
import { BreakScreen } from '../breaking/break-screen.tsx';
import { LessonView } from '../lesson/lesson-view.tsx';
import { usePage, useUi } from '../state/context.ts';
import type { Screen } from '../state/screen.ts';
import { say } from '../strings/index.ts';
import { Parts, PartsHeader, useRoomInHeader } from './parts-header.tsx';
import './course.css';

/** A step of How it works: a lesson, under the names of the five steps. */
export function Path({
  screen: { design, step, brokenRule },
}: {
  screen: Extract<Screen, { kind: 'path' }>;
}) {
  const page = usePage();
  const { isEmbedded, story } = useUi(({ embed, lesson }) => ({
    isEmbedded: embed !== null,
    story: lesson?.run.id,
  }));
  const isInHeader = useRoomInHeader() && !isEmbedded;
  const words = say.paths;
  const names = Object.values(words.steps[design]);
  const { name } = say.stories.designs[design];
  const following = names[step];
  const nextDesign = DESIGN_IDS[DESIGN_IDS.indexOf(design) + 1] ?? 'rawkv-cdc';
  const next =
    following === undefined
      ? { label: words.nextDesign, open: () => page.openStep({ design: nextDesign, step: 1 }) }
      : { label: words.nextStep(following), open: () => page.openStep({ design, step: step + 1 }) };
  const toTradeOff = { label: say.tradeOff.fromPath, open: () => page.openFragment(`#/${story}?vary`) };
  const steps = (
    <div
      className="course-steps"
      data-path={design}
      data-path-step={step}
      data-row={!isInHeader || undefined}
    >
      <Parts
        label={words.title}
        names={names}
        current={step - 1}
        onEnter={(index) => page.openStep({ design, step: index + 1 })}
      />
      <button
        type="button"
        className="btn btn-ghost"
        data-path-next=""
        aria-label={next.label}
        title={next.label}
        onClick={next.open}
      >
        <ChevronRight size={15} aria-hidden="true" />
      </button>
    </div>
  );
  return (
    <>
      {!isEmbedded && <PartsHeader title={isInHeader ? words.of(name) : name}>{steps}</PartsHeader>}
      {!isInHeader && steps}
      {brokenRule === null ? (
        <LessonView
          onward={following === undefined ? toTradeOff : next}
          openPrevious={step === 1 ? undefined : () => page.openStep({ design, step: step - 1 }, Infinity)}
        />
      ) : (
        <BreakScreen key={brokenRule} rule={brokenRule} header={false} />
      )}
    </>
  );
}
