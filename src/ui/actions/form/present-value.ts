import type { Frame, StoreRow } from '../../../model/frame.ts';
import { PD_OPTIONS, pdOptionText } from '../../../model/settings/pd-options.ts';
import { STORE_OPTIONS, storeOptionIn, storeOptionText } from '../../../model/settings/store-options.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { say } from '../../strings/index.ts';
import { formStrings } from './fields.ts';

/** A setting's current value: `text` fills the form's field, and `words` is a sentence that also names the stores with another value. */
export interface PresentValue {
  readonly text: string;
  readonly words: string;
}

/** The kind of the action in a form, with the setting and the store that its fields name. */
interface Chosen {
  readonly do: string;
  readonly name?: string | undefined;
  readonly store?: string | number | undefined;
}

/** Returns the value in force of the setting that `pdConfig` or `storeConfig` would change; null for any other action, or if it is unknown. */
export function presentValueOf(chosen: Chosen, scenario: ScenarioDoc, frame: Frame): PresentValue | null {
  if (chosen.do === 'pdConfig') return ofPd(chosen, scenario, frame);
  return chosen.do === 'storeConfig' ? ofStores(chosen, scenario, frame) : null;
}

function ofPd({ name }: Chosen, { config, cluster }: ScenarioDoc, frame: Frame): PresentValue | null {
  const option = PD_OPTIONS.find((each) => each === name);
  const leader = frame.pd.find((row) => row.cluster === 'upstream' && row.leader);
  if (option === undefined || leader === undefined) return null;
  const inForce = { ...config.pd, ...leader.changedSettings };
  // A `maxReplicas` of 0 in a scenario means the number of replicas that the cluster starts with.
  const text = pdOptionText(option, { ...inForce, maxReplicas: inForce.maxReplicas || cluster.replicas });
  return { text, words: formStrings().settings.now(text) };
}

function ofStores({ name, store = '' }: Chosen, { config }: ScenarioDoc, frame: Frame): PresentValue | null {
  const option = STORE_OPTIONS.find((each) => each === name);
  if (option === undefined) return null;
  const stores = frame.stores.filter(
    ({ id, cluster, diskLost }) =>
      cluster === 'upstream' && !diskLost && (store === '' || id === Number(store)),
  );
  const textOf = ({ changedOptions }: StoreRow) =>
    storeOptionText(option, changedOptions?.[option] ?? storeOptionIn(config, option));
  const [usual, ...others] = [...new Set(stores.map(textOf))]
    .map((text) => [text, stores.filter((row) => textOf(row) === text)] as const)
    .sort(([, a], [, b]) => b.length - a.length);
  if (usual === undefined) return null;
  const { now, except } = formStrings().settings;
  const exceptions = others.map(([text, rows]) =>
    except(
      text,
      rows.map(({ id }) => say.map.storeName(id)),
    ),
  );
  return { text: usual[0], words: now(usual[0]) + exceptions.join('') };
}
