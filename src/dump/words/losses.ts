import { formatInteger, formatMib } from './format.ts';
import type { Ids } from './format.ts';
import { pluralWithVerb, plural, storeList } from './grammar.ts';

function outcome(least: number, most: number): string {
  if (least > 0) return 'all Regions become unavailable';
  return most > 0 ? 'Regions may become unavailable' : 'Regions keep their majority';
}
const storesDieText = (count: number): string => (count === 1 ? 'one store goes down' : 'two stores go down');

/** English sentences on the loss of machines and PD's members, on losses when counts are unknown, and on single Regions. */
export const lossSentences = {
  'all.any-machine':
    'Some stores share a machine, but every Region stays available if any one machine goes down.',
  'loss.machine': (machine: string, ids: Ids, stop: number, isAll: boolean) =>
    `The machine ${machine} has ${storeList(ids)}. If it goes down, ${isAll ? '' : 'at least '}${pluralWithVerb(stop, 'Region', 'become')} unavailable.`,
  'loss.machine-bounds': (machine: string, ids: Ids, isSure: boolean, isAll: boolean) => {
    const regionsPhrase = isSure ? 'some Regions' : 'Regions may';
    return `The machine ${machine} has ${storeList(ids)}. If it goes down, ${isAll ? 'all Regions' : regionsPhrase} become unavailable.`;
  },
  'loss.host-label':
    'No label tells PD that they share a machine: give them the same `host`, and add it to `location-labels`.',
  'loss.any-bounds': (count: number, least: number, most: number, all: number) =>
    most === 0
      ? `If ${storesDieText(count)}, Regions keep their majority.`
      : `If ${storesDieText(count)}, ${least === most ? '' : `${formatInteger(least)} to `}${formatInteger(most)} of about ${plural(all, 'Region')} become unavailable${least === all ? '' : ', assuming that those are the fullest'}.`,
  'loss.any-uncounted': (count: number, least: number, most: number) =>
    `If ${storesDieText(count)}, ${outcome(least, most)}.`,
  'loss.zone-uncounted': (zone: string, least: number, most: number) =>
    `If ${zone} goes down, ${outcome(least, most)}.`,
  'loss.stores-uncounted': (ids: Ids, least: number, most: number) =>
    `If ${storeList(ids)} goes down too, ${outcome(least, most)}.`,
  'loss.assumed': (replicas: number) =>
    `This is estimated from the number of stores, at ${plural(replicas, 'replica')} per Region.`,
  'pd.up': (count: number) => `All PD members are responding (${count} checked).`,
  'pd.down': (addresses: string, dead: number, all: number) =>
    `${dead} of PD’s ${plural(all, 'member')} ${dead === 1 ? 'is' : 'are'} not responding: ${addresses}.`,
  'pd.lost': 'PD has lost its majority.',
  'pd.needed': 'Without PD there are no timestamps, so transactions cannot start or commit.',
  'pd.loses': (place: string, there: number, all: number) =>
    `If ${place} goes down, PD loses its majority: ${all === 1 ? 'its only member is' : `${there} of its ${all} members ${there === 1 ? 'is' : 'are'}`} there.`,
  'pd.too': 'However, PD becomes unavailable, and so does the cluster.',
  'pd.unplaced': (addresses: string) =>
    `Whether PD survives the loss of a zone: no store shares a machine with ${addresses}, so the zone is not known. In a topology, give each member \`labels\` in its \`config\`.`,
  'pd.survives': (zones: boolean) =>
    `PD keeps its majority if any one ${zones ? 'zone or ' : ''}machine goes down.`,
  'region.lies': (id: number, voters: Ids, learners: Ids) =>
    `Region ${id} has its ${voters.length === 1 ? 'voter' : 'voters'} on ${storeList(voters)}${learners.length === 0 ? '' : `, and ${learners.length === 1 ? 'a learner' : 'learners'} on ${storeList(learners)}`}.`,
  'region.size': (mib: number, keys: number) =>
    mib === 1 && keys === 0
      ? 'It is empty.'
      : `It stores about ${formatMib(mib)}${keys === 0 ? '' : ` in ${plural(keys, 'key')}`}.`,
  'region.large': (mib: number) =>
    `That is far above the default ${formatMib(mib)}. Unless \`region-split-size\` was raised, it is failing to split: one key may have very many versions.`,
  'region.table': (name: string) => `It belongs to \`${name}\`.`,
  'region.table-id': (table: number, isWithin: boolean) =>
    `It ${isWithin ? 'is' : 'starts'} in the table with ID ${table}.`,
};
