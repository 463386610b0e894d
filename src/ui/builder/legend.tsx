import type { Outcome } from '../../model/outcome.ts';
import { furthestBehind } from '../../model/outcome.ts';
import { US_PER_MS } from '../../model/time.ts';
import { endsTooSoon } from '../../scenario/document/parting.ts';
import { tellDifference } from '../narration/tell-difference.ts';
import { brief, seconds } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { sayLong } from '../strings/long.ts';
import { TimersSwitch } from '../widgets/timers-switch.tsx';
import { useBuilder } from './context.ts';

/** In ms. Writes that still wait count with their age. */
const FIGURES = {
  write: ({ service }) => service.latency?.p50Ms,
  slowest: ({ service }) => service.latency?.maxMs,
  gap: ({ service }) => service.withoutServiceMs,
  lag: ({ delivery }) => furthestBehind(delivery, 'changefeed')?.lagMs,
} satisfies Record<string, (outcome: Outcome) => number | null | undefined>;

const spanOf = (ms: number) => (ms === 0 ? seconds(0) : brief(ms * US_PER_MS));

/** What the curves are, with their figures now and before the last edit. */
export function Legend() {
  const { drawn, former, scenario, session } = useBuilder();
  const words = sayLong().builder;
  const valuesOf = (id: keyof typeof FIGURES) =>
    [drawn, former].map((run) => (run === null ? null : (FIGURES[id](run.outcome) ?? null)));
  const figure = (id: keyof typeof FIGURES, name: string) => {
    const [value = null, was = null] = valuesOf(id);
    return (
      <span data-figure={id}>
        {name} <b className="num">{value === null ? '–' : spanOf(value)}</b>
        {was !== null && <small>{words.was(spanOf(was))}</small>}
      </span>
    );
  };
  return (
    <div className="builder-figures">
      <p className="builder-legend" aria-live="polite">
        {figure('write', words.medianWrite)}
        {figure('slowest', words.slowestWrite)}
        {valuesOf('gap').some((ms) => ms !== null && ms > 0) && figure('gap', words.withoutService)}
        {valuesOf('lag')[0] !== null && figure('lag', words.lag)}
      </p>
      <TimersSwitch scenario={scenario} onSwitch={(timers) => session.switchTimers(timers)} />
    </div>
  );
}

/** What the last edit changed, and the key to the dashed run. The line keeps its place while there is nothing to say. */
export function Change() {
  const { effects, sideEffect, isRunning, drawn, former } = useBuilder();
  const isTooSoon =
    drawn !== null && former !== null && endsTooSoon(former.scenario, drawn.scenario, drawn.outcome);
  const isKnown = effects !== null && effects !== 'pending' && !isRunning;
  return (
    <p className="builder-change">
      {former !== null && <span className="builder-former">{sayLong().builder.former}</span>}
      <output className="builder-also">{sideEffect !== null && sayLong().builder.also[sideEffect]}</output>
      {effects === 'pending' && !isRunning && <span className="builder-note">{say.difference.pending}</span>}
      <span aria-live="polite" data-effects={isKnown ? effects.length : undefined}>
        {isKnown && tellDifference(effects, 'edit', isTooSoon)}
      </span>
    </p>
  );
}
