import { CircleCheck, Hourglass } from 'lucide-react';
import { useMemo } from 'react';
import type { CaptionPicture } from '../../model/picture.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { panesOfPicture } from '../../scenario/pictures/catalog.ts';
import { useSignalRuleScreenReady } from '../breaking/use-break-result.ts';
import { formatWrite } from '../causes/log-entries.tsx';
import { VoteDots } from '../causes/vote-dots.tsx';
import { useIsSpoilerHidden } from '../pictures/use-is-spoiler-hidden.ts';
import { useUi } from '../state/context.ts';
import { withHeadlessEndTime } from '../state/continuation.ts';
import { useSpareEngine } from '../state/use-spare-engine.ts';
import { briefDuration } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import type { KeyWrite } from '../subjects/replicas.ts';
import { MessageArrows, SpeechBubble, ElectionTimerDial } from './election.tsx';
import { positionStyle } from './position-style.ts';
import { buildRaftBasicsScene } from './scene.ts';
import type { RaftBasicsScene, RaftBasicsSceneInput, SceneStore } from './scene.ts';
import { runToEndWithoutRule } from './without-rule.ts';
import type { WriteProgress } from './writes.ts';
import './write-scene.css';

/** Formats a duration with a no-break space, so that a narrow card does not wrap between the number and its unit. */
const durationLabel = (us: number) => briefDuration(us).replace(' ', '\u00a0');

interface Props {
  readonly run: ScenarioDoc;
  readonly picture: CaptionPicture;
  /** The rule that this picture or the next one disables, and the time of that picture's caption. */
  readonly withoutRule: { readonly rule: string; readonly at: SimTime } | null;
}

/** The picture of one Raft group: the client's writes, each store's role, disk and log, and the tally towards a majority. */
export function RaftBasicsSceneView(props: Props) {
  const input = useSceneInput(props);
  if (input === null) return null;
  const words = say.course.scene;
  const showsElection = props.picture.show === 'election';
  const showsTimers = panesOfPicture(props.picture).includes('timers');
  const scene = buildRaftBasicsScene(input, showsElection);
  const { now, stores, puts, exchange, staleRead } = scene;
  const newestPut = puts.at(-1);
  const lastCommittedIndex = puts.findLastIndex(({ isCommitted }) => isCommitted);
  return (
    <section
      className="write-scene"
      aria-label={words.name}
      data-election={showsElection || undefined}
      data-timers={showsTimers || undefined}
    >
      <h2 className="write-client" data-parts="write:client">
        {words.client}
      </h2>
      {puts.map((put, slot) => (
        <Request key={slot} put={put} slot={slot} now={now} isNewest={put === newestPut} />
      ))}
      {stores.map((store, row) => (
        <Store
          key={store.id}
          scene={scene}
          store={store}
          row={row}
          showsElection={showsElection}
          showsTimers={showsTimers}
        />
      ))}
      {exchange !== null && <MessageArrows exchange={exchange} rows={stores.map(({ id }) => id)} />}
      {lastCommittedIndex >= 0 && (
        <p className="write-commit" style={positionStyle({ slot: lastCommittedIndex })}>
          <span>{say.causes.log.committed}</span>
        </p>
      )}
      {newestPut !== undefined &&
        (staleRead === null ? (
          <Count scene={scene} put={newestPut} />
        ) : (
          <Loss put={newestPut} found={staleRead} />
        ))}
    </section>
  );
}

interface RequestProps {
  readonly put: WriteProgress;
  readonly slot: number;
  readonly now: number;
  readonly isNewest: boolean;
}

function Request({ put, slot, now, isNewest }: RequestProps) {
  const words = say.course.scene;
  const { answeredUs } = put;
  return (
    <p
      className="write-request"
      data-parts="write:request"
      style={positionStyle({ slot })}
      data-newest={isNewest || undefined}
    >
      <b>put {formatWrite(put)}</b>{' '}
      <span data-ok={answeredUs !== null || undefined}>
        {answeredUs === null ? <Hourglass aria-hidden="true" /> : <CircleCheck aria-hidden="true" />}
        {answeredUs === null ? words.waits(durationLabel(now - put.at)) : words.ok(durationLabel(answeredUs))}
      </span>
    </p>
  );
}

interface StoreProps {
  readonly scene: RaftBasicsScene;
  readonly store: SceneStore;
  readonly row: number;
  readonly showsElection: boolean;
  readonly showsTimers: boolean;
}

