import { Info } from 'lucide-react';
import { reportUrl } from '../../scenario/library/known-bugs.ts';
import { usePage } from '../state/context.ts';
import { nextRealBug, bugHref, realBugOf } from '../state/real-bugs.ts';
import type { RealBug } from '../state/real-bugs.ts';
import { bugsEn } from '../strings/en/bugs.ts';
import { lazyStrings } from '../strings/index.ts';
import { Button } from './controls.tsx';
import './real-bug.css';

const bugStrings = () => lazyStrings('bugs', bugsEn);

/** Links to the bug reports on which a story is based, if there are any. */
export function BugReports({ story }: { story: string }) {
  const bug = realBugOf(story);
  if (bug === null) return null;
  return (
    <span className="bug-reports">
      <span>{bugStrings().basedOn}</span>
      {bug.reports.map((report) => (
        <a key={report} href={reportUrl(report)} target="_blank" rel="noreferrer">
          {report}
        </a>
      ))}
    </span>
  );
}

/** The note under the header for a real bug that no switched-off rule reproduces: why it has no failing run, and a button to the next bug. */
export function UnreproducedBugNote({ story }: { story: string }) {
  const bug = realBugOf(story);
  const reasons: Partial<Record<string, string>> = bugStrings().noRule;
  const noRuleReason = reasons[story];
  if (bug === null || noRuleReason === undefined) return null;
  return (
    <div role="note" className="bug-note">
      <Info size={14} className="shrink-0 text-ink-3 max-tablet-sm:hidden" aria-hidden="true" />
      <p className="min-w-0 flex-1">{bugStrings().noBrokenRun(noRuleReason)}</p>
      <NextBugButton bug={bug} />
    </div>
  );
}

export function NextBugButton({ bug }: { bug: RealBug }) {
  const page = usePage();
  return (
    <Button look="ink" onClick={() => page.openFragment(bugHref(nextRealBug(bug)))}>
      {bugStrings().next}
    </Button>
  );
}

/** A button that plays a real bug's story as written, that is with the safety rule that fixes the bug. */
export function PlayWithBugFixButton({ bug: { story, rule } }: { bug: RealBug }) {
  const page = usePage();
  return (
    <Button onClick={() => page.openStory(story)}>
      {rule?.initially === 'off' ? bugStrings().playOwnFix : bugStrings().playFixed}
    </Button>
  );
}
