import { useState } from 'react';
import type { SubmitEvent } from 'react';
import type { RunCondition, StopConditionMetric } from '../../model/condition.ts';
import { regionOfRef } from '../base/refs.ts';
import { STOP_CONDITION_METRICS } from '../../model/condition.ts';
import { parseDuration } from '../../model/time.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { countdownsIn } from '../causes/countdowns.ts';
import { applyActionKeepingScript } from '../state/apply-click.ts';
import { usePage, useUi } from '../state/context.ts';
import { loadPauseUntil, runToTime, skipToTime } from '../state/run-to-time.ts';
import { say } from '../strings/index.ts';
import type { PopoverAnchorProps } from '../widgets/popover-button.tsx';
import { FloatingCard } from '../widgets/floating-card.tsx';

type Kind = 'time' | 'countdown' | 'caption' | 'leader' | 'region' | 'violation' | 'lag' | 'log';

/** A popup card that asks up to which time or condition the run should go. `countdown` is the id of the one to offer first. */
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

function Ask({ offered, onClose }: { offered: string | undefined; onClose: () => void }) {
  const { controller, crashed } = usePage();
  const { region, shown } = useUi((state) => ({ region: regionOfRef(state.selection), shown: state.shown }));
  const firstKind = region === null ? 'leader' : 'region';
  const [kind, setKind] = useState<Kind>(offered === undefined ? firstKind : 'countdown');
  const [time, setTime] = useState('');
  const [countdownId, setCountdownId] = useState(offered);
  const countdowns = shown === null ? [] : countdownsIn(shown);
  const countdown = countdowns.find(({ id }) => id === countdownId) ?? countdowns[0];
  const isTimed = kind === 'time' || kind === 'countdown';
  const wantedAt = kind === 'time' ? parseDuration(time) : (countdown?.endsAt ?? null);
  const at = isTimed && wantedAt !== null && wantedAt <= LIMITS.untilUs ? wantedAt : null;
  const canSkip = useUi((state) => at !== null && loadPauseUntil(state, at) !== null);
  const shortening = kind === 'countdown' ? (countdown?.shortening ?? null) : null;
  const start = (work: Promise<unknown>) => {
    onClose();
    work.catch(crashed);
  };
  const go = (condition: RunCondition) =>
    start(
      controller
        .runUntil(condition)
        .then((met) => controller.toast('info', met.ok ? say.until.met(met.value) : met.error)),
    );
  const [lag, setLag] = useState<StopConditionMetric>('checkpoint');
  const [ms, setMs] = useState('1000');
  const [words, setWords] = useState('');
  const [problem, setProblem] = useState('');
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const aboveMs = Number(ms);
    if (at !== null) start(runToTime(controller, at));
    else if (isTimed) setProblem(say.until[kind === 'time' ? 'badTime' : 'beyondHour']);
    else if (kind === 'lag' && !(aboveMs >= 1)) setProblem(say.until.badLag);
    else if (kind === 'log' && words.trim() === '') setProblem(say.until.badWords);
    else if (kind === 'lag') go({ on: 'lag', of: lag, aboveMs });
    else if (kind === 'log') go({ on: 'log', words: words.trim() });
    else if (kind === 'violation' || kind === 'caption') go({ on: kind });
    else go({ on: 'leader', region: kind === 'region' ? region : null });
  };
  const conditionOption = (id: Kind, label: string) => (
    <label className="flex min-h-[26px] items-center gap-2 text-xs">
      <input
        type="radio"
        name="until"
        checked={kind === id}
        onChange={() => setKind(id)}
        className="accent-[var(--accent)]"
      />
      {label}
    </label>
  );
  return (
    <form onSubmit={submit} className="flex flex-col" noValidate>
      <p className="chart-voice mb-1 text-[17px]">{say.until.title}</p>
      {conditionOption('time', say.until.time)}
      {kind === 'time' && (
        <input
          aria-label={say.until.whichTime}
          placeholder="90s, 30m, 1h"
          value={time}
          onChange={(event) => setTime(event.target.value)}
          className="field num mb-1 ml-[21px]"
        />
      )}
      {countdown !== undefined && conditionOption('countdown', say.until.countdown)}
      {countdown !== undefined && kind === 'countdown' && (
        <select
          aria-label={say.until.whichCountdown}
          value={countdown.id}
          onChange={(event) => setCountdownId(event.target.value)}
          className="field mb-1 ml-[21px] min-w-0"
        >
          {countdowns.map(({ id, words: name }) => (
            <option key={id} value={id}>
              {name}
            </option>
          ))}
        </select>
      )}
      {shortening !== null && (
        <button
          type="button"
          className="btn mb-1 ml-[21px]"
          onClick={() => void applyActionKeepingScript(controller, shortening)}
        >
          {say.until.shorten(shortening.name, shortening.value)}
        </button>
      )}
      {conditionOption('leader', say.until.leader)}
      {region !== null && conditionOption('region', say.until.leaderOf(region))}
      {conditionOption('caption', say.until.caption)}
      {conditionOption('violation', say.until.violation)}
      {conditionOption('lag', say.until.lag)}
      {kind === 'lag' && (
        <div className="mb-1 ml-[21px] flex items-center gap-2">
          <select
            aria-label={say.until.which}
            value={lag}
            onChange={(event) =>
              setLag(STOP_CONDITION_METRICS.find((each) => each === event.target.value) ?? lag)
            }
            className="field min-w-0 flex-1"
          >
            {STOP_CONDITION_METRICS.map((id) => (
              <option key={id} value={id}>
                {say.until.lags[id]}
              </option>
            ))}
          </select>
          <input
            aria-label={say.until.ms}
            inputMode="numeric"
            value={ms}
            onChange={(event) => setMs(event.target.value)}
            className="field num w-[68px] text-right"
          />
          <span className="text-2xs text-ink-3">{say.until.ms}</span>
        </div>
      )}
      {conditionOption('log', say.until.log)}
      {kind === 'log' && (
        <input
          aria-label={say.until.words}
          placeholder={say.until.words}
          value={words}
          onChange={(event) => setWords(event.target.value)}
          className="field mb-1 ml-[21px]"
        />
      )}
      <div className="mt-2 flex items-center justify-end gap-3">
        <span className="text-2xs text-warn" role="alert">
          {problem}
        </span>
        {canSkip && at !== null && (
          <button
            type="button"
            className="btn"
            title={say.until.skipHint}
            onClick={() => start(skipToTime(controller, at))}
          >
            {say.until.skip}
          </button>
        )}
        <button type="submit" className="btn btn-ink">
          {say.until.go}
        </button>
      </div>
    </form>
  );
}
