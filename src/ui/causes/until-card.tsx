import { useState } from 'react';
import type { SubmitEvent } from 'react';
import type { RunCondition, StopConditionMetric } from '../../model/condition.ts';
import type { RegionId } from '../../model/ids.ts';
import { regionOfRef } from '../base/refs.ts';
import { STOP_CONDITION_METRICS } from '../../model/condition.ts';
import { parseDuration, type SimTime } from '../../model/time.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { type Countdown, countdownsIn } from './countdowns.ts';
import { applyActionKeepingScript } from '../state/apply-click.ts';
import { usePage, useUi } from '../state/context.ts';
import { loadPauseUntil, runToTime, skipToTime } from '../state/run-to-time.ts';
import { say } from '../strings/index.ts';
import { Select, Button } from '../widgets/controls.tsx';
import type { PopoverAnchorProps } from '../widgets/popover-button.tsx';
import { FloatingCard } from '../widgets/floating-card.tsx';

/** The values of the fields in the "Run until" popup. */
interface Choice {
  readonly kind: 'time' | 'countdown' | 'caption' | 'leader' | 'region' | 'violation' | 'lag' | 'log';
  readonly time: string;
  readonly countdown: string | undefined;
  readonly lag: StopConditionMetric;
  readonly ms: string;
  readonly words: string;
}

type Change = (change: Partial<Choice>) => void;

/**
 * A popup card that asks up to which time or condition the run should go. If a click on a timer's countdown opened it, `countdown` is that
 * timer's id, and the card starts with "until this timer expires" selected.
 */
export function RunUntilCard({ countdown, ...place }: PopoverAnchorProps & { countdown?: string }) {
  return (
    <FloatingCard
      {...place}
      label={say.until.title}
      align="start"
      className="w-[340px] max-w-[95vw] p-[12px]"
    >
      <Ask offered={countdown} onClose={place.onClose} />
    </FloatingCard>
  );
}

/** Returns the time or the condition that a choice means, or else the sentence that says what is wrong with it. */
function goalOf(
  choice: Choice,
  region: RegionId | null,
  countdown?: Countdown,
): SimTime | RunCondition | string {
  const { kind } = choice;
  const withinRun = (at: SimTime | null | undefined) => ((at ?? Infinity) <= LIMITS.untilUs ? at : null);
  const [aboveMs, words] = [Number(choice.ms), choice.words.trim()];
  if (kind === 'time') return withinRun(parseDuration(choice.time)) ?? say.until.badTime;
  if (kind === 'countdown') return withinRun(countdown?.endsAt) ?? say.until.beyondHour;
  if (kind === 'lag') return aboveMs >= 1 ? { on: kind, of: choice.lag, aboveMs } : say.until.badLag;
  if (kind === 'log') return words === '' ? say.until.badWords : { on: kind, words };
  if (kind === 'violation' || kind === 'caption') return { on: kind };
  return { on: 'leader', region: kind === 'region' ? region : null };
}

