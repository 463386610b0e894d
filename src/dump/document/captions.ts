import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { ImportedCluster } from '../cluster.ts';
import type { Outage } from '../questions/fact.ts';
import type { SentenceCatalogue } from '../words/index.ts';
import { FIRST_PD_ROUND_US } from './config.ts';
import type { RegionGroup } from './region-groups.ts';
import { hasMajority } from '../voting.ts';

/** Returns the captions shown during the simulation of an imported cluster. */
export function importedRunCaptions(
  imported: ImportedCluster,
  groups: readonly RegionGroup[],
  groupSize: number,
  words: SentenceCatalogue,
  outage?: Outage,
  rehearsal?: ScenarioDoc['rehearsal'],
) {
  const start = {
    id: 'start',
    on: { at: 0 },
    caption: startCaption(imported, groups, groupSize, words, rehearsal),
  };
  if (outage === undefined) return [start];
  return [
    start,
    { id: 'outage', on: { at: FIRST_PD_ROUND_US }, caption: outageCaption(imported, groups, words, outage) },
  ];
}

function startCaption(
  imported: ImportedCluster,
  groups: readonly RegionGroup[],
  groupSize: number,
  words: SentenceCatalogue,
  rehearsal: ScenarioDoc['rehearsal'],
): string {
  if (rehearsal !== undefined) return words['story.rehearsal'](rehearsal.replicas, rehearsal.speedup);
  if (groupSize > 1) return words['story.reduced'](groupSize);
  return imported.isInvented
    ? words['story.invented'](imported.tikv.length, groups.length)
    : words['story.start'];
}

function outageCaption(
  imported: ImportedCluster,
  groups: readonly RegionGroup[],
  words: SentenceCatalogue,
  outage: Outage,
): string {
  // In the simulation, replicas on live stores respond, and joint consensus changes are complete.
  const stoppedGroups = groups.filter(
    ({ representative }) =>
      !hasMajority({ ...representative, down: [], outgoing: [] }, imported, (store) =>
        outage.stores.includes(store),
      ),
  );
  const [first] = stoppedGroups;
  if (first === undefined) return words['story.survives'];
  if (imported.isInvented) return words['story.invented-stop'](stoppedGroups.length, groups.length);
  return words['story.stops'](stoppedGroups.length, groups.length, first.representative.id);
}
