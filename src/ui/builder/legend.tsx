import { endsTooSoonAfterDivergence } from '../../scenario/document/divergence.ts';
import { describeRunDifference } from '../narration/describe-difference.ts';
import { commandAt } from '../narration/side-effects.ts';
import { useUi } from '../state/context.ts';
import { seconds, secondsWithTenths } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { Progress, useLasting } from '../widgets/progress.tsx';
import { useBuilder } from './context.ts';
import { METRIC_FORMATTERS, hasCommandsOrOutages } from './metrics.ts';

/** The legend of the builder's chart, with each metric's value now and before the last edit. */
export function Legend() {
  const { drawn, former, isRunning } = useBuilder();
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
    <p className="builder-legend" aria-live="polite" aria-busy={isRunning}>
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

/** The line under the chart: the progress of a long preview, or else what the last edit changed. It keeps its space while empty. */
export function PreviewStatus() {
  const isWaiting = useLasting(useUi(({ pendingSeek }) => pendingSeek !== null));
  return isWaiting ? <PreviewProgress /> : <LastEditSummary />;
}

function PreviewProgress() {
  const { session } = useBuilder();
  const { at, to } = useUi(({ pendingSeek }) => ({ at: pendingSeek?.at ?? 0, to: pendingSeek?.to ?? 0 }));
  return (
    <div className="builder-change builder-change-pending">
      <Progress
        done={at}
        total={to}
        label={say.waiting.progress(seconds(to))}
        cancelLabel={say.waiting.stop}
        onCancel={() => session.stopHere()}
      >
        {say.builder.soFar(secondsWithTenths(at), seconds(to))}
      </Progress>
    </div>
  );
}

function LastEditSummary() {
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
