import { RELEASE_NAME } from '../model/release.ts';
import type { UiStore } from '../ui/state/store.ts';
import type { RunToOpen } from './address.ts';
import { PublishedSite } from './site.ts';

/** Warns the reader if the link being opened was made by another release, and offers that release's page if the site has it. */
export async function warnOfOtherRelease(store: UiStore, { origin, hash }: RunToOpen): Promise<void> {
  const { release = RELEASE_NAME } = origin;
  const sender = release === RELEASE_NAME ? null : { release, link: null };
  store.setState({ linkRelease: sender, linkNote: sender === null ? null : 'may-differ' });
  if (sender === null || hash === undefined) return;
  const page = (await PublishedSite.find()?.pageOf(release)) ?? null;
  if (page !== null && store.getState().linkRelease === sender)
    store.setState({ linkRelease: { release, link: `${page}${hash}` } });
}
