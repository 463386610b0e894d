import { must } from '../base/assert.ts';
import { readAddress, runAddress, scenarioOfAddress, writeAddress } from '../scenario/link/address.ts';
import { NO_VIEWPOINT } from '../scenario/link/viewpoint.ts';
import { planVary } from '../scenario/trade-off/plan.ts';
import { parseVary } from '../scenario/trade-off/request.ts';
import { unwrapOrThrow } from './errors.ts';

/**
 * Adds flags of `raftide vary` to a link, so that it opens the trade-off chart. The page would only warn of bad flags, so they are checked
 * here.
 */
export async function tradeOffLink(link: string, vary: string): Promise<string> {
  const { address } = unwrapOrThrow('vary', await readAddress(link));
  const scenario = must(scenarioOfAddress(address), 'the run of a link');
  const { point: _point, ...viewpoint } = address.kind === 'run' ? address.viewpoint : NO_VIEWPOINT;
  unwrapOrThrow('vary', planVary(scenario, viewpoint.clicks ?? [], unwrapOrThrow('vary', parseVary(vary))));
  return unwrapOrThrow('vary', await writeAddress(runAddress(scenario, { ...viewpoint, vary })));
}
