import type { StoreId } from '../../model/ids.ts';
import type { FollowerProgress, LogMatrix } from '../../model/inspection.ts';
import { say } from '../strings/index.ts';
import { HorizontalScroll } from '../widgets/horizontal-scroll.tsx';

/** A table of the Raft leader's replication progress for each follower. Renders nothing if the Region has no leader, or no follower. */
export function FollowerProgressTable({ log }: { log: LogMatrix }) {
  const followers = log.rows.flatMap(({ store, progress }) =>
    progress === null ? [] : [{ store, progress }],
  );
  if (followers.length === 0) return null;
  const words = say.inspector;
  return (
    <HorizontalScroll className="inspector-progress">
      <table className="w-full border-collapse text-2xs" aria-label={words.progress}>
        <thead>
          <tr className="text-ink-3">
            {[words.follower, words.matched, words.next, words.sends, words.inFlight, words.heard].map(
              (name) => (
                <th key={name} scope="col" className="pr-3 pb-[2px] text-left font-normal whitespace-nowrap">
                  {name}
                </th>
              ),
            )}
          </tr>
        </thead>
        <tbody>
          {followers.map(({ store, progress }) => (
            <Follower key={store} store={store} progress={progress} />
          ))}
        </tbody>
      </table>
    </HorizontalScroll>
  );
}

function Follower({ store, progress }: { store: StoreId; progress: FollowerProgress }) {
  const words = say.inspector;
  const { match, next, state, inflight, paused, pendingSnapshot, recentActive } = progress;
  const cellClass = 'py-[3px] pr-3 align-baseline';
  return (
    <tr className="border-t border-hairline">
      <th scope="row" className={`${cellClass} text-left font-normal whitespace-nowrap text-ink-2`}>
        {say.map.storeName(store)}
      </th>
      <td className={`num ${cellClass}`}>{match}</td>
      <td className={`num ${cellClass}`}>{next}</td>
      <td className={cellClass}>
        <span className="num">{state}</span>
        <span className="text-ink-3">
          : {words.sending[state]}
          {paused && `, ${words.paused}`}
        </span>
      </td>
      <td className={cellClass}>
        {pendingSnapshot > 0 ? words.snapshotTo(pendingSnapshot) : words.appends(inflight)}
      </td>
      <td className={`${cellClass} ${recentActive ? '' : 'font-semibold'}`}>
        {recentActive ? words.heardLately : words.heardNot}
      </td>
    </tr>
  );
}
