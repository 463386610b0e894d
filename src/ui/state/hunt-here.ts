import type { Page } from './page.ts';

/** Hunts in the open scenario, with all that has been done to it. */
export async function huntHere({ store, door }: Pick<Page, 'store' | 'door'>): Promise<void> {
  store.setState({ hunt: { scenario: await door.document() }, dialog: null });
}
