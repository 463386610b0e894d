import type { EngineCore } from '../../src/engine/core.ts';
import { rootCausesOf } from '../../src/model/cause.ts';
import type { Disruption } from '../../src/model/disruption.ts';
import type { Frame } from '../../src/model/frame.ts';
import { US_PER_MS, US_PER_S } from '../../src/model/time.ts';
import type { SimTime } from '../../src/model/time.ts';
import type { RootCauseStatement } from '../../src/model/words/causes.ts';
import type { ScenarioCommand } from '../../src/scenario/document/document.ts';
import { isTestWrite } from '../../src/scenario/document/test-write.ts';
import { publishedDesignOf } from '../../src/scenario/library/design-of.ts';
import { disruptionsOnPlot, disruptionCauseLabels } from '../../src/ui/story/disruption-labels.ts';
import type { DisruptionCauseLabel, PlotMetric } from '../../src/ui/story/disruption-labels.ts';
import { CHART_METRIC_BY_DESIGN } from '../../src/ui/story/stage-content.ts';
import { engineOf } from './moment.ts';

/** Judges the chart's labels by runs that lack commands, and by the quantity that is plotted under each label. */

/** A label stands on a cost of at least this much, and what it names has at least this share in it. */
const LEAST = { us: 100_000, share: 1 / 10 };
/** A lag that exceeds the calm one by this much, and by this factor, needs a label. */
const PLAIN = { us: US_PER_S, times: 1.5 };
const REPAIRS: ReadonlySet<ScenarioCommand['do']> = new Set([
  'heal',
  'restart',
  'resume',
  'restartAz',
  'resumeChangefeed',
  'continueRun',
  'recover',
]);

type Commands = readonly ScenarioCommand[];
type Others = Map<string, EngineCore>;

interface Trial {
  readonly engine: EngineCore;
  readonly frame: Frame;
  /** The commands so far that can do harm. */
  readonly acts: Commands;
  readonly without: (left: Commands) => EngineCore;
}

/**
 * What is wrong with the labels of a chart that shows the run from `from` to its present. `others` keeps the runs that lack commands,
 * for a later moment of the same run.
 */
export function wrongLabels(engine: EngineCore, from: SimTime, others: Others = new Map()): string[] {
  const { doc, at } = engine;
  const trial = trialOf(engine, others);
  const { frame } = trial;
  const known = { scenario: doc, journal: engine.journal(from, at), series: engine.series(from, at, 601) };
  const wrong = plotsOf(trial).flatMap(([quantity, place]) => {
    const costs = disruptionsOnPlot(quantity, place, known, frame, at);
    const labels = disruptionCauseLabels(costs, frame);
    return [
      ...costs.flatMap((cost) => {
        const own = labels.filter((label) => label.cost === cost);
        return own.length === 0 ? [] : misnamed(quantity, cost, own, trial);
      }),
      ...unlabelled(quantity, place, costs, trial),
    ];
  });
  return [...new Set(wrong)];
}

function trialOf(engine: EngineCore, others: Others): Trial {
  const { doc, at } = engine;
  const acts = doc.commands.filter(
    (each) => each.at <= at && !REPAIRS.has(each.do) && !isTestWrite(each, doc.commands),
  );
  const without = (left: Commands) => {
    if (left.length === 0) return engine;
    const key = left.map((each) => doc.commands.indexOf(each)).join();
    const run =
      others.get(key) ?? engineOf({ ...doc, commands: doc.commands.filter((each) => !left.includes(each)) });
    others.set(key, run);
    run.advance(at, Infinity, true);
    return run;
  };
  return { engine, frame: engine.frame(), acts, without };
}

function plotsOf({ engine, frame }: Trial): (readonly [PlotMetric, place: number])[] {
  const design = publishedDesignOf(engine.doc);
  const chart = design === null ? 'latency' : CHART_METRIC_BY_DESIGN[design];
  if (chart === 'view-age') return frame.streams.map((_, place) => [chart, place]);
  return [
    [chart === 'latency' ? 'lag' : chart, 0],
    ['latency', 1],
  ];
}

