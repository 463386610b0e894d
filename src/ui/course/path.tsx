import { DESIGN_IDS } from '../../scenario/library/designs.ts';
import { BreakScreen } from '../breaking/break-screen.tsx';
import { usePage, useUi } from '../state/context.ts';
import { StoryView } from '../story/story-view.tsx';
import { say } from '../strings/index.ts';
import { Parts, PartsHeader, useRoomInHeader } from './parts-header.tsx';
import './course.css';
import type { Screen } from '../state/screen.ts';

/** A step of How it works: the story view or a broken rule, under a panel with the step's line. */
export function Path({ screen }: { screen: Extract<Screen, { kind: 'path' }> }) {
  const page = usePage();
  const isEmbedded = useUi(({ embed }) => embed !== null);
  const isInHeader = useRoomInHeader() && !isEmbedded;
  const { design, step, brokenRule } = screen;
  const words = say.paths;
  const steps: readonly { name: string; line: string; tryIt?: string }[] = Object.values(words.steps[design]);
  const { name } = say.stories.designs[design];
  const [own, following] = [steps[step - 1], steps[step]];
  const next =
    following === undefined
      ? { design: DESIGN_IDS[DESIGN_IDS.indexOf(design) + 1] ?? 'rawkv-cdc', step: 1 }
      : { design, step: step + 1 };
  const onward = following === undefined ? words.nextDesign : words.nextStep(following.name);
  const parts = (
    <Parts
      label={words.title}
      names={steps.map((each) => each.name)}
      current={step - 1}
      onEnter={(index) => page.openStep({ design, step: index + 1 })}
    />
  );
  return (
    <>
      {!isEmbedded && <PartsHeader title={isInHeader ? words.of(name) : name}>{parts}</PartsHeader>}
      <section className="course-panel" data-path={design} data-path-step={step} aria-label={words.title}>
        {!isInHeader && parts}
        <p>
          {own?.line} <b>{own?.tryIt}</b>
        </p>
        {isInHeader && brokenRule === null && (
          <button type="button" className="btn" onClick={() => page.openStep(screen)}>
            {words.again}
          </button>
        )}
        {following === undefined && (
          <a className="btn" data-path-vary="" href={`#/${screen.run.id}?vary`}>
            {isInHeader ? say.tradeOff.fromPath : say.tradeOff.name}
          </a>
        )}
        <button type="button" className="btn btn-ink" data-path-next="" onClick={() => page.openStep(next)}>
          {isInHeader ? onward : words.next}
        </button>
      </section>
      {brokenRule === null ? (
        <StoryView />
      ) : (
        <BreakScreen key={brokenRule} rule={brokenRule} header={false} />
      )}
    </>
  );
}
