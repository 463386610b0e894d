import { assert } from '../../src/base/assert.ts';
import { ok } from '../../src/base/result.ts';
import { DEFAULT_BASE_URL } from '../../src/headless/link-base.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { sameScenario } from '../../src/scenario/document/omit-defaults.ts';
import { decodeLink, encodeLink } from '../../src/scenario/link/codec.ts';
import { publishedScenario } from '../../src/scenario/published/documents.ts';
import { PUBLISHED_MEASUREMENTS, PUBLISHED_IDS } from '../../src/scenario/published/rows.ts';
import type { PublishedId } from '../../src/scenario/published/rows.ts';
import { simulatedRangeText } from '../../src/scenario/published/simulated.ts';
import { readSource } from '../sources.mjs';
import { table, withSection } from './markdown.ts';
import { measuredSections } from './measured.ts';

/** docs/validation.md, with its sections of measured and published results written anew. */
export async function validationPage(): Promise<string> {
  const text = readSource('docs/validation.md');
  const head = ['experiment', 'source', 'published', 'simulated', 'verdict'];
  const links = await Promise.all(PUBLISHED_IDS.map((id) => publishedLinksOf(id, text)));
  const published = `${table(head, PUBLISHED_IDS.map(publishedCellsOf))}\n\n${links.flat().join('\n')}`;
  return Object.entries({ ...measuredSections(), published }).reduce(withSection, text);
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
