import { useState } from 'react';
import type { ReactNode } from 'react';
import { zoneOfStore } from '../../../dump/cluster.ts';
import type { ImportedCluster } from '../../../dump/cluster.ts';
import { describeKey } from '../../../dump/keys.ts';
import type { Region, Store } from '../../../dump/read/parsed-text.ts';
import { formatBytes, formatInteger, formatMib } from '../../../dump/words/format.ts';
import { say } from '../../strings/index.ts';
import type { Strings } from '../../strings/index.ts';
import { Button } from '../../widgets/controls.tsx';
import { HorizontalScroll } from '../../widgets/horizontal-scroll.tsx';

const ROWS_STEP = 50;

type Columns<T> = Partial<Record<keyof Strings['paste']['columns'], (row: T) => ReactNode>>;

/** A table that shows its first rows, and more on request, since a finding may concern a hundred thousand rows. */
export function ExpandableTable<T>({ rows, columns }: { rows: readonly T[]; columns: Columns<T> }) {
  const [shown, setShown] = useState(ROWS_STEP);
  const names = Object.keys(columns) as (keyof Columns<T>)[];
  return (
    <HorizontalScroll className="mt-2 rounded-lg border border-hairline">
      <table className="w-full text-left text-xs whitespace-nowrap">
        <thead>
          <tr>
            {names.map((name) => (
              <th key={name} className="px-3 py-1 font-medium text-ink-2">
                {say.paste.columns[name]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, shown).map((row, i) => (
            <tr key={i} className="border-t border-hairline">
              {names.map((name) => (
                <td key={name} className="px-3 py-1 tabular-nums">
                  {columns[name]?.(row)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length > shown && (
        <Button className="m-2" onClick={() => setShown(2 * shown)}>
          {say.paste.showMore(formatInteger(rows.length - shown))}
        </Button>
      )}
    </HorizontalScroll>
  );
}

export function RegionTable({
  regions,
  imported,
}: {
  regions: readonly Region[];
  imported: ImportedCluster;
}) {
  const formatPlacement = (stores: readonly number[]): string =>
    stores
      .map((id) => (zoneOfStore(id, imported) === '' ? id : `${id} (${zoneOfStore(id, imported)})`))
      .join(', ') || '—';
  return (
    <ExpandableTable
      rows={regions}
      columns={{
        region: ({ id }) => id,
        from: ({ start }) => (start === null ? '?' : describeKey(start) || '−∞'),
        voters: ({ voters }) => formatPlacement(voters),
        learners: ({ learners }) => formatPlacement(learners),
        leader: ({ leader, lacks }) => (lacks?.leader ? '?' : leader || '—'),
        size: ({ mib }) => (mib === 0 ? '?' : formatMib(mib)),
        written: ({ written }) => formatBytes(written),
      }}
    />
  );
}

export function StoreTable({ stores, imported }: { stores: readonly Store[]; imported: ImportedCluster }) {
  return (
    <ExpandableTable
      rows={stores}
      columns={{
        store: ({ id }) => id,
        address: ({ address }) => address,
        zone: ({ id }) => zoneOfStore(id, imported) || '—',
        state: ({ state, lacks }) => (lacks?.state ? '?' : state),
        leaders: ({ leaders }) => (leaders === null ? '?' : formatInteger(leaders)),
        replicas: ({ replicas }) => (replicas === null ? '?' : formatInteger(replicas)),
        size: ({ replicaMib }) => (replicaMib === null ? '?' : formatMib(replicaMib)),
      }}
    />
  );
}
