import { sinkKindOf } from '../../scenario/builder/changefeeds.ts';
import { upstreamZones } from '../../scenario/builder/distances.ts';
import { workloadPresetOf } from '../../scenario/builder/load.ts';
import { CROSS_CITY_MIN_US, roundTripUs } from '../../scenario/document/distances.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { readWorkloadsOf, nonReadWorkloadsOf } from '../../scenario/workloads/traits.ts';
import { formatRoundTrip } from '../strings/format.ts';
import { say } from '../strings/index.ts';

/** Describes the scenario in one sentence. Each marked part names the builder card that changes it: `[[zones|Three zones]]`. */
export function scenarioSummarySentence(scenario: ScenarioDoc): string {
  const { cluster } = scenario;
  const strings = say.builder.sentence;
  const zones = upstreamZones(cluster).map(({ id }) => id);
  const maxRoundTripUs = Math.max(
    0,
    ...zones.flatMap((a) => zones.filter((b) => b !== a).map((b) => roundTripUs(scenario, a, b))),
  );
  const threads = nonReadWorkloadsOf(scenario).reduce((sum, spec) => sum + spec.threads, 0);
  const load =
    threads === 0 ? strings.idle : strings.load(threads, strings.does[workloadPresetOf(scenario) ?? 'other']);
  const readers = readWorkloadsOf(scenario).length;
  return strings.whole(
    strings.cluster(
      zones.length,
      maxRoundTripUs < CROSS_CITY_MIN_US ? '' : formatRoundTrip(maxRoundTripUs),
      cluster.splitKeys.length + 1,
    ),
    readers === 0 ? load : strings.withReaders(load, readers),
    copyingWords(scenario),
  );
}

function copyingWords({ cluster: { changefeeds } }: ScenarioDoc): string {
  const strings = say.builder.sentence;
  const [first] = changefeeds;
  if (first === undefined) return strings.uncopied;
  return changefeeds.length === 1
    ? strings.copied(strings.targets[sinkKindOf(first)])
    : strings.changefeeds(changefeeds.length);
}
