import { must } from '../../base/assert.ts';
import type { Incident, Postmortem, Step } from '../../model/postmortem.ts';
import { RELEASE_NAME } from '../../model/release.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { isImportedScenario } from '../document/imported.ts';
import { timersReport } from '../document/timers.ts';
import { alternativeBlocksOf } from './alternatives.ts';
import { strong, type Block, type Text } from './blocks.ts';
import { detectionBlocksOf } from './detection.ts';
import { blocksAsHtml } from './html.ts';
import { briefImpactOf, dataItemOf, dataLossOf, impactItemsOf } from './impact.ts';
import { blocksAsMarkdown } from './markdown.ts';
import { followUpTextsOf, mitigationBlocksOf, resolutionOf } from './mitigation.ts';
import { capitalized, Phrases } from './phrases.ts';
import { briefCausesOf, causeBlocksOf } from './root-cause.ts';
import type { WriteUpFormat, WriteUpSource } from './source.ts';
import { timelineBlocksOf } from './timeline.ts';

/** The title names further causes only while they fit into this many characters. */
const TITLE_CAUSES_LENGTH_MAX = 100;
/** The most follow-ups that the summary repeats. */
const SUMMARY_FOLLOW_UPS_MAX = 4;

/** Returns the incident report of a run, as the text of a file. */
export function writeUpOf(source: WriteUpSource, format: WriteUpFormat): string {
  const { postmortem, alternatives, link, language } = source;
  const say = new Phrases(source);
  const { headings } = say.words;
  const section = (text: string, blocks: readonly Block[]): Block[] =>
    blocks.length === 0 ? [] : [{ is: 'heading', level: 2, text }, ...blocks];
  const followUps = followUpTextsOf(postmortem, say);
  const blocks: Block[] = [
    { is: 'heading', level: 1, text: titleOf(postmortem, say) },
    { is: 'note', text: noticeOf(say) },
    ...section(headings.summary, summaryOf(postmortem, followUps, say)),
    ...section(headings.impact, impactOf(postmortem, say)),
    ...section(headings.cause, rootCauseOf(postmortem, say)),
    ...section(headings.detection, detectionBlocksOf(postmortem, say)),
    ...section(headings.timeline, timelineBlocksOf(postmortem, say)),
    ...section(
      headings.mitigation,
      perIncident(say, (incident) => mitigationBlocksOf(incident, say)),
    ),
    ...section(headings.followUps, [
      followUps.length === 0
        ? { is: 'paragraph', text: say.words.followUps.none }
        : { is: 'list', items: followUps },
    ]),
    ...section(headings.alternatives, alternatives === null ? [] : alternativeBlocksOf(alternatives, say)),
    ...section(headings.about, aboutOf(say)),
    ...(link === null ? [] : [{ is: 'link', text: say.words.open, url: link } as const]),
  ];
  return format === 'html' ? blocksAsHtml(blocks, language.tag) : blocksAsMarkdown(blocks);
}

/** Returns the blocks of each incident, under its own heading if the run has several. */
function perIncident(say: Phrases, blocksOf: (incident: Incident) => readonly Block[]): Block[] {
  const { incidents } = say.source.postmortem;
  return incidents.flatMap((incident, i): readonly Block[] => {
    const blocks = blocksOf(incident);
    if (incidents.length === 1 || blocks.length === 0) return blocks;
    return [{ is: 'heading', level: 3, text: say.words.incident(i + 1, say.time(incident.from)) }, ...blocks];
  });
}

/** The title names the worst impact and its causes. */
function titleOf(postmortem: Postmortem, say: Phrases): string {
  const { incidents, data, followUps } = postmortem;
  const words = say.words.title;
  const lags = incidents.flatMap((incident) => incident.lags).filter(({ isElevated }) => isElevated);
  const lagsOf = (kind: 'changefeed' | 'view') => {
    const own = lags.filter((lag) => lag.kind === kind);
    const subject = say.words.subjects(kind, [...new Set(own.map(({ id }) => id))]);
    return (
      own.length > 0 && words[own.every(({ stalls }) => stalls.length > 0) ? 'stalled' : 'lagged'](subject)
    );
  };
  const effects = [
    data.violations.length > 0 && words.violation,
    data.lost + data.damage.length > 0 && words.dataLoss,
    incidents.some(({ writes }) => writes.outage !== null)
      ? words.outage
      : incidents.some(({ writes }) => writes.isDegraded) && words.slowWrites,
    incidents.some(({ readers }) => readers.length > 0) && words.readOutage,
    lagsOf('changefeed'),
    lagsOf('view'),
    followUps.some(({ is }) => is === 'scale-in') && words.scaleIn,
  ].filter((effect) => effect !== false);
  const fallback = incidents.some(({ writes }) => writes.failed > 0)
    ? words.failedWrites
    : words[incidents.some(({ shortage }) => shortage !== null) ? 'shortage' : 'harmless'];
  const reasons = [...new Set(reasonsOf(postmortem, say))];
  const fitting = reasons.filter(
    (_, i) => i === 0 || reasons.slice(0, i + 1).join('').length <= TITLE_CAUSES_LENGTH_MAX,
  );
  return words.whole(effects.length === 0 ? [fallback] : effects.slice(0, 2), fitting);
}