function Ask({ offered, onClose }: { offered: string | undefined; onClose: () => void }) {
  const { controller, crashed } = usePage();
  const { region, shown } = useUi((state) => ({ region: regionOfRef(state.selection), shown: state.shown }));
  const firstKind = region === null ? 'leader' : 'region';
  const [choice, setChoice] = useState<Choice>({
    kind: offered === undefined ? firstKind : 'countdown',
    time: '',
    countdown: offered,
    lag: 'checkpoint',
    ms: '1000',
    words: '',
  });
  const [problem, setProblem] = useState('');
  const change: Change = (fields) => {
    setChoice({ ...choice, ...fields });
    setProblem('');
  };
  const { kind } = choice;
  const countdowns = shown === null ? [] : countdownsIn(shown);
  const countdown = countdowns.find(({ id }) => id === choice.countdown) ?? countdowns[0];
  const goal = goalOf(choice, region, countdown);
  const skipTo = useUi((state) =>
    typeof goal === 'number' && loadPauseUntil(state, goal) !== null ? goal : null,
  );
  const start = (work: Promise<unknown>) => {
    onClose();
    work.catch(crashed);
  };
  const runToCondition = async (condition: RunCondition) => {
    const met = await controller.runUntil(condition);
    controller.toast('info', met.ok ? say.until.met(met.value) : met.error);
  };
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    if (typeof goal === 'string') setProblem(goal);
    else start(typeof goal === 'number' ? runToTime(controller, goal) : runToCondition(goal));
  };
  const option = (id: Choice['kind'], label: string) => (
    <label className="flex min-h-[26px] items-center gap-2 text-xs">
      <input
        type="radio"
        name="until"
        checked={kind === id}
        onChange={() => change({ kind: id })}
        className="accent-[var(--accent)]"
      />
      {label}
    </label>
  );
  const textField = (field: 'time' | 'words', label: string, placeholder: string) => (
    <input
      aria-label={label}
      placeholder={placeholder}
      value={choice[field]}
      onChange={(event) => change({ [field]: event.target.value })}
      className="field mb-1 ml-[21px]"
    />
  );
  return (
    <form onSubmit={submit} className="flex flex-col" noValidate>
      <p className="chart-voice mb-1 text-[17px]">{say.until.title}</p>
      {option('time', say.until.time)}
      {kind === 'time' && textField('time', say.until.whichTime, '90s, 30m, 1h')}
      {countdown !== undefined && option('countdown', say.until.countdown)}
      {countdown !== undefined && kind === 'countdown' && (
        <CountdownFields all={countdowns} chosen={countdown} change={change} />
      )}
      {option('leader', say.until.leader)}
      {region !== null && option('region', say.until.leaderOf(region))}
      {option('caption', say.until.caption)}
      {option('violation', say.until.violation)}
      {option('lag', say.until.lag)}
      {kind === 'lag' && <LagFields choice={choice} change={change} />}
      {option('log', say.until.log)}
      {kind === 'log' && textField('words', say.until.words, say.until.words)}
      <div className="mt-2 flex items-center justify-end gap-3">
        <span className="text-2xs text-warn" role="alert">
          {problem}
        </span>
        {skipTo !== null && (
          <Button title={say.until.skipHint} onClick={() => start(skipToTime(controller, skipTo))}>
            {say.until.skip}
          </Button>
        )}
        <Button type="submit" look="ink">
          {say.until.go}
        </Button>
      </div>
    </form>
  );
}

function CountdownFields({
  all,
  chosen,
  change,
}: {
  all: readonly Countdown[];
  chosen: Countdown;
  change: Change;
}) {
  const { controller } = usePage();
  const { shortening } = chosen;
  return (
    <>
      <Select
        aria-label={say.until.whichCountdown}
        value={chosen.id}
        options={all.map(({ id }) => id)}
        labelOf={(id) => all.find((each) => each.id === id)?.words ?? id}
        onChange={(countdown) => change({ countdown })}
        className="field mb-1 ml-[21px] min-w-0"
      />
      {shortening !== null && (
        <Button
          className="mb-1 ml-[21px]"
          onClick={() => void applyActionKeepingScript(controller, shortening)}
        >
          {say.until.shorten(shortening.name, shortening.value)}
        </Button>
      )}
    </>
  );
}

function LagFields({ choice: { lag, ms }, change }: { choice: Choice; change: Change }) {
  return (
    <div className="mb-1 ml-[21px] flex items-center gap-2">
      <Select
        aria-label={say.until.which}
        value={lag}
        options={STOP_CONDITION_METRICS}
        labelOf={(id) => say.until.lags[id]}
        onChange={(id) => change({ lag: id })}
        className="field min-w-0 flex-1"
      />
      <input
        aria-label={say.until.ms}
        inputMode="numeric"
        value={ms}
        onChange={(event) => change({ ms: event.target.value })}
        className="field num w-[68px] text-right"
      />
      <span className="text-2xs text-ink-3">{say.until.ms}</span>
    </div>
  );
}
