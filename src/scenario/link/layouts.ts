import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { LAYOUT_WORKLOADS, LAYOUTS_MAX } from '../../model/layouts.ts';
import { reduceToLayout } from '../layouts/layout.ts';
import { isPreset, PRESET_IDS, DEFAULT_PRESETS } from '../layouts/presets.ts';
import type { LayoutsRequest } from '../layouts/presets.ts';
import { decodeLink, encodeLink } from './codec.ts';
import { paramOf } from './route.ts';
import type { QueryParam } from './route.ts';

const RUN_LINK_PREFIX = '#/run/';

/**
 * Returns the link parameters of a layouts request, such as `of=three-zones,v2.PAYLOAD` and `load=raw`. A document is encoded as in the
 * link of a run.
 */
export async function layoutsParams(request: LayoutsRequest): Promise<Result<string[]>> {
  const parts: string[] = [];
  for (const choice of request.of) {
    const layout = typeof choice === 'string' ? null : reduceToLayout(choice);
    const link =
      typeof choice === 'string' ? ok(choice) : await encodeLink(layout?.ok === true ? layout.value : choice);
    if (!link.ok) return link;
    parts.push(link.value.replace(/^#\/(run\/)?|\?.*$/g, ''));
  }
  return ok([`of=${parts.join()}`, ...(request.load === 'txn' ? [] : [`load=${request.load}`])]);
}

export async function readLayouts(params: readonly QueryParam[]): Promise<Result<LayoutsRequest>> {
  const load = LAYOUT_WORKLOADS.find((each) => each === (paramOf(params, 'load') ?? 'txn'));
  if (load === undefined) return fail('link: expected load=txn or load=raw');
  const layoutTokens = paramOf(params, 'of')?.split(',') ?? DEFAULT_PRESETS;
  if (layoutTokens.length > LAYOUTS_MAX)
    return fail(`link: expected at most ${LAYOUTS_MAX} topologies, got ${layoutTokens.length}`);
  const layoutChoices: LayoutsRequest['of'][number][] = [];
  for (const word of layoutTokens) {
    if (isPreset(word)) {
      layoutChoices.push(word);
      continue;
    }
    const isDocument = /^v\d+\./.test(word);
    const link = await decodeLink(`${isDocument ? RUN_LINK_PREFIX : '#/'}${word}`);
    if (link.ok) layoutChoices.push(link.value.doc);
    else
      return isDocument
        ? link
        : fail(
            `link: no topology ${JSON.stringify(word.slice(0, 40))}; the presets are ${PRESET_IDS.join(', ')}`,
          );
  }
  return ok({ of: layoutChoices, load });
}
