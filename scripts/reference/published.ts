import { assert } from '../../src/base/assert.ts';
import { ok } from '../../src/base/result.ts';
import { DEFAULT_BASE } from '../../src/headless/link-base.ts';
import { sameScenario } from '../../src/scenario/document/sparse.ts';
import { decodeLink, encodeLink } from '../../src/scenario/link/codec.ts';
import { documentOf } from '../../src/scenario/published/documents.ts';
import { PUBLISHED, PUBLISHED_IDS } from '../../src/scenario/published/rows.ts';
import type { PublishedId } from '../../src/scenario/published/rows.ts';
import { simulatedText } from '../../src/scenario/published/simulated.ts';
import { readSource } from '../sources.mjs';
import { table } from './markdown.ts';

const GENERATED = /(?<=<!-- npm run docs: begin -->\n).*(?=<!-- npm run docs: end -->)/s;

/** docs/validation.md, with its table of published results written anew. */
export async function validationPage(): Promise<string> {
  const text = readSource('docs/validation.md');
  assert(GENERATED.test(text), 'docs/validation.md marks its generated section');
  const rows = table(
    ['experiment', 'source', 'published', 'simulated', 'verdict'],
    PUBLISHED_IDS.map(cellsOf),
  );
  const links = await Promise.all(PUBLISHED_IDS.map((id) => linksOf(id, text)));
  return text.replace(GENERATED, () => `\n${rows}\n\n${links.flat().join('\n')}\n\n`);
}

function cellsOf(id: PublishedId): string[] {
  const { title, sources, release, kind, published, differs } = PUBLISHED[id];
  return [
    `[${title}][${id}]`,
    `${sources.map(([name], i) => `[${name}][${id}-${i + 1}]`).join(', ')} (${release})`,
    `${kind}: ${published}`,
    simulatedText(id),
    differs ?? (kind === 'bound' ? 'Within the bound.' : 'Agrees.'),
  ];
}

async function linksOf(id: PublishedId, page: string): Promise<string[]> {
  const row = PUBLISHED[id];
  const scenario = documentOf(id, row.title, row);
  // Releases of zlib compress differently, so a link that still opens this document is kept.
  const written = new RegExp(`^\\[${id}\\]: [^#]*(.*)`, 'm').exec(page)?.[1] ?? '';
  const opened = await decodeLink(written);
  const link =
    opened.ok && sameScenario(opened.value.doc, scenario) ? ok(written) : await encodeLink(scenario);
  assert(link.ok, `a link to ${id}`);
  return [
    `[${id}]: ${DEFAULT_BASE}${link.value}`,
    ...row.sources.map(([, url], i) => `[${id}-${i + 1}]: ${url}`),
  ];
}
