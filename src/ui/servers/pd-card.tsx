import type { Frame, ProcessRow, PdRow } from '../../model/frame.ts';
import { formatShortTs } from '../../model/ts.ts';
import { refTo } from '../base/refs.ts';
import { seconds } from '../strings/format.ts';
import { say, tell, namesOf } from '../strings/index.ts';
import { Card } from './card.tsx';
import { EtcdLines } from './etcd-card.tsx';

export function PdCard({ frame, server: { id, health } }: { frame: Frame; server: ProcessRow }) {
  const row = frame.pd.find((pd) => pd.process === id);
  if (row === undefined) return null;
  const [operator] = row.operators;
  const members = frame.pd.filter(({ cluster }) => cluster === row.cluster);
  const isFollower = members.length > 1 && !row.leader && health !== 'down';
  const holdsEtcd = frame.etcd?.process === id;
  return (
    <Card refName={refTo.process(id)} title={members.length > 1 ? id : say.lane.pdTitle} health={health}>
      {isFollower ? (
        <Follower frame={frame} members={members} />
      ) : (
        <>
          <span>
            {say.lane.tso} <span className="num">{formatShortTs(row.tso)}</span>
          </span>
          <span>
            {operator === undefined
              ? say.lane.savedTo(seconds(row.savedMs * 1_000))
              : tell(operator, namesOf(frame))}
          </span>
        </>
      )}
      {holdsEtcd && <EtcdLines frame={frame} />}
    </Card>
  );
}

/** The status of a PD member that does not lead, and so grants no timestamps: the leader that it follows, or why there is none. */
function Follower({ frame, members }: { frame: Frame; members: readonly PdRow[] }) {
  const leader = members.find((row) => row.leader)?.process;
  const upCount = members.filter(({ process }) =>
    frame.processes.some(({ id, health }) => id === process && health === 'up'),
  ).length;
  const hasMajority = frame.etcd?.insidePd !== true || upCount * 2 > members.length;
  return (
    <div>
      {leader === undefined ? (
        <span className="text-warn">{hasMajority ? say.lane.noPdLeader : say.lane.noPdMajority}</span>
      ) : (
        say.lane.follows(leader)
      )}
    </div>
  );
}
