import { describeWait } from '../../model/cause.ts';
import type { Cause } from '../../model/cause.ts';
import type { ChangefeedRow, Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { formatTimeToMs, US_PER_MS } from '../../model/time.ts';
import type { WaitChainLink } from '../../model/words/causes.ts';
import { userAddedPredicate } from '../../scenario/document/commands.ts';
import type { ScenarioCommand } from '../../scenario/document/document.ts';
import { refTo } from '../base/refs.ts';
import { commandLabel } from '../narration/command-labels.ts';
import { formatAge } from '../strings/format.ts';
import { changefeedDeliveryOf } from '../base/lookup.ts';
import { usePage, useUiFields } from '../state/context.ts';
import { say, tell, namesOf } from '../strings/index.ts';

/**
 * Says in a sentence why a changefeed lags, and lists the chain of causes below. Each link selects its entity. If a command is at the root,
 * a last link seeks to that command.
 */
export function LagCause({ frame, changefeed }: { frame: Frame; changefeed: ChangefeedRow }) {
  const { lagMs = null, starting = true, cause = null } = changefeedDeliveryOf(frame, changefeed.id) ?? {};
  const calm = lagMs === null || starting ? say.lane.noCheckpoint : say.lane.calm(formatAge(lagMs));
  if (lagMs === null && !starting) return null;
  return (
    <section data-blame="" aria-label={say.inspector.cause}>
      <p className="chart-voice text-[17px] leading-[21px]">
        {cause === null
          ? calm
          : tell(describeWait({ what: ['waiter.changefeed', changefeed.id], cause }), namesOf(frame))}
      </p>
      {cause !== null && <Chain frame={frame} cause={cause} from={refTo.changefeed(changefeed.id)} />}
    </section>
  );
}

function Chain({ frame, cause, from }: { frame: Frame; cause: Cause; from: EntityRef }) {
  const { controller } = usePage();
  const { commands, original } = useUiFields('commands', 'original');
  const {
    chain,
    says,
    who: [process],
    sinceMs,
    endsAtMs,
  } = cause;
  const command = commandBehind(cause, commands, frame);
  const isUserAdded = userAddedPredicate(original);
  const remainingMs = endsAtMs === null ? null : Math.max(0, endsAtMs - frame.outcome.atMs);
  return (
    <p className="mt-1 grid grid-cols-[auto_1fr] items-baseline gap-x-2 text-xs text-ink-2">
      {chain.map((link, index) => (
        <Step
          key={`${index}/${link[0]}`}
          words={tell(link, namesOf(frame))}
          onClick={() => controller.select(refOf(link) ?? from)}
        />
      ))}
      <Step
        words={tell(['wait.since', says, sinceMs, remainingMs], namesOf(frame))}
        onClick={() => controller.select(process === undefined ? from : refTo.process(process))}
      />
      {command !== undefined && (
        <Step
          words={`${say.lane[isUserAdded(command) ? 'byYou' : 'byStory'](formatTimeToMs(command.at))}: ${commandLabel(command, commands, namesOf(frame))}`}
          onClick={() => controller.pauseAt(command.at)}
        />
      )}
    </p>
  );
}

function Step({ words, onClick }: { words: string; onClick: () => void }) {
  return (
    <>
      <span aria-hidden="true">→</span>
      <button
        type="button"
        className="min-h-6 text-left underline decoration-dotted hover:text-ink"
        onClick={onClick}
      >
        {words}
      </button>
    </>
  );
}

function refOf(link: WaitChainLink): EntityRef | null {
  switch (link[0]) {
    case 'via.span':
      return link[2] && refTo.process(link[2]);
    case 'via.ddl':
      return refTo.table(link[2]);
    case 'via.lock':
      return refTo.peer(link[2], link[3]);
    case 'via.resolved-ts':
    case 'via.region':
    case 'via.leader':
    case 'via.majority':
      return refTo.region(link[1]);
    default:
      return null;
  }
}

/** Returns the command that injected the root cause's fault, or stopped its process. */
function commandBehind(
  { fault, who, sinceMs }: Cause,
  commands: readonly ScenarioCommand[],
  { processes }: Frame,
): ScenarioCommand | undefined {
  return commands.findLast((command) => {
    // A process that shuts down gracefully exits some time after the command.
    if (command.do === 'terminate') return command.at / US_PER_MS <= sinceMs && who.includes(command.process);
    if (command.at / US_PER_MS !== sinceMs) return false;
    if (command.do === 'fault') return command.id === fault;
    if (command.do === 'killAz') return processes.some(({ id, az }) => az === command.az && who.includes(id));
    return (command.do === 'kill' || command.do === 'pause') && who.includes(command.process);
  });
}
