import { Check, ChevronDown, CircleHelp, Info, OctagonX, Play, TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import type { ImportedCluster } from '../../../dump/cluster.ts';
import type { ClusterFact, Outage } from '../../../dump/questions/fact.ts';
import type { Region } from '../../../dump/read/parsed-text.ts';
import { formatInteger } from '../../../dump/words/format.ts';
import { say } from '../../strings/index.ts';
import { Button } from '../../widgets/controls.tsx';
import { LocalizedSentences } from './sentences.tsx';
import { RegionTable, ExpandableTable, StoreTable } from './tables.tsx';

const SEVERITY_STYLES = {
  broken: [OctagonX, 'text-bad'],
  risk: [TriangleAlert, 'text-warn'],
  note: [Info, 'text-ink-3'],
  fine: [Check, 'text-ok'],
  unknown: [CircleHelp, 'text-ink-3'],
} as const;

interface Props {
  readonly fact: ClusterFact;
  readonly imported: ImportedCluster;
  readonly regionsById: ReadonlyMap<number, Region>;
  /** Starts a simulation of an outage. Null if none is offered, as when the pasted texts are not enough for a simulation. */
  readonly run: ((outage: Outage) => void) | null;
}

/** One finding about the imported cluster, with buttons that expand the Regions and stores that it concerns. */
export function ClusterFindingRow({ fact, imported, regionsById, run }: Props) {
  const [open, setOpen] = useState<'regions' | 'stores' | 'pairs' | null>(null);
  const [Icon, colour] = SEVERITY_STYLES[fact.state];
  const regions = fact.regions.flatMap((id) => regionsById.get(id) ?? []);
  const stores = fact.stores.flatMap((id) => imported.stores.get(id) ?? []);
  const toggleButton = (what: typeof open, words: string) => (
    <Button
      look="ghost"
      className="gap-1 px-[6px] font-normal text-ink-2"
      aria-expanded={open === what}
      onClick={() => setOpen(open === what ? null : what)}
    >
      {words}
      <ChevronDown size={12} aria-hidden="true" className={open === what ? 'rotate-180' : ''} />
    </Button>
  );
  const whatIf = (outage: Outage) =>
    run !== null && (
      <Button onClick={() => run(outage)}>
        <Play size={11} aria-hidden="true" />
        {say.paste.whatIf}
      </Button>
    );
  return (
    <li className="relative border-t border-hairline py-[6px] pl-6">
      <Icon size={15} aria-hidden="true" className={`absolute top-3 left-0 ${colour}`} />
      <span className="sr-only">{say.paste.states[fact.state]}</span>
      <div className="flex items-start gap-x-4 max-tablet-lg:flex-col">
        <div className="min-w-0 flex-1 py-1 wrap-anywhere">
          <p className={`text-sm ${fact.state === 'broken' || fact.state === 'risk' ? 'font-semibold' : ''}`}>
            <LocalizedSentences of={[fact.says]} />
          </p>
          {fact.more.length > 0 && (
            <p className="mt-1 text-xs leading-[18px] text-ink-2">
              <LocalizedSentences of={fact.more} />
            </p>
          )}
        </div>
        <div className="flex flex-wrap gap-1">
          {regions.length > 0 && toggleButton('regions', say.paste.regions(formatInteger(regions.length)))}
          {fact.pairs === undefined
            ? stores.length > 0 && toggleButton('stores', say.paste.stores(formatInteger(stores.length)))
            : toggleButton('pairs', say.paste.pairs)}
          {fact.outage !== undefined && whatIf(fact.outage)}
        </div>
      </div>
      {open === 'regions' && <RegionTable regions={regions} imported={imported} />}
      {open === 'stores' && <StoreTable stores={stores} imported={imported} />}
      {open === 'pairs' && (
        <ExpandableTable
          rows={fact.pairs ?? []}
          columns={{
            pair: (pair) => pair.stores.join(' + '),
            stop: (pair) => (
              <span className="flex items-center justify-between gap-4">
                {formatInteger(pair.stop)}
                {whatIf(pair)}
              </span>
            ),
          }}
        />
      )}
    </li>
  );
}
