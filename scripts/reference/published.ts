import { assert } from '../../src/base/assert.ts';
import { ok } from '../../src/base/result.ts';
import { DEFAULT_BASE_URL } from '../../src/headless/link-base.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { sameScenario } from '../../src/scenario/document/omit-defaults.ts';
import { decodeLink, encodeLink } from '../../src/scenario/link/codec.ts';
import { publishedScenario } from '../../src/scenario/published/documents.ts';
import {
  agreesWithReal,
  REAL_CLUSTER_MEASUREMENTS,
  MEASURED_IDS,
  MEASURED_SEEDS,
  scenarioOfMeasurement,
} from '../../src/scenario/published/measured.ts';
import type { MeasuredId } from '../../src/scenario/published/measured.ts';
import { PUBLISHED_MEASUREMENTS, PUBLISHED_IDS } from '../../src/scenario/published/rows.ts';
import type { PublishedId } from '../../src/scenario/published/rows.ts';
import SIMULATED from '../../src/scenario/published/simulated.json' with { type: 'json' };
import { rangeText, simulatedRangeText } from '../../src/scenario/published/simulated.ts';
import { readSource } from '../sources.mjs';
import { table } from './markdown.ts';

/** docs/validation.md, with its tables of measured and published results written anew. */
export async function validationPage(): Promise<string> {
  const text = readSource('docs/validation.md');
  const withMeasured = withSection(
    text,
    'measured',
    table(
      ['experiment', 'real', 'predicted by 0.4.0', 'simulated today', 'verdict'],
      MEASURED_IDS.map(measuredCellsOf),
    ),
    await Promise.all(
      MEASURED_IDS.map((id) => runLinkOf(id, scenarioOfMeasurement(id, MEASURED_SEEDS[0]), text)),
    ),
  );
  return withSection(
    withMeasured,
    'published',
    table(['experiment', 'source', 'published', 'simulated', 'verdict'], PUBLISHED_IDS.map(publishedCellsOf)),
    (await Promise.all(PUBLISHED_IDS.map((id) => publishedLinksOf(id, text)))).flat(),
  );
}

function withSection(page: string, name: string, rows: string, links: readonly string[]): string {
  const section = new RegExp(
    `(?<=<!-- npm run docs: begin ${name} -->\n).*?(?=<!-- npm run docs: end -->)`,
    's',
  );
  assert(section.test(page), `docs/validation.md marks its generated section "${name}"`);
  return page.replace(section, () => `\n${rows}\n\n${links.join('\n')}\n\n`);
}

function measuredCellsOf(id: MeasuredId): string[] {
  const row = REAL_CLUSTER_MEASUREMENTS[id];
  const { title, figure, real, predicted, corrected, differs } = row;
  const judged = (values: readonly number[]) =>
    agreesWithReal(row, values) ? rangeText(values, figure) : `**${rangeText(values, figure)}**`;
  const agreement = corrected === undefined ? 'Agrees.' : `**Corrected afterwards.** ${corrected}`;
  return [
    `[${title}][${id}]`,
    rangeText(real, figure),
    judged(predicted),
    judged(SIMULATED[id]),
    differs === undefined ? agreement : `**Differs.** ${differs}`,
  ];
}

function publishedCellsOf(id: PublishedId): string[] {
  const { title, sources, release, kind, published, differs } = PUBLISHED_MEASUREMENTS[id];
  return [
    `[${title}][${id}]`,
    `${sources.map(([name], i) => `[${name}][${id}-${i + 1}]`).join(', ')} (${release})`,
    `${kind}: ${published}`,
    simulatedRangeText(id),
    differs ?? (kind === 'bound' ? 'Within the bound.' : 'Agrees.'),
  ];
}

async function publishedLinksOf(id: PublishedId, page: string): Promise<string[]> {
  const row = PUBLISHED_MEASUREMENTS[id];
  return [
    await runLinkOf(id, publishedScenario(id, row.title, row), page),
    ...row.sources.map(([, url], i) => `[${id}-${i + 1}]: ${url}`),
  ];
}

async function runLinkOf(id: string, scenario: ScenarioDoc, page: string): Promise<string> {
  // Releases of zlib compress differently, so a link that still opens this document is kept.
  const written = new RegExp(`^\\[${id}\\]: [^#]*(.*)`, 'm').exec(page)?.[1] ?? '';
  const opened = await decodeLink(written);
  const link =
    opened.ok && sameScenario(opened.value.doc, scenario) ? ok(written) : await encodeLink(scenario);
  assert(link.ok, `a link to ${id}`);
  return `[${id}]: ${DEFAULT_BASE_URL}${link.value}`;
}
