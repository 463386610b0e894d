import type { Frame, PdRow } from '../../../model/frame.ts';
import { seconds, shortTs } from '../../strings/format.ts';
import { refTo } from '../../base/refs.ts';
import { describe } from '../../state/describe.ts';
import type { Rect } from '../../base/geometry.ts';
import { say, tell } from '../../strings/index.ts';
import { Card, Health } from './card.tsx';
import { Zone } from './zone.tsx';

/** A lower card has room for its name and one more line. */
const THREE_LINES = 62;

export function PdCard({ frame, process, box }: { frame: Frame; process: string; box: Rect }) {
  const row = frame.pd.find((pd) => pd.process === process);
  const server = frame.processes.find((candidate) => candidate.id === process);
  const health = server?.health ?? 'up';
  if (row === undefined) return null;
  const [operator] = row.operators;
  const members = frame.pd.filter(({ cluster }) => cluster === row.cluster);
  const isLow = box.h < THREE_LINES;
  const follows = members.length > 1 && !row.leader && health !== 'down';
  return (
    <Card
      box={box}
      refName={refTo.process(process)}
      name={describe(frame, refTo.process(process))?.name ?? process}
      down={health === 'down'}
      paused={health === 'paused'}
    >
      <div className="flex items-baseline justify-between gap-2">
        <span className="text-xs font-semibold">{members.length > 1 ? process : say.lane.pdTitle}</span>
        {health === 'up' ? <Zone frame={frame} zone={server?.az} /> : <Health health={health} />}
      </div>
      {follows ? (
        <Follower frame={frame} members={members} />
      ) : (
        <>
          {(operator === undefined || !isLow) && (
            <div className="num mt-[3px] truncate text-2xs text-ink-2">
              <span className="font-sans text-ink-3">{say.lane.tso}</span> {shortTs(row.tso)}
            </div>
          )}
          {(operator !== undefined || !isLow) && (
            <div className="truncate text-2xs text-ink-3">
              {operator === undefined ? (
                say.lane.savedTo(seconds(row.savedMs * 1_000))
              ) : (
                <span className="text-ink-2">{tell(operator)}</span>
              )}
            </div>
          )}
        </>
      )}
    </Card>
  );
}

/** A member that does not lead grants nothing: whom it follows, or why there is nobody. */
function Follower({ frame, members }: { frame: Frame; members: readonly PdRow[] }) {
  const leader = members.find((row) => row.leader)?.process;
  const up = members.filter(({ process }) =>
    frame.processes.some(({ id, health }) => id === process && health === 'up'),
  ).length;
  const hasMajority = frame.etcd?.insidePd !== true || up * 2 > members.length;
  return (
    <div className="mt-[3px] truncate text-2xs text-ink-3">
      {leader === undefined ? (
        <span className="text-warn">{hasMajority ? say.lane.noPdLeader : say.lane.noPdMajority}</span>
      ) : (
        say.lane.follows(leader)
      )}
    </div>
  );
}
