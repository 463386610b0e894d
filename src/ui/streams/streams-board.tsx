import { useState } from 'react';
import { useUi } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { ClusterHead } from './cluster-head.tsx';
import { ClusterPicture } from './cluster-picture.tsx';
import { SqlBox } from './sql-box.tsx';
import { ViewDetails } from './view-details.tsx';
import './streams.css';
import { WayStrip } from './way-strip.tsx';

/** Every streaming cluster, the view that is selected, and a line for SQL. */
export function StreamsBoard() {
  const streams = useUi((state) => state.shown?.streams);
  const [chosen, choose] = useState<{ readonly stream: string; readonly view: string } | null>(null);
  if (streams === undefined) return null;
  if (streams.length === 0) return <p className="m-auto text-ink-2">{say.streams.none}</p>;
  const stream = streams.find(({ id }) => id === chosen?.stream);
  const view = stream?.views.find(({ name }) => name === chosen?.view);
  return (
    <div
      className="streams"
      data-alone={streams.length === 1 || undefined}
      data-crowded={streams.length > 2 || undefined}
    >
      <div className="streams-clusters">
        {streams.map((row) => (
          <section key={row.id} aria-label={say.streams.cluster(row.id)}>
            {row.way !== null && <WayStrip way={row.way} />}
            <ClusterHead stream={row} />
            <ClusterPicture
              stream={row}
              selected={row === stream ? view : undefined}
              onSelect={(name) => choose(name === null ? null : { stream: row.id, view: name })}
            />
          </section>
        ))}
      </div>
      {stream !== undefined && view !== undefined && (
        <ViewDetails streams={streams} stream={stream} view={view} />
      )}
      <SqlBox streams={streams} />
    </div>
  );
}
