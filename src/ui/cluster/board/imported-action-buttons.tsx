import type { Action } from '../../../model/command.ts';
import { acceptsActions } from '../../base/playable.ts';
import { refTo, storeOfRef } from '../../base/refs.ts';
import { applyClickedAction } from '../../state/apply-click.ts';
import { usePage, useUi } from '../../state/context.ts';
import { say, namesOf } from '../../strings/index.ts';
import type { Strings } from '../../strings/index.ts';
import { upstreamStores } from '../../subjects/imported.ts';
import { MoreActionsMenu } from '../../actions/action-button-bar.tsx';
import { useImportedCluster } from './use-imported.ts';
import { compareLayoutsWithOpenRun } from '../../state/navigate.ts';
import { storeSpecOf } from '../../../scenario/document/ids.ts';

type Verb = readonly [action: Action & { do: keyof Strings['offers']['labels'] }, target: string];

const PROCESS_VERBS = { up: 'kill', down: 'restart', paused: 'resume' } as const;

/**
 * The action buttons for a cluster imported from real output, which replace the four default buttons. The first three act on the selected
 * store, or else a default one, and on its zone.
 */
export function ImportedClusterActionButtons() {
  const page = usePage();
  const { controller } = page;
  const selection = useUi((state) => state.selection);
  const importedCluster = useImportedCluster();
  if (importedCluster === null) return <div />;
  const { scenario, frame } = importedCluster;
  const stores = upstreamStores(frame).filter(({ service }) => service !== 'Tombstone');
  // Without a selection, choose the store from the scenario and not by its current health, so that an action and its reverse act on the
  // same store.
  const store =
    stores.find(({ id }) => id === storeOfRef(selection)) ??
    stores.find(({ az: zone }) => refTo.zone(zone) === selection) ??
    stores.find(({ id }) => storeSpecOf(scenario.cluster, id)?.offline === true) ??
    stores[0];
  if (store === undefined) return <div />;
  const { id, process, az: zone, health, service } = store;
  const name = say.map.storeName(id);
  const isZoneDown = stores.every((each) => each.az !== zone || each.health === 'down');
  const verbs: readonly Verb[] = [
    [{ do: PROCESS_VERBS[health], process }, name],
    [{ do: service === 'Up' ? 'deleteStore' : 'cancelDeleteStore', store: id }, name],
    [{ do: isZoneDown ? 'restartAz' : 'killAz', az: zone }, namesOf(frame).bareZone(zone)],
  ];
  const hasEnded = !acceptsActions(frame);
  return (
    <fieldset className="story-verbs" aria-label={say.story.verbs.title}>
      {verbs.map(([action, target], place) => (
        <button
          key={['process', 'service', 'zone'][place]}
          type="button"
          className="story-verb"
          data-action={JSON.stringify(action)}
          aria-disabled={hasEnded}
          title={hasEnded ? say.story.verbs.why.ended : undefined}
          onClick={() => void (hasEnded || applyClickedAction(controller, action))}
        >
          <b>{say.offers.labels[action.do]}</b> <small>{target}</small>
        </button>
      ))}
      <button type="button" className="story-verb" onClick={() => compareLayoutsWithOpenRun(page.store)}>
        <b className="story-verb-long">{say.layouts.open}</b>
      </button>
      <MoreActionsMenu target={selection ?? refTo.store(id)} />
    </fieldset>
  );
}
