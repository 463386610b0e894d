import { formatInteger, formatMib } from './format.ts';
import type { Ids } from './format.ts';
import { pluralWithVerb, plural, storeList } from './grammar.ts';

function outcome(least: number, most: number): string {
  if (least > 0) return 'all Regions stop';
  return most > 0 ? 'Regions may stop' : 'Regions keep their majority';
}
const storesDieText = (count: number): string => (count === 1 ? 'one store dies' : 'two stores die');

/** English sentences on the loss of machines and PD's members, on losses when counts are unknown, and on single Regions. */
export const lossSentences = {
  'all.any-machine': 'Some stores share a machine, but any one machine may die: no Region stops for it.',
  'loss.machine': (machine: string, ids: Ids, stop: number, isAll: boolean) =>
    `The machine ${machine} has ${storeList(ids)}. If it dies, ${isAll ? '' : 'at least '}${pluralWithVerb(stop, 'Region', 'stop')}.`,
  'loss.machine-bounds': (machine: string, ids: Ids, isSure: boolean, isAll: boolean) => {
    const regionsPhrase = isSure ? 'some Regions' : 'Regions may';
    return `The machine ${machine} has ${storeList(ids)}. If it dies, ${isAll ? 'all Regions' : regionsPhrase} stop.`;
  },
  'loss.host-label':
    'No label tells PD that they are one machine: give them the same `host`, and name it in `location-labels`.',
  'loss.any-bounds': (count: number, least: number, most: number, all: number) =>
    most === 0
      ? `If ${storesDieText(count)}, Regions keep their majority.`
      : `If ${storesDieText(count)}, ${least === most ? '' : `${formatInteger(least)} to `}${formatInteger(most)} of about ${plural(all, 'Region')} stop${least === all ? '' : ', taking the fullest'}.`,
  'loss.any-uncounted': (count: number, least: number, most: number) =>
    `If ${storesDieText(count)}, ${outcome(least, most)}.`,
  'loss.zone-uncounted': (zone: string, least: number, most: number) =>
    `If ${zone} dies, ${outcome(least, most)}.`,
  'loss.stores-uncounted': (ids: Ids, least: number, most: number) =>
    `If ${storeList(ids)} dies too, ${outcome(least, most)}.`,
  'loss.assumed': (replicas: number) =>
    `That is by the number of stores, at ${plural(replicas, 'replica')} a Region.`,
  'pd.up': (count: number) => `Every member of PD answers (${count} checked).`,
  'pd.down': (addresses: string, dead: number, all: number) =>
    `${dead} of PD’s ${plural(all, 'member')} ${dead === 1 ? 'does' : 'do'} not answer: ${addresses}.`,
  'pd.lost': 'PD has lost its majority.',
  'pd.needed': 'Without PD there are no timestamps, so no transaction begins or commits.',
  'pd.loses': (place: string, there: number, all: number) =>
    `If ${place} dies, PD loses its majority: ${all === 1 ? 'its only member is' : `${there} of its ${all} members ${there === 1 ? 'is' : 'are'}`} there.`,
  'pd.too': 'But PD stops, and the cluster with it.',
  'pd.unplaced': (addresses: string) =>
    `Whether PD survives the loss of a zone: no store shares a machine with ${addresses}, so the zone is not known. In a topology, give each member \`labels\` in its \`config\`.`,
  'pd.survives': (zones: boolean) =>
    `PD keeps its majority if any one ${zones ? 'zone or ' : ''}machine dies.`,
  'region.lies': (id: number, voters: Ids, learners: Ids) =>
    `Region ${id} has its ${voters.length === 1 ? 'voter' : 'voters'} on ${storeList(voters)}${learners.length === 0 ? '' : `, and ${learners.length === 1 ? 'a learner' : 'learners'} on ${storeList(learners)}`}.`,
  'region.size': (mib: number, keys: number) =>
    mib === 1 && keys === 0
      ? 'It is empty.'
      : `It holds about ${formatMib(mib)}${keys === 0 ? '' : ` in ${plural(keys, 'key')}`}.`,
  'region.large': (mib: number) =>
    `That is far above the usual ${formatMib(mib)}. Unless \`region-split-size\` was raised, it does not split: one key may have very many versions.`,
  'region.table': (name: string) => `It belongs to \`${name}\`.`,
  'region.table-id': (table: number, isWithin: boolean) =>
    `It ${isWithin ? 'lies' : 'begins'} in the table with the id ${table}.`,
};
