import { Check, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { GOAL_MET_CHECK_ID, runsGivenScenarioUnchanged } from '../../hunt/index.ts';
import type { CountsByName, TrialSummary, FailingTrial, HuntPlan, HuntState } from '../../hunt/index.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { useNames } from '../state/use-names.ts';
import { usesRandomScenarios } from './session.ts';
import type { HuntSessionState } from './session.ts';
import { shrunkCommandRows } from './command-rows.ts';
import { commandLabel } from '../narration/command-labels.ts';
import { say, tell } from '../strings/index.ts';
import { ExpectedVersusFoundView } from '../causes/expected-versus-found-view.tsx';
import { StoryDiagram } from '../pictures/story-diagram.tsx';
import { Progress } from '../widgets/progress.tsx';

/**
 * The grid that shows a dot for each trial run starts with this many cells, and grows in steps of this many. With more cells, its first row
 * would scroll out of sight in a short window.
 */
const GRID_CELLS_STEP = 40;

function Card({
  number,
  name,
  note,
  children,
}: {
  number: number;
  name: string;
  note: string;
  children: ReactNode;
}) {
  return (
    <section className="hunt-card" aria-label={name}>
      <h2 className="flex items-center whitespace-nowrap">
        <i aria-hidden="true">{number}</i>
        {name}
        <span>{note}</span>
      </h2>
      {children}
    </section>
  );
}

/** The card that shows a dot for each trial run of a search for failures (a hunt), and how much of the search's budget is spent. */
export function TrialRunsCard({
  dots,
  shown: { plan, state },
  onOpen,
}: {
  dots: readonly TrialSummary[];
  shown: HuntSessionState;
  onOpen: (dot: TrialSummary) => void;
}) {
  const places = GRID_CELLS_STEP * Math.max(1, Math.ceil(dots.length / GRID_CELLS_STEP));
  const failedCount = dots.filter(({ outcome }) => outcome === 'failed').length;
  const [unrelated] = state.unrelated;
  const words = say.hunt.dots;
  const percent = Math.min(100, Math.floor((100 * state.tried.events) / plan.budget));
  // Use the fewest columns that fit all dots while keeping the grid's aspect ratio.
  const columns = Math.min(30, Math.ceil(10 * Math.sqrt(places / GRID_CELLS_STEP)));
  return (
    <Card number={1} name={words.name} note={words.note(failedCount, dots.length)}>
      <div className="hunt-trials">
        <div className="hunt-dots" style={{ gridTemplateColumns: `repeat(${columns}, 1fr)` }}>
          {Array.from({ length: places }, (_, trial) => {
            const dot = dots[trial];
            if (dot === undefined)
              return (
                <i
                  key={trial}
                  data-next={(trial === dots.length && state.phase === 'hunting') || undefined}
                />
              );
            const label = words.run(trial + 1, dot.base, words.outcomes[dot.outcome]);
            return (
              <button
                key={trial}
                type="button"
                title={label}
                aria-label={label}
                data-outcome={dot.outcome}
                aria-current={dot.trial === state.find?.trial || undefined}
                onClick={() => onOpen(dot)}
              >
                <span>
                  {(dot.outcome === 'failed' || dot.outcome === 'unrelated') && <X aria-hidden="true" />}
                </span>
              </button>
            );
          })}
        </div>
      </div>
      {state.phase === 'hunting' && (
        <div>
          <Progress done={percent} total={100} label={words.spent(percent)} />
        </div>
      )}
      {unrelated === undefined ? (
        <p>
          {state.find !== null && runsGivenScenarioUnchanged(plan, state.find.trial)
            ? words.unchanged
            : words.hint}
        </p>
      ) : (
        <p className="text-warn">{words.unrelated(unrelated.trial + 1, unrelated.finding.check)}</p>
      )}
    </Card>
  );
}

/**
 * The card that lists the failing run's commands, and strikes out those that shrinking removes. Until a run fails, it shows the actions
 * tried.
 */
export function ShrinkProgressCard({
  state: { find, shrunk, futures },
  actions,
}: {
  state: HuntState;
  actions: CountsByName;
}) {
  const names = useNames();
  const words = say.hunt.shrink;
  if (find === null || shrunk === null)
    return (
      <Card number={2} name={words.name} note={words.waiting}>
        <Tried actions={actions} />
      </Card>
    );
  const { commands } = find.scenario;
  return (
    <Card number={2} name={words.name} note={words.note(find.trial + 1, commands.length, shrunk.kept.length)}>
      {commands.length === 0 && <p>{words.loadAlone}</p>}
      <section className="hunt-scrolls" data-scrolls="" tabIndex={0} aria-label={words.steps}>
        <ol className="hunt-steps">
          {shrunkCommandRows(find, shrunk).map((row) =>
            row.is === 'folded' ? (
              <li key={row.index} data-is="struck">
                <span className="num">⋮</span>
                <del className="truncate">{words.folded(row.count)}</del>
              </li>
            ) : (
              <li
                key={row.index}
                data-is={row.is}
                data-decisive={(row.is === 'kept' && row.command.at === futures?.inevitable?.at) || undefined}
                title={commandLabel(row.command, commands, names)}
              >
                <span className="num">{formatTimeToMs(row.command.at)}</span>
                {row.is === 'kept' ? (
                  <b className="min-w-0 wrap-anywhere font-semibold">
                    {commandLabel(row.command, commands, names)}
                  </b>
                ) : (
                  <del className="truncate">{commandLabel(row.command, commands, names)}</del>
                )}
              </li>
            ),
          )}
        </ol>
      </section>
    </Card>
  );
}

const TRIED_MAX = 9;

/**
 * A bar chart of the actions that the search for a failing run tried most often, labelled with the names that links and the command line
 * use.
 */
function Tried({ actions }: { actions: CountsByName }) {
  const counts = Object.entries(actions).sort(([, a], [, b]) => b - a);
  const topCount = counts[0]?.[1];
  if (topCount === undefined) return null;
  return (
    <>
      <ol className="hunt-tried">
        {counts.slice(0, TRIED_MAX).map(([name, count]) => (
          <li key={name}>
            <code>{name}</code>
            <i style={{ width: `${(40 * count) / topCount}%` }} />
            <span className="num">{count}</span>
          </li>
        ))}
      </ol>
      <p>{say.hunt.shrink.tried(counts.length)}</p>
    </>
  );
}

/**
 * Says whether a client or a changefeed's target could have noticed the violation. Renders nothing if that is not known, or if the search
 * only met a goal, such as a lag limit.
 */
function Noticed({
  shrunk: { finding, noticed },
}: {
  shrunk: NonNullable<HuntSessionState['state']['shrunk']>;
}) {
  const words = say.hunt.damage;
  if (finding.says === null || noticed === undefined) return null;
  return <p>{noticed.length === 0 ? words.unnoticed : words.noticed}</p>;
}

/** Says what caused the failure, if the search can tell: the rules that are off, or the system with all its rules on. */
function Blame({ find, plan }: { find: FailingTrial; plan: HuntPlan }) {
  const words = say.hunt.damage;
  if (find.control === 'clean')
    return (
      <p>
        <Check aria-hidden="true" /> {words.control}
      </p>
    );
  return usesRandomScenarios(plan) && plan.goal.on === 'violation' ? (
    <p className="text-warn">{words.noRuleOff}</p>
  ) : null;
}

export function FailureCard({ shown: { state, picture, plan } }: { shown: HuntSessionState }) {
  const names = useNames();
  const words = say.hunt.damage;
  const finding = state.shrunk?.finding;
  const statement = picture?.says ?? finding?.says ?? null;
  const { goal } = plan;
  const findingText =
    finding?.check === GOAL_MET_CHECK_ID && goal.on === 'lag'
      ? words.above(say.hunt.goal.lags[goal.of], goal.aboveMs / 1_000)
      : finding?.words;
  const description = statement === null ? findingText : tell(statement, names);
  return (
    <Card
      number={3}
      name={words.name}
      note={finding === undefined ? words.waiting : words.at(formatTimeToMs(finding.at))}
    >
      <div className="hunt-picture">
        {picture !== null &&
          ('receipt' in picture.shown ? (
            <ExpectedVersusFoundView receipt={picture.shown.receipt} />
          ) : (
            <StoryDiagram picture={picture.shown.picture} />
          ))}
      </div>
      {description !== undefined && (
        <p className="hunt-damage" title={description}>
          {description}
        </p>
      )}
      {state.shrunk !== null && <Noticed shrunk={state.shrunk} />}
      {state.find !== null && <Blame find={state.find} plan={plan} />}
    </Card>
  );
}
