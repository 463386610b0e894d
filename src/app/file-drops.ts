import type { Page } from '../ui/state/page.ts';

/** Lets the user drop files anywhere on the page to open them. */
export function watchFileDrops(page: Page): void {
  const { store } = page;
  const carriesFile = (event: DragEvent) => event.dataTransfer?.types.includes('Files') === true;
  window.addEventListener('dragover', (event) => {
    if (!carriesFile(event)) return;
    event.preventDefault();
    if (!store.getState().dropping) store.setState({ dropping: true });
  });
  window.addEventListener('dragleave', (event) => {
    if (event.relatedTarget === null) store.setState({ dropping: false });
  });
  window.addEventListener('drop', (event) => {
    if (!carriesFile(event)) return;
    event.preventDefault();
    store.setState({ dropping: false });
    const files = [...(event.dataTransfer?.files ?? [])];
    void import('../ui/state/pasted-cluster.ts').then(({ openDroppedFiles }) =>
      openDroppedFiles(files, page),
    );
  });
}