/** A labelled cost is gone without the commands, and what a label names is needed for it, or is enough for it. */
function misnamed(
  quantity: PlotMetric,
  cost: Disruption,
  labels: readonly DisruptionCauseLabel[],
  trial: Trial,
): string[] {
  const { frame, acts, without } = trial;
  const before = acts.filter(({ at }) => at <= cost.to);
  const sizeWithout = (left: Commands) => sizeOf(quantity, cost, without(left));
  const whole = sizeWithout([]);
  if (whole === 0) return [];
  const calm = sizeWithout(before);
  const where = `${quantity} of ${seconds(whole)} at ${seconds(cost.to)}`;
  if (whole - calm < LEAST.us)
    return labels.map(({ words }) => `“${words}” stands on a ${where}, which is there without any command`);
  const leastUs = LEAST.share * (whole - calm);
  return labels.flatMap(({ cause, words, from }) => {
    // The failures that take a majority are enough only together.
    const named = before.filter(
      (command) => command.at <= from && rootCausesOf(cause).some((says) => speaksOf(says, command, frame)),
    );
    if (named.length === 0 || whole - sizeWithout(named) > leastUs) return [];
    const isEnough = sizeWithout(before.filter((each) => !named.includes(each))) - calm >= leastUs;
    return isEnough ? [] : `“${words}” has no share in a ${where}`;
  });
}

/** A lag that is now well above that of the run without commands has a label. */
function unlabelled(
  quantity: PlotMetric,
  place: number,
  costs: readonly Disruption[],
  trial: Trial,
): string[] {
  const { engine, frame, acts, without } = trial;
  const { at } = engine;
  const isPlotted = (kind: string, id: string) =>
    quantity === 'view-age'
      ? kind === 'view' && (frame.streams.length === 1 || id.startsWith(`${frame.streams[place]?.id}/`))
      : quantity === 'lag' && kind === 'changefeed';
  return frame.outcome.delivery.flatMap(({ id, kind, lagMs, cause }) => {
    if (cause === null || !isPlotted(kind, id)) return [];
    if (costs.some((cost) => cost.id === id && cost.to > at - US_PER_S)) return [];
    const [us, calm] = [(lagMs ?? 0) * US_PER_MS, worstLagOf(without(acts), id, at - 2 * US_PER_S, at)];
    const isPlain = calm > 0 && us > Math.max(calm + PLAIN.us, PLAIN.times * calm);
    return isPlain
      ? `a ${quantity} of ${seconds(us)} has no label, and is ${seconds(calm)} without any command`
      : [];
  });
}

/** What a run plots where a cost is. */
function sizeOf(quantity: PlotMetric, { of, id, from, to, peak }: Disruption, run: EngineCore): number {
  if (peak === null) {
    const { figures } = run.summary(Math.min(from, run.at), Math.min(to, run.at));
    return (figures.withoutServiceMs ?? 0) * US_PER_MS;
  }
  if (quantity === 'rpo') {
    const risks = [...(run.series(from, to, 200).values['data-at-risk'] ?? [])];
    return Math.max(0, ...risks.filter(Number.isFinite)) * US_PER_MS;
  }
  // The teeth of two runs are not in step.
  return worstLagOf(run, id, peak.at - US_PER_S / (of === 'view' ? 1 : 2), peak.at + US_PER_S / 3);
}

function worstLagOf(run: EngineCore, id: string, from: SimTime, to: SimTime): number {
  const worst = run.worstLag(Math.min(from, run.at), Math.min(to, run.at), id);
  return (worst && run.lagWaterfall(worst)?.us) ?? 0;
}

/** Whether a root names what a command has done. */
function speaksOf(
  [kind, ...about]: RootCauseStatement,
  command: ScenarioCommand,
  { processes }: Frame,
): boolean {
  const names = new Set(JSON.stringify(about).split(/[^\w/-]+/));
  const is = (kinds: string) => new RegExp(`^cause\\.(${kinds})`).test(kind);
  const isInZone = (zone: string) =>
    names.has(zone) || processes.some(({ id, az }) => az === zone && names.has(id));
  const has = (name: unknown) =>
    typeof name === 'string' &&
    (name.startsWith('az:') ? isInZone(name.slice('az:'.length)) : names.has(name));
  switch (command.do) {
    case 'kill':
      return (is('down|old-session') && has(command.process)) || is('view-restarting');
    case 'pause':
      return is('paused') && has(command.process);
    case 'killAz':
      return is('down') && isInZone(command.az);
    case 'disaster':
    case 'switchover':
      return is(command.do);
    case 'pauseChangefeed':
      return is('changefeed-paused');
    case 'slowView':
      return is('view-slow') && has(command.view);
    case 'failActor':
      return is('view-restarting');
    case 'ddl':
      return is('ddl|changefeed-failed');
    case 'fault': {
      const { az, from, to, process } = command.with ?? {};
      const isTarget = from === undefined ? has(az ?? process) : has(from) && has(to);
      return is('zone-cut|link-|disk-|worker-|clock|refused|commits-slow') && isTarget;
    }
    default:
      return is('txn-') && 'txn' in command && has(command.txn);
  }
}

function seconds(us: number): string {
  return `${(us / US_PER_S).toFixed(1)} s`;
}
