import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { LAYOUT_LOADS, LAYOUTS_MAX } from '../../model/layouts.ts';
import { layoutOf } from '../../scenario/layouts/layout.ts';
import { isPreset, PRESET_IDS, USUAL_PRESETS } from '../../scenario/layouts/presets.ts';
import { decodeLink, encodeLink } from '../../scenario/link/codec.ts';
import type { LayoutsRequest } from '../state/screen.ts';

export const USUAL_REQUEST: LayoutsRequest = { of: USUAL_PRESETS, load: 'txn' };

const RUN = '#/run/';

/** `#/layouts?of=three-zones,v1.PAYLOAD&load=raw`. A document is there as in the link of a run. */
export async function layoutsLink(request: LayoutsRequest | null): Promise<Result<string>> {
  if (request === null) return ok('#/layouts');
  const parts: string[] = [];
  for (const choice of request.of) {
    const layout = typeof choice === 'string' ? null : layoutOf(choice);
    const link =
      typeof choice === 'string' ? ok(choice) : await encodeLink(layout?.ok === true ? layout.value : choice);
    if (!link.ok) return link;
    parts.push(link.value.replace(/^#\/(run\/)?|\?.*$/g, ''));
  }
  return ok(`#/layouts?of=${parts.join()}${request.load === 'txn' ? '' : `&load=${request.load}`}`);
}

export async function readLayoutsLink(fragment: string): Promise<Result<LayoutsRequest>> {
  const params = new URLSearchParams(/\?(.*)/.exec(fragment)?.[1]);
  const load = LAYOUT_LOADS.find((each) => each === (params.get('load') ?? 'txn'));
  if (load === undefined) return fail('link: expected load=txn or load=raw');
  const words = params.get('of')?.split(',') ?? USUAL_PRESETS;
  if (words.length > LAYOUTS_MAX)
    return fail(`link: expected at most ${LAYOUTS_MAX} layouts, got ${words.length}`);
  const of: LayoutsRequest['of'][number][] = [];
  for (const word of words) {
    if (isPreset(word)) {
      of.push(word);
      continue;
    }
    const isDocument = /^v\d+\./.test(word);
    const link = await decodeLink(`${isDocument ? RUN : '#/'}${word}`);
    if (link.ok) of.push(link.value.doc);
    else
      return isDocument
        ? link
        : fail(
            `link: no layout ${JSON.stringify(word.slice(0, 40))}; the presets are ${PRESET_IDS.join(', ')}`,
          );
  }
  return ok({ of, load });
}
