import { groupBy } from '../../../dump/lists.ts';
import type { PlanReport } from '../../../dump/plan/report.ts';
import { formatInteger, formatMib } from '../../../dump/words/format.ts';
import { say } from '../../strings/index.ts';

/** A bar for each store, grouped by zone, with the data that a plan keeps, adds and removes there. All bars share one scale. */
export function PlannedStoreSizeBars({ stores }: Pick<PlanReport, 'stores'>) {
  const words = say.paste.plan;
  const largestMib = stores.reduce((mib, { before, after }) => Math.max(mib, before.mib, after.mib ?? 0), 1);
  const width = (mib: number) => ({ width: `${(100 * Math.max(0, mib)) / largestMib}%` });
  return (
    <figure className="mt-3 text-xs">
      <div className="grid grid-cols-[repeat(auto-fit,minmax(230px,1fr))] gap-x-6 gap-y-2">
        {[...groupBy(stores, ({ zone }) => zone)].map(([zone, members]) => (
          <div
            key={zone}
            className="grid grid-cols-[auto_minmax(0,1fr)_auto] content-start items-center gap-x-2 gap-y-[3px]"
          >
            <b className="col-span-3 truncate font-semibold">{zone === '' ? words.noZone : zone}</b>
            {members.map(({ id, is, before, after }) => {
              const storeSizeMib = after.mib ?? before.mib;
              return (
                <div
                  key={id}
                  className="contents"
                  title={`${formatMib(before.mib)} → ${after.mib === null ? '?' : formatMib(storeSizeMib)}`}
                >
                  <span className={is === 'staying' ? 'text-ink-2' : 'font-semibold text-accent'}>
                    {is === 'new' ? words.newStore(id) : say.map.storeName(id)}
                  </span>
                  <span className="flex h-[11px]" aria-hidden="true">
                    <i className="bg-ink-2" style={width(Math.min(before.mib, storeSizeMib))} />
                    <i className="bg-water" style={width(storeSizeMib - before.mib)} />
                    {before.mib > storeSizeMib && (
                      <i
                        className="border border-dashed border-accent bg-accent-soft"
                        style={width(before.mib - storeSizeMib)}
                      />
                    )}
                  </span>
                  <span className="num text-right text-2xs text-ink-2">
                    {before.replicas === after.replicas ? '' : `${formatInteger(before.replicas)} → `}
                    {after.replicas === null ? '?' : formatInteger(after.replicas)}
                  </span>
                </div>
              );
            })}
          </div>
        ))}
      </div>
      <figcaption className="mt-2 text-2xs text-ink-2">{words.key}</figcaption>
    </figure>
  );
}
