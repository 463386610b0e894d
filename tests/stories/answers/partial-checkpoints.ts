import type { FeedPosition } from '../../../src/model/streaming/spec.ts';
import type { Oracle, Trace } from './oracle.ts';

function oldestIn(position: FeedPosition | number | null): number {
  return typeof position === 'number' ? position : Math.min(...(position ?? [0]).map(oldestIn));
}

/** The seconds since the topic had all that a query of the view sees. */
function ageOf(trace: Trace, stream: string, view: string): number {
  const isOwn = (each: { stream: string }) => each.stream === stream;
  const visible = trace.all('stream.visible').findLast(isOwn)?.version;
  const published = trace.all('stream.published').findLast((each) => isOwn(each) && each.version === visible);
  const commit = trace
    .all('stream.committed')
    .findLast((each) => isOwn(each) && each.view === view && each.at <= (published?.at ?? 0));
  const read = oldestIn(commit?.position ?? null);
  return (trace.now - (trace.all('queue.watermark').find(({ ts }) => ts >= read)?.at ?? NaN)) / 1e6;
}

export const partialCheckpoints: Oracle = {
  plays: ['Slow “levels” 20, Release “levels” 3, Slow “rich” 8, Release “rich” 2, Slow “accounts” 8'],
  claims(trace, { view, age, row }) {
    const rowUs = new Map(
      trace
        .all('command.applied')
        .flatMap(({ says }) => (says[0] === 'do.slow-view' ? [[says[1], says[2]] as const] : [])),
    );
    const isSlow = (name: string) => (rowUs.get(name) ?? 0) > 10_000;
    const isStale = (stream: string, name = 'rich') => ageOf(trace, stream, name) > Number(age);
    const sql = trace.all('stream.defined').find((each) => each.view === 'rich')?.sql;
    return {
      slowed: [rowUs.get(String(view)) === Number(row) * 1e6],
      input: [isSlow('accounts'), isStale('partial'), isStale('partial', 'accounts')],
      itself: [isSlow('rich'), isStale('partial')],
      spared: [
        isSlow(String(view)),
        sql?.includes(String(view)) === false,
        !isStale('partial'),
        isStale('global'),
      ],
      fresh: [![...rowUs.keys()].some(isSlow), !isStale('partial'), !isStale('global')],
    };
  },
};
