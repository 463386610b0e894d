import { logLinesByRegion } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { groupBy, idsOf } from '../lists.ts';
import type { Region } from '../read/parsed-text.ts';
import type { Sentence } from '../words/index.ts';
import { adjustFactForLogAge } from './log-age.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';
import { isSmallEnoughToMerge, mergeVerdicts } from './merge-checker.ts';

/** PD reports 1 MiB for an empty Region, and 0 for one that it has not heard from. */
const isEmpty = ({ mib }: Region): boolean => mib === 1;

/** Returns the name of the setting that is 0 and so disables all merges; null if there is none. */
function switchedOffBy({ mergeLimit, mergeMib }: ImportedCluster['settings']): string | null {
  if (mergeLimit === 0) return 'merge-schedule-limit';
  return mergeMib === 0 ? 'max-merge-region-size' : null;
}

/** Returns facts on why small Regions have not been merged. */
export function regionMergeFacts(
  imported: ImportedCluster,
  isAboutProblems = false,
): ConditionalList<ClusterFact> {
  const { settings, whole } = imported;
  const disablingSetting = switchedOffBy(settings);
  const smallRegionVerdicts = (isAboutProblems ? [] : mergeVerdicts(imported)).filter(
    ({ region }) => isEmpty(region) || (region.mib > 0 && isSmallEnoughToMerge(region, settings)),
  );
  const empty = idsOf(imported.regions.filter(isEmpty));
  const groups = groupBy(
    disablingSetting === null ? smallRegionVerdicts : [],
    ({ why, ofNeighbour, region }) => why && `${why} ${ofNeighbour} ${isEmpty(region)}`,
  );
  const intervalNote: Sentence = ['merge.interval', settings.splitMergeMs];
  return [
    disablingSetting !== null && makeFact('risk', ['merge.off', disablingSetting]),
    whole.has('region') &&
      imported.regions.some(({ mib }) => mib > 0) &&
      makeFact(
        smallRegionVerdicts.length > 0 ? 'note' : 'fine',
        ['all.empty', empty.length, smallRegionVerdicts.length - empty.length, imported.regions.length],
        [],
        { regions: empty },
      ),
    ...[...groups.values()]
      .sort((a, b) => Number(isEmpty(b[0].region)) - Number(isEmpty(a[0].region)) || b.length - a.length)
      .map((group) => {
        const [{ region, why, ofNeighbour = false, target = 0 }] = group;
        const regions = group.map((each) => each.region.id);
        return why === null
          ? makeFact('fine', ['merge.may', regions], [['merge.into', region.id, target], intervalNote], {
              regions,
            })
          : makeFact(
              why === 'unknown' || why === 'rules' ? 'unknown' : 'note',
              ['merge.stays', regions, isEmpty(region)],
              [ofNeighbour && ['merge.neighbour'], [`why.${why}`]],
              { regions },
            );
      }),
    disablingSetting === null &&
      whole.has('config') &&
      !whole.has('region') &&
      makeFact(
        settings.crossTableMerge ? 'fine' : 'note',
        ['merge.settings', settings.mergeMib, settings.mergeKeys, settings.crossTableMerge],
        [intervalNote],
      ),
    ...[...logLinesByRegion('merge-gap', imported)].map(([region, { message, atMs }]) => {
      const match = /matched: (\d+).*last index: (\d+)/.exec(message);
      const putOff = makeFact(
        'risk',
        ['merge.log-gap', region],
        [match !== null && ['merge.matched', Number(match[1]), Number(match[2])]],
        { regions: [region], symptom: 'merges' },
      );
      return adjustFactForLogAge(putOff, atMs, imported);
    }),
  ];
}
