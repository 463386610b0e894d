import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { crossZoneSavingShare } from '../../scenario/document/zone-saving.ts';
import { say } from '../strings/index.ts';
import { Select } from '../widgets/controls.tsx';

type ReplicationMode = ScenarioDoc['config']['replication']['mode'];

const MODES: readonly ReplicationMode[] = ['leader', 'broadcast', 'ranges', 'forward', 'pull'];

/**
 * A menu of the modes that replicate Raft entries to other zones, with the traffic that the mode saves in this cluster, computed without a
 * run.
 */
export function ReplicationModeSelect({
  cluster,
  mode,
  onChange,
}: {
  cluster: ScenarioDoc['cluster'];
  mode: ReplicationMode;
  onChange: (mode: ReplicationMode) => void;
}) {
  const words = say.rules.replication;
  const savedPercent = mode === 'leader' ? null : Math.round(100 * crossZoneSavingShare(cluster));
  return (
    <div className="flex flex-wrap items-baseline gap-x-3 gap-y-1 pb-3 text-xs">
      <label className="flex items-baseline gap-2">
        <span>{words.name}</span>
        <Select className="field" value={mode} options={MODES} onChange={onChange} />
      </label>
      <output className="min-w-0 flex-1 basis-[240px] text-ink-2">
        {words.modes[mode]} {savedPercent !== null && words.saved(savedPercent)}
      </output>
    </div>
  );
}