/** Returns what the title blames, the main cause first. A fault that blocked nothing is named only if nothing was blocked. */
function reasonsOf({ incidents, data }: Postmortem, say: Phrases): string[] {
  const rules = say.source.scenario.rules.off.map(say.words.happened.ruleOff);
  if (rules.length > 0 && data.violations.length > 0) return rules;
  const textsOf = (steps: readonly Step[]) => say.triggers(steps).map(({ text }) => text);
  const blamed = incidents.flatMap(({ causes, triggers }) =>
    causes.flatMap((cause, i) => {
      if (cause.says[0] === 'cause.several' && triggers.length > 1) return textsOf(triggers);
      const own = triggers.filter(({ command }) => command.at === cause.step?.command.at);
      return own.length === 0 && i === 0 ? say.cause(cause) : textsOf(own);
    }),
  );
  const triggers = textsOf(incidents.flatMap((incident) => incident.triggers));
  return [blamed, triggers].find((each) => each.length > 0) ?? rules;
}

function noticeOf(say: Phrases): Text {
  const { scenario, postmortem } = say.source;
  const words = say.words.notice;
  const text = say.sentences([
    words.simulated,
    timersReport(scenario).name !== 'production' && words.shortened,
    words.origin(formatTimeToMs(postmortem.origin)),
  ]);
  return [strong(words.label), ' ', text];
}

function summaryOf(postmortem: Postmortem, followUps: readonly string[], say: Phrases): Block[] {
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
    ...perIncident(say, (incident) => [{ is: 'list', items: itemsOf(incident) }]),
  ];
}

function statusOf({ incidents, followUps, data, until }: Postmortem, say: Phrases): string {
  const words = say.words.status;
  const { recovery } = must(incidents.at(-1), 'an incident');
  const isBroken = followUps.some(({ is }) =>
    ['fault', 'stopped', 'panicked', 'short', 'scale-in', 'upstream-lost'].includes(is),
  );
  const status = () => {
    if (recovery.is === 'ongoing') return words.ongoing(say.time(until));
    if (recovery.is === 'unconfirmed') return words.unconfirmed(say.time(recovery.at), say.time(until));
    if (data.violations.length > 0) return words.violated;
    if (recovery.is !== 'recovered') return isBroken ? words.atRisk : words.harmless;
    return words[isBroken ? 'mitigated' : 'resolved'](say.time(recovery.at));
  };
  return say.sentences([status(), incidents.length > 1 && words.several(incidents.length)]);
}

function impactOf({ incidents, data }: Postmortem, say: Phrases): Block[] {
  const dataItem = dataItemOf(data, say);
  if (incidents.length === 1)
    return [
      { is: 'list', items: [...incidents.flatMap((incident) => impactItemsOf(incident, say)), dataItem] },
    ];
  return [
    { is: 'paragraph', text: dataItem },
    ...perIncident(say, (incident) => [{ is: 'list', items: impactItemsOf(incident, say) }]),
  ];
}

function rootCauseOf({ data, followUps }: Postmortem, say: Phrases): Block[] {
  const words = say.words.cause;
  const { rules } = say.source.scenario;
  const violation =
    data.violations.length > 0 &&
    say.sentences([
      rules.off.length > 0 &&
        words.rulesOff(rules.off.map((rule) => words.rule(rule, say.source.language.describeRule(rule)))),
      data.possibleCauses.length > 0 && words.gaveUp(data.possibleCauses.map((says) => say.tell(says))),
      words.seeViolation,
    ]);
  const scaleIns = followUps.flatMap((each) =>
    each.is === 'scale-in' && each.obstacle !== null
      ? words.scaleIn(say.stores(each.stores), say.tell(each.obstacle))
      : [],
  );
  const others = [...(violation === false ? [] : [violation]), ...scaleIns];
  const causesOf = (incident: Incident): readonly Block[] => {
    if (incident.causes.length > 0) return causeBlocksOf(incident, say);
    if (incident.recovery.is !== 'unaffected') return [{ is: 'paragraph', text: words.unknown }];
    return others.length === 0 ? [{ is: 'paragraph', text: words.nothingBlocked }] : [];
  };
  return [...others.map((text) => ({ is: 'paragraph', text }) as const), ...perIncident(say, causesOf)];
}

function aboutOf(say: Phrases): Block[] {
  const { scenario } = say.source;
  const { stores, splitKeys, replicas, captures, regions } = scenario.cluster;
  const words = say.words.about;
  const simulated = splitKeys.length + 1;
  const real = regions?.reduce((sum, { standsFor = 1 }) => sum + standsFor, 0) ?? simulated;
  const cluster = say.sentences([
    words.run(scenario.title === '' ? scenario.id : say.source.language.title, scenario.seed, RELEASE_NAME),
    words.cluster({
      stores: stores.length,
      zones: new Set(stores.map(({ az }) => az)).size,
      regions: real,
      replicas,
      captures: captures.length,
    }),
    isImportedScenario(scenario) && real !== simulated && words.sampled(simulated),
  ]);
  return [{ is: 'list', items: [cluster, ...words.limits] }];
}
