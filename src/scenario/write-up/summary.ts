import { must } from '../../base/assert.ts';
import type { FollowUp, Incident, Postmortem } from '../../model/postmortem.ts';
import { capitalized } from '../../model/words/capitalized.ts';
import type { Block, Text } from './blocks.ts';
import { briefImpactOf, dataLossOf } from './impact.ts';
import { resolutionOf } from './mitigation.ts';
import type { Phrases } from './phrases.ts';
import { briefCausesOf } from './root-cause.ts';

/** The most follow-ups that the summary repeats. */
const SUMMARY_FOLLOW_UPS_MAX = 4;
/** The follow-ups that keep an incident from counting as resolved. */
const REPAIRS: readonly FollowUp['is'][] = [
  'fault',
  'stopped',
  'panicked',
  'short',
  'scale-in',
  'upstream-lost',
];

export function summaryBlocksOf(postmortem: Postmortem, followUps: readonly string[], say: Phrases): Block[] {
  const { incidents, data } = postmortem;
  const words = say.words.summary;
  const rules = say.source.scenario.rules.off.map(say.words.happened.ruleOff);
  const itemsOf = (incident: Incident): Text[] => {
    const triggers = [
      ...(incident === incidents[0] ? rules : []),
      ...say.words.abridged(
        say.triggers(incident.triggers).map(({ text, at }) => words.at(text, say.time(at))),
      ),
    ];
    const causes = briefCausesOf(incident, say);
    return [
      ...(triggers.length === 0 ? [] : [say.labeled(words.trigger, capitalized(words.triggers(triggers)))]),
      say.labeled(words.impact, briefImpactOf(incident, say)),
      ...(causes === '' ? [] : [say.labeled(words.cause, causes)]),
      ...(incident.recovery.is === 'unaffected'
        ? []
        : [say.labeled(words.resolution, resolutionOf(incident, say))]),
    ];
  };
  const loss = dataLossOf({ ...data, violations: data.violations.slice(0, 1) }, say);
  const first = [
    say.labeled(words.status, statusOf(postmortem, say)),
    ...(loss === '' ? [] : [say.labeled(say.words.impact.labels.data, loss)]),
  ];
  const omitted = followUps.length - SUMMARY_FOLLOW_UPS_MAX;
  const open = say.labeled(
    words.open,
    followUps.length === 0
      ? words.nothingOpen
      : say.sentences([
          ...followUps.slice(0, SUMMARY_FOLLOW_UPS_MAX),
          omitted > 0 && words.moreOpen(omitted),
        ]),
  );
  if (incidents.length === 1) return [{ is: 'list', items: [...first, ...incidents.flatMap(itemsOf), open] }];
  return [
    { is: 'list', items: [...first, open] },
    ...say.perIncident((incident) => [{ is: 'list', items: itemsOf(incident) }]),
  ];
}

function statusOf({ incidents, followUps, data, until }: Postmortem, say: Phrases): string {
  const words = say.words.status;
  const { recovery, responses } = must(incidents.at(-1), 'an incident');
  const isBroken = followUps.some(({ is }) => REPAIRS.includes(is));
  const starts = incidents.map(({ from }) => say.time(from));
  const several = incidents.length > 1 && words.several(incidents.length, say.words.list(starts));
  if (recovery.is === 'ongoing') return say.sentences([words.ongoing(say.time(until)), several]);
  if (recovery.is === 'unconfirmed')
    return say.sentences([words.unconfirmed(say.time(recovery.at), say.time(until)), several]);
  if (data.violations.length > 0) return say.sentences([words.violated, several]);
  if (recovery.is !== 'recovered') return say.sentences([isBroken ? words.atRisk : words.harmless, several]);
  // With several incidents, one time of recovery would read as the end of one long outage.
  const time = several === false ? say.time(recovery.at) : null;
  if (!isBroken) return say.sentences([words.resolved(time), several]);
  const isMitigated = responses.some(({ effect }) => effect === 'resolved');
  return say.sentences([isMitigated ? words.mitigated : words.recovered, several, words.needsRepair(time)]);
}
