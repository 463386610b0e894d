import { useRef } from 'react';
import type { MouseEvent } from 'react';
import type { EntityRef } from '../../../model/inspection.ts';
import { formatCount, sentenceCase } from '../../strings/format.ts';
import { refTo, regionOfRef } from '../../base/refs.ts';
import { zoneCutFault } from '../../base/cut-zones.ts';
import { zoneName } from '../../base/zone-name.ts';
import { usePage, useUi } from '../../state/context.ts';
import { say } from '../../strings/index.ts';
import { storeBarsAt } from './imported-stores.ts';
import type { StoreBar } from './imported-stores.ts';
import { moveFocus } from '../../stage/stage-button.tsx';
import { useSize } from '../../widgets/canvas-layer.tsx';
import { useImportedCluster } from './use-imported.ts';

/**
 * Sizes in pixels: the lowest row that is easy to tap, a zone's height besides its rows, and the narrowest bar with its name beside it or
 * inside it.
 */
const ROW_MIN = 25;
const ZONE_EXTRA = 32;
const WIDE_MIN = 330;
const TILE_MIN = 84;

/** A bar for each store's replica count, with a mark at the initial count. With many stores, names and numbers move into the bars. */
export function StoreBars() {
  const area = useRef<HTMLDivElement>(null);
  const { w, h } = useSize(area);
  const { controller } = usePage();
  const selection = useUi((state) => state.selection);
  const importedCluster = useImportedCluster();
  if (importedCluster === null) return null;
  const { scenario, frame, counts } = importedCluster;
  const { zones, scale } = storeBarsAt(scenario, frame, counts);
  const words = say.board;
  const rowsOf = (columns: number) => zones.map(({ bars }) => Math.ceil(bars.length / columns));
  const heightOf = (columns: number) =>
    rowsOf(columns).reduce((sum, rows) => sum + rows * ROW_MIN + ZONE_EXTRA, 0);
  const maxColumns = Math.min(Math.floor(w / TILE_MIN), Math.max(...zones.map(({ bars }) => bars.length)));
  let columns = 1;
  while (columns < maxColumns && heightOf(columns) > h) columns++;
  const replicaStores = frame.regions.find(({ id }) => id === regionOfRef(selection))?.stores ?? [];
  // As in the drawing of the cluster, the first click selects a store or zone, and a second click opens its menu of actions.
  const selectTarget = (target: EntityRef, { currentTarget }: MouseEvent) => {
    const { left, bottom } = currentTarget.getBoundingClientRect();
    const pointerEventInit = { bubbles: true, clientX: left + 40, clientY: bottom };
    if (selection === target)
      currentTarget.dispatchEvent(new window.MouseEvent('contextmenu', pointerEventInit));
    controller.select(target);
  };
  return (
    <section className="imported-stores" aria-label={words.stores}>
      <header>
        <h2 className="overflow-hidden mr-auto text-ellipsis">{words.stores}</h2>
        {(['began', 'gained', 'leaders'] as const).map((key) => (
          <small key={key} data-key={key}>
            {words.legend[key]}
          </small>
        ))}
      </header>
      <div
        ref={area}
        role="presentation"
        data-tiles={w / columns < WIDE_MIN || undefined}
        onKeyDown={moveFocus}
      >
        {zones.map(({ zone, bars }, index) => (
          <section
            key={zone.id}
            aria-label={zoneName(zone)}
            data-cut={zoneCutFault(frame.faults, zone.id) && ''}
            style={{ flexGrow: rowsOf(columns)[index] }}
          >
            <button
              type="button"
              className="imported-zone"
              data-ref={refTo.zone(zone.id)}
              data-spot=""
              tabIndex={index === 0 ? 0 : -1}
              aria-pressed={selection === refTo.zone(zone.id)}
              onClick={(event) => selectTarget(refTo.zone(zone.id), event)}
            >
              {zoneName(zone)}
            </button>
            <div style={{ gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))` }}>
              {bars.map((bar) => (
                <Bar
                  key={bar.row.id}
                  bar={bar}
                  scale={scale}
                  selection={selection}
                  choose={selectTarget}
                  holdsChosen={replicaStores.includes(bar.row.id)}
                />
              ))}
            </div>
          </section>
        ))}
      </div>
    </section>
  );
}

function Bar({
  bar: { row, is, began, replicas, leaders },
  scale,
  selection,
  holdsChosen,
  choose,
}: {
  bar: StoreBar;
  scale: number;
  selection: EntityRef | null;
  /** True if this store has a replica of the selected Region. */
  holdsChosen: boolean;
  choose: (target: EntityRef, event: MouseEvent) => void;
}) {
  const words = say.board;
  const target = refTo.store(row.id);
  const name = sentenceCase(say.map.storeName(row.id));
  const states = [
    ...(row.health === 'up' || is === 'gone' ? [] : [words.states[row.health]]),
    ...(is === 'stays' ? [] : [words.states[is]]),
  ];
  const label = words.store(name, states, replicas, began);
  const length = (amount: number) => ({ width: `${(100 * amount) / scale}%` });
  const replicaChange = replicas - began;
  return (
    <button
      type="button"
      className="imported-store"
      data-ref={target}
      data-spot=""
      data-is={is}
      data-health={row.health}
      data-holds={holdsChosen || undefined}
      tabIndex={-1}
      title={label}
      aria-label={label}
      aria-pressed={selection === target}
      onClick={(event) => choose(target, event)}
    >
      <span className="imported-name">
        <b data-long="">{name}</b>
        <b data-short="">{row.id}</b>
        {states.length > 0 && <em>{states[0]}</em>}
      </span>
      <span className="imported-bar">
        <i data-part="gained" style={length(replicas)} />
        <i data-part="kept" style={length(Math.min(began, replicas))} />
        {began > 0 && <i data-part="began" style={length(began)} />}
        <i data-part="leaders" style={length(leaders)} />
      </span>
      <span className="imported-figure">
        <b>{formatCount(replicas)}</b>
        <small>
          {replicaChange === 0
            ? ''
            : `${replicaChange > 0 ? '+' : '−'}${formatCount(Math.abs(replicaChange))}`}
        </small>
      </span>
    </button>
  );
}
