import { Check, TriangleAlert } from 'lucide-react';
import type { CheckRow } from '../../model/frame.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { firstViolations } from '../base/violations.ts';
import { splitTerms } from '../glossary/split.ts';
import { TextPiecesWithTerms } from '../glossary/term.tsx';
import { applyActionKeepingScript } from '../state/apply-click.ts';
import { usePage, useUiFields } from '../state/context.ts';
import { caveatTitle } from '../state/outcome-labels.ts';
import { useNames } from '../state/use-names.ts';
import { formatCount } from '../strings/format.ts';
import { say, tell, translateCheck } from '../strings/index.ts';
import type { TermId } from '../strings/terms.ts';
import { Button } from '../widgets/controls.tsx';
import { OutcomeSectionList } from '../widgets/outcome-card.tsx';
import { AlertsList } from './alerts-list.tsx';

/** Makes a scrolling area focusable. If nothing inside it can take the focus, the keyboard could not scroll it otherwise. */
function reachable(area: HTMLElement | null): void {
  area?.setAttribute('tabindex', '0');
}

/**
 * Lists every check with its number of evaluations, the first violations as links to their moments, the run's outcome, the caveats, the
 * active faults and the alerts.
 */
export function ChecksPanel() {
  const names = useNames();
  const { controller } = usePage();
  const { shown, marks, scenario } = useUiFields('shown', 'marks', 'scenario');
  const checks = shown?.checks ?? [];
  const seenTerms = new Set<TermId>();
  const faults = shown?.faults ?? [];
  const caveats = shown?.caveats ?? [];
  const violations = firstViolations(marks);
  return (
    <div className="h-full overflow-y-auto px-[14px] py-[10px]" ref={reachable} data-view="checks">
      {violations.map(({ mark, times }) => (
        <button
          key={`${mark.at}/${JSON.stringify(mark.says)}`}
          type="button"
          onClick={() => void controller.seek(mark.at)}
          className="mb-2 flex w-full items-baseline gap-3 rounded-md border border-bad bg-bad-soft px-3 py-2 text-left text-xs text-bad"
        >
          <span className="num shrink-0">{formatTimeToMs(mark.at)}</span>
          <span className="flex-1">{tell(mark.says, names)}</span>
          {times > 1 && <span className="num shrink-0">{say.checks.times(formatCount(times))}</span>}
        </button>
      ))}
      {shown !== null && scenario !== null && (
        <section aria-label={say.outcome.title} className="mb-3 text-xs">
          <OutcomeSectionList run={{ scenario, checks, outcome: shown.outcome }} />
          <p className="mt-2 text-ink-2">
            {shown.outcome.atRest ? say.outcome.atRest : say.outcome.notAtRest}
          </p>
        </section>
      )}
      {caveats.map((caveat) => (
        <p
          key={caveat.id}
          className="mb-2 rounded-md border border-warn bg-warn-soft px-3 py-2 text-xs text-warn"
        >
          <b className="block font-semibold">{caveatTitle(caveat, names)}</b>
          {tell(caveat.says, names)}
        </p>
      ))}
      {faults.length > 0 && (
        <>
          <h3 className="mb-1 text-xs font-semibold">{say.checks.faults}</h3>
          {faults.map((fault) => (
            <div key={fault.id} className="flex items-center gap-3 border-t border-hairline py-[5px] text-xs">
              <span className="flex-1">{tell(fault.says, names)}</span>
              <span className="num text-2xs text-ink-3">{formatTimeToMs(fault.since)}</span>
              <Button
                className="min-h-[24px]"
                onClick={() => void applyActionKeepingScript(controller, { do: 'heal', id: fault.id })}
              >
                {say.checks.heal}
              </Button>
            </div>
          ))}
        </>
      )}
      <AlertsList alerts={shown?.alerts ?? []} />
      <div className="my-2 flex items-end justify-between gap-4 text-2xs text-ink-3">
        <p className="max-w-[560px]">{say.checks.intro}</p>
        <span className="shrink-0">{say.checks.evaluations}</span>
      </div>
      <ul>
        {checks.map((check) => {
          const isViolated = check.violations > 0;
          return (
            <li key={check.id} className="flex items-center gap-3 border-t border-hairline py-[5px] text-xs">
              <CheckIcon check={check} hasCaveat={caveats.some((caveat) => caveat.check === check.id)} />
              <span className={`min-w-0 flex-1 ${isViolated ? 'font-semibold text-bad' : ''}`}>
                <TextPiecesWithTerms pieces={splitTerms(translateCheck(check.id, check.title), seenTerms)} />
              </span>
              <span className="num shrink-0 text-2xs text-ink-3">{tallyOf(check)}</span>
            </li>
          );
        })}
      </ul>
    </div>
  );
}

function CheckIcon({ check, hasCaveat }: { check: CheckRow; hasCaveat: boolean }) {
  if (check.violations > 0)
    return <TriangleAlert size={14} className="shrink-0 text-bad" aria-hidden="true" />;
  if (hasCaveat) return <TriangleAlert size={14} className="shrink-0 text-warn" aria-hidden="true" />;
  if (check.evaluations > 0) return <Check size={14} className="shrink-0 text-ok" aria-hidden="true" />;
  return (
    <span aria-hidden="true" className="mx-[4px] size-[6px] shrink-0 rounded-full border border-ink-3" />
  );
}

function tallyOf({ violations, evaluations }: CheckRow): string {
  if (violations > 0) return say.checks.violated(formatCount(violations));
  return evaluations > 0 ? formatCount(evaluations) : say.checks.never;
}
