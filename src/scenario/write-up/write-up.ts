import { RELEASE_NAME } from '../../model/release.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { isImportedScenario } from '../document/imported.ts';
import { timersReport } from '../document/timers.ts';
import { alternativeBlocksOf } from './alternatives.ts';
import { strong, type Block, type Text } from './blocks.ts';
import { detectionBlocksOf } from './detection.ts';
import { followUpTextsOf } from './follow-ups.ts';
import { blocksAsHtml } from './html.ts';
import { impactBlocksOf } from './impact.ts';
import { blocksAsMarkdown } from './markdown.ts';
import { mitigationBlocksOf } from './mitigation.ts';
import { Phrases } from './phrases.ts';
import { rootCauseBlocksOf } from './root-cause.ts';
import type { WriteUpFormat, WriteUpSource } from './source.ts';
import { summaryBlocksOf } from './summary.ts';
import { timelineBlocksOf } from './timeline.ts';
import { titleOf } from './title.ts';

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
    ...section(headings.summary, summaryBlocksOf(postmortem, followUps, say)),
    ...section(headings.impact, impactBlocksOf(postmortem, say)),
    ...section(headings.cause, rootCauseBlocksOf(postmortem, say)),
    ...section(headings.detection, detectionBlocksOf(postmortem, say)),
    ...section(headings.timeline, timelineBlocksOf(postmortem, say)),
    ...section(
      headings.mitigation,
      say.perIncident((incident) => mitigationBlocksOf(incident, say)),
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

function aboutOf(say: Phrases): Block[] {
  const { scenario } = say.source;
  const { stores, splitKeys, replicas, captures, regions } = scenario.cluster;
  const words = say.words.about;
  const simulated = splitKeys.length + 1;
  const real = regions?.reduce((sum, { standsFor = 1 }) => sum + standsFor, 0) ?? simulated;
  const cluster = say.sentences([
    words.run(scenario.title === '' ? scenario.id : say.source.language.title, scenario.seed, RELEASE_NAME),
    words.cluster(
      {
        stores: stores.length,
        zones: new Set(stores.map(({ az }) => az)).size,
        regions: real,
        replicas,
        captures: captures.length,
      },
      say.cdcSystem,
    ),
    isImportedScenario(scenario) && real !== simulated && words.sampled(simulated),
  ]);
  return [{ is: 'list', items: [cluster, ...words.limits] }];
}