function Store({
  scene: { puts, exchange, count, staleRead },
  store,
  row,
  showsElection,
  showsTimers,
}: StoreProps) {
  const words = say.course.scene;
  const { id, role, term, isStalled, timer } = store;
  const [hidesTerm, hidesTimer] = [useIsSpoilerHidden('terms'), useIsSpoilerHidden('timers')];
  const savedUs = puts.at(-1)?.copies[row]?.savedUs ?? null;
  return (
    <section
      className="write-store"
      style={positionStyle({ row })}
      data-role={role}
      data-parts={`write:${role} write:store-${id}`}
      aria-label={words.store(id)}
    >
      <p className="write-name">
        <b>{words.store(id)}</b> <span>{words.roles[role]}</span>{' '}
        {showsElection && !hidesTerm && <small>{say.causes.log.term(term)}</small>}
      </p>
      {showsTimers && !hidesTimer && timer !== null && <ElectionTimerDial {...timer} />}
      <p className="write-disk" data-parts="write:disks" data-stalled={isStalled || undefined}>
        <svg viewBox="0 0 36 40" aria-hidden="true">
          <path d="M2 8v24c0 8 32 8 32 0V8" />
          <ellipse cx="18" cy="8" rx="16" ry="6" />
          {isStalled && <path d="M14 21v10m8-10v10" strokeWidth="3" />}
        </svg>
        <span>{isStalled ? words.stalls : words.disk}</span>
      </p>
      {puts.map((put, slot) => (
        <Entry key={slot} put={put} slot={slot} row={row} />
      ))}
      {exchange !== null && <SpeechBubble exchange={exchange} store={id} />}
      {puts.length > 0 && staleRead === null && (
        <p className="write-saved" data-saved={savedUs !== null || undefined}>
          <VoteDots dots={count.dots.slice(row, row + 1)} />
          {!showsElection && <span>{savedUs === null ? words.notYet : `+${briefDuration(savedUs)}`}</span>}
        </p>
      )}
    </section>
  );
}

function Entry({ put, slot, row }: { put: WriteProgress; slot: number; row: number }) {
  const { state, isFresh = false } = put.copies[row] ?? {};
  if (state === undefined) return null;
  const words = { ...say.causes.log.states, ...say.course.scene.copies };
  return (
    <p className="log-entry" style={positionStyle({ slot })} data-state={state} data-parts={`write:${state}`}>
      {state !== 'missing' && <b data-write="">{formatWrite(put)}</b>}{' '}
      <small data-fresh={isFresh || undefined}>{words[isFresh ? 'fresh' : state]}</small>
    </p>
  );
}

/**
 * Shows how many stores count towards a majority. When it counts the disks that hold a committed write, it also draws the reply's path back
 * to the client.
 */
function Count({ scene: { count, puts }, put }: { scene: RaftBasicsScene; put: WriteProgress }) {
  const words = say.course.scene.counts[count.of];
  const { dots } = count;
  const yesCount = dots.filter((dot) => dot === 'yes').length;
  const hasMajority = 2 * yesCount > dots.length;
  return (
    <>
      <i className="write-bracket" />
      {count.of === 'disks' && put.isCommitted && (
        <i
          className="write-way"
          style={positionStyle({ slot: puts.length - 1 })}
          data-arrived={put.answeredUs !== null || undefined}
          aria-hidden="true"
        >
          <b>OK</b>
        </i>
      )}
      <p className="write-count" data-parts="write:count" data-enough={hasMajority || undefined}>
        <b>{words.tally(yesCount, dots.length)}</b> <VoteDots dots={dots} />
        <span>{hasMajority ? words.enough : words.tooFew}</span>
      </p>
    </>
  );
}

/** Shown instead of the majority tally when a read did not return an acknowledged write. */
function Loss({ put, found }: { put: KeyWrite; found: KeyWrite }) {
  const words = say.course.scene;
  return (
    <p className="write-count" data-parts="write:loss">
      <span>{words.reads}</span> <b>{formatWrite(found)}</b> <span>{words.instead(formatWrite(put))}</span>
    </p>
  );
}

/**
 * Returns the state that the picture draws: the open run at the time shown or, if the picture names a rule, the end of
 * the run without that rule. Null until that state is ready.
 */
function useSceneInput(props: Props): RaftBasicsSceneInput | null {
  const [frame, log, commands] = useUi((state) => [state.shown, state.openLog, state.commands] as const);
  const brokenRunInput = useBrokenEnd(props);
  if (props.picture.rule !== undefined) return brokenRunInput;
  // The trace records arrive a little after the frame, so use their time. At the frame's time, an answered write could seem to be waiting.
  return frame && log && { frame, records: log.records, commands, now: log.wantedAt };
}

/**
 * Returns the end of the lesson's run with its rule off, or null until ready. A spare engine computes it while the user reads the lesson's
 * earlier parts.
 */
function useBrokenEnd({ run, withoutRule }: Props): RaftBasicsSceneInput | null {
  const { rule, at = 0 } = withoutRule ?? {};
  const wanted = useMemo(() => (rule === undefined ? null : { run, rule, at }), [run, rule, at]);
  const moment = useSpareEngine(wanted, (engine, end) =>
    runToEndWithoutRule(engine, withHeadlessEndTime(end.run, end.at), end.rule, end.at),
  );
  useSignalRuleScreenReady(rule ?? '', moment !== null);
  return moment;
}
