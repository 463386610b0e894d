import { outcomeTextSectionsOf } from '../narration/outcome-sections.ts';
import type { RunWithOutcome } from '../narration/outcome-sections.ts';
import { say } from '../strings/index.ts';
import { Button } from './controls.tsx';
import type { PopoverAnchorProps } from './popover-button.tsx';
import { FloatingCard } from './floating-card.tsx';
import { NoBreakText } from './no-break-text.tsx';

/** Lists the parts of a run's outcome, such as safety, service, delivery and what was not judged, each in a few sentences. */
export function OutcomeSectionList({ run }: { run: RunWithOutcome }) {
  return (
    <dl className="grid grid-cols-[auto_1fr] gap-x-4 gap-y-2">
      {outcomeTextSectionsOf(run).map(({ id, sentences }) => (
        <div key={id} className="contents" data-outcome-part={id}>
          <dt className="font-semibold">{say.outcome.parts[id]}</dt>
          <dd className="min-w-0 break-words text-ink-2">
            <NoBreakText words={sentences.join(say.story.space)} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

export function OutcomeCard({
  run,
  onChecks,
  ...place
}: PopoverAnchorProps & { run: RunWithOutcome; onChecks: (() => void) | null }) {
  const words = say.outcome;
  return (
    <FloatingCard
      {...place}
      label={words.title}
      className="max-h-(--radix-popover-content-available-height) w-[400px] max-w-[calc(100vw-16px)] overflow-y-auto p-3 text-xs"
    >
      <OutcomeSectionList run={run} />
      <div className="mt-3 flex items-center justify-between gap-3 border-t border-hairline pt-2 text-ink-2">
        {run.outcome.atRest ? words.atRest : words.notAtRest}
        {onChecks !== null && (
          <Button
            className="shrink-0"
            onClick={() => {
              place.onClose();
              onChecks();
            }}
          >
            {words.toChecks}
          </Button>
        )}
      </div>
    </FloatingCard>
  );
}
