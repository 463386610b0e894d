import { endsTooSoonAfterDivergence } from '../../scenario/document/divergence.ts';
import { describeRunDifference } from '../narration/describe-difference.ts';
import { commandAt } from '../narration/side-effects.ts';
import { useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { useBuilder } from './context.ts';
import { METRIC_FORMATTERS, hasCommandsOrOutages } from './metrics.ts';

/** The legend of the builder's chart, with each metric's value now and before the last edit. */
export function Legend() {
  const { drawn, former } = useBuilder();
  const strings = say.builder;
  const valuesOf = (id: keyof typeof METRIC_FORMATTERS) =>
    [drawn, former].map((run) => (run === null ? null : METRIC_FORMATTERS[id](run)));
  const showsFaults = [drawn, former].some((run) => run !== null && hasCommandsOrOutages(run));
  const figure = (id: keyof typeof METRIC_FORMATTERS, name: string) => {
    const [value = null, was = null] = valuesOf(id);
    return (
      <span data-figure={id}>
        {name} <b className="num">{value ?? '–'}</b>
        {was !== null && <small>{strings.was(was)}</small>}
      </span>
    );
  };
  return (
    <p className="builder-legend" aria-live="polite">
      {figure('write', strings.medianWrite)}
      {figure('slowest', strings.slowestWrite)}
      {showsFaults && figure('gap', strings.withoutService)}
      {showsFaults && figure('lost', strings.lostWrites)}
      {valuesOf('lag')[0] !== null && figure('lag', strings.lag)}
      {valuesOf('zones')[0] !== null && figure('zones', strings.acrossZones)}
      {valuesOf('cities')[0] !== null && figure('cities', strings.acrossCities)}
    </p>
  );
}

/** The line that says what the last edit changed, with the legend of the dashed previous run. It keeps its space while empty. */
export function LastEditSummary() {
  const { effects, isRunning, drawn, former, scenario } = useBuilder();
  const refused = useUi((state) => state.marks).flatMap(({ kind, command }) =>
    kind === 'refused' && !isRunning ? (scenario.commands[command ?? -1] ?? []) : [],
  );
  const isTooSoon =
    drawn !== null &&
    former !== null &&
    endsTooSoonAfterDivergence(former.scenario, drawn.scenario, drawn.outcome);
  const areEffectsKnown = effects !== null && effects !== 'pending' && !isRunning;
  return (
    <p className="builder-change">
      {refused[0] !== undefined && (
        <b className="mr-3 font-semibold text-warn" data-refused={refused.length}>
          {say.builder.refused(commandAt(refused[0], scenario), refused.length - 1)}
        </b>
      )}
      {former !== null && <span className="builder-former">{say.builder.former}</span>}
      {effects === 'pending' && !isRunning && <span className="builder-note">{say.difference.pending}</span>}
      <span aria-live="polite" data-effects={areEffectsKnown ? effects.length : undefined}>
        {areEffectsKnown && describeRunDifference(effects, 'edit', isTooSoon)}
      </span>
    </p>
  );
}
