import { RELEASE } from '../model/release.ts';
import type { UiStore } from '../ui/state/store.ts';
import type { Opened } from './address.ts';
import { Site } from './site.ts';

/** Tells the reader if the run that is about to open comes from another release, and leads there if the site has it. */
export async function noteSender(store: UiStore, { origin, hash }: Opened): Promise<void> {
  const { release = RELEASE } = origin;
  const sender = release === RELEASE ? null : { release, link: null };
  store.setState({ sender, linkNote: sender === null ? null : 'may-differ' });
  if (sender === null || hash === undefined) return;
  const page = (await Site.find()?.pageOf(release)) ?? null;
  if (page !== null && store.getState().sender === sender)
    store.setState({ sender: { release, link: `${page}${hash}` } });
}
