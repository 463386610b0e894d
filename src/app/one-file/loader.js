/**
 * Starts a page that was saved as one file. Its modules are in the document, compressed; each becomes a blob, and an import map
 * gives them their names. The engine is one classic script.
 */
void (async () => {
  const { textContent: packed, dataset } = document.getElementById('files');
  const bytes = Uint8Array.fromBase64(packed);
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  const { entry, page, engine } = await new Response(stream).json();
  const blob = (code) => URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));

  globalThis.raftideWorker = blob(engine);

  const imports = {};
  for (const [name, code] of Object.entries(page))
    imports[`raftide/${name}`] = blob(code.replace(/(["'`])\.\/([\w.-]+\.js)\1/g, '$1raftide/$2$1'));
  const map = document.createElement('script');
  map.type = 'importmap';
  map.textContent = JSON.stringify({ imports });
  document.head.append(map);

  // An address that already names a run wins over the saved run, so that a reload keeps the reader's progress.
  if (location.hash.length < 2) {
    const there = new Promise((resolve) => addEventListener('hashchange', resolve, { once: true }));
    // Replace the entry. Otherwise Back would lead to this file without its run.
    location.replace(dataset.run);
    await there;
  }
  await import(`raftide/${entry}`);
})().catch((error) => {
  document.getElementById('root').textContent = `Raftide could not start from this file: ${error}`;
});
