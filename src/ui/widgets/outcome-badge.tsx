import { Check, CircleDashed, Hourglass, OctagonX, TriangleAlert } from 'lucide-react';
import type { LucideIcon } from 'lucide-react';
import type { Outcome, RunResult } from '../../model/outcome.ts';
import type { RunWithOutcome } from '../narration/outcome-sections.ts';
import { usePage, useUi } from '../state/context.ts';
import { waitForStatusBadge, resultLabel } from '../state/outcome-labels.ts';
import { RUN_SCREEN } from '../state/screen.ts';
import { showTool } from '../state/tools.ts';
import { PopoverButton } from './popover-button.tsx';
import { lazyWithPrefetch } from './lazy-with-prefetch.ts';

const OutcomeCard = lazyWithPrefetch(async () => (await import('./outcome-card.tsx')).OutcomeCard);

/** The icon and colours of each result. The icons must differ, since a narrow header shows only the icon. */
const RESULT_STYLES: Readonly<Record<RunResult, { readonly Icon: LucideIcon; readonly tone: string }>> = {
  ok: { Icon: Check, tone: 'text-ink-2 [&>svg]:text-ok' },
  unjudged: { Icon: CircleDashed, tone: 'border-warn text-warn' },
  degraded: { Icon: TriangleAlert, tone: 'border-warn bg-warn-soft text-warn' },
  broken: { Icon: OctagonX, tone: 'border-bad bg-bad-soft text-bad' },
};
const NOT_BEGUN = { Icon: CircleDashed, tone: 'text-ink-2' };
const WAITING_STYLE = { Icon: Hourglass, tone: 'border-warn text-warn' };

export function badgeStyleOf(outcome: Outcome) {
  if (outcome.atMs === 0) return NOT_BEGUN;
  return waitForStatusBadge(outcome) === undefined ? RESULT_STYLES[outcome.result] : WAITING_STYLE;
}

interface BadgeProps {
  /** True if the badge is in a header, where a narrow page has room only for its icon. */
  readonly inHeader?: boolean;
}

/** A badge with a run's result in a few words. A click opens a card with the parts of the outcome. */
export function OutcomeBadge({
  run,
  inHeader = false,
  onChecks = null,
}: BadgeProps & { run: RunWithOutcome; onChecks?: (() => void) | null }) {
  const { outcome } = run;
  const { Icon, tone } = badgeStyleOf(outcome);
  const label = resultLabel(outcome);
  return (
    <PopoverButton
      card={(place) => <OutcomeCard {...place} run={run} onChecks={onChecks} />}
      className={`btn shrink-0 rounded-full ${inHeader ? 'max-laptop:px-[7px]' : ''} ${tone}`}
      title={label}
      data-result={outcome.result}
    >
      <Icon size={13} aria-hidden="true" />
      <span className={inHeader ? 'max-laptop:sr-only' : undefined}>{label}</span>
    </PopoverButton>
  );
}

/** The badge of the run that is open, at the playhead. */
export function RunBadge({ inHeader = false }: BadgeProps) {
  const { controller, store } = usePage();
  const { shown, scenario, isEmbedded } = useUi((state) => ({
    shown: state.shown,
    scenario: state.scenario,
    isEmbedded: state.embed !== null,
  }));
  // Show no result badge until the run's checks have started, a moment after the run appears.
  if (shown === null || scenario === null || shown.checks.length === 0) return null;
  const showChecks = () => {
    // Switch to the run's screen first, since the scenario builder has no tool panel.
    store.setState({ screen: RUN_SCREEN });
    showTool(controller, 'checks');
  };
  const run = { scenario, checks: shown.checks, outcome: shown.outcome };
  return <OutcomeBadge run={run} inHeader={inHeader} onChecks={isEmbedded ? null : showChecks} />;
}
