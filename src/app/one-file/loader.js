/**
 * Starts a page that was saved as one file. Its modules stand in the document, packed; each becomes a blob, and an import map
 * gives them their names. Workers know no import maps: theirs makes blobs of its further modules by itself.
 */
void (async () => {
  const packed = document.getElementById('files').textContent;
  const bytes = Uint8Array.from(atob(packed), (char) => char.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  const { entry, worker, page, engine, run } = await new Response(stream).json();
  const blob = (code) => URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));

  /** Runs in the worker, so it uses nothing from here. A dynamic import gets its blob only when it is made, because it may lead in a circle. */
  const linker = (modules) => {
    const urls = {};
    const link = (code) =>
      code.replace(/(import\()?(["'`])\.\/([\w.-]+\.js)\2/g, (_, dynamic, quote, name) =>
        dynamic === undefined ? quote + urlOf(name) + quote : `import(raftideModule('${name}')`,
      );
    const urlOf = (name) => {
      urls[name] ??= URL.createObjectURL(new Blob([link(modules[name])], { type: 'text/javascript' }));
      return urls[name];
    };
    return urlOf;
  };
  // From a file no worker starts as a module, but it may load one that it has made itself. What it is told before is told again.
  globalThis.raftideWorker = blob(
    `self.raftideModule=(${linker.toString()})(${JSON.stringify(engine)});` +
      `const early=[],keep=(event)=>early.push(event);addEventListener('message',keep);` +
      `import(raftideModule('${worker}')).then(()=>{removeEventListener('message',keep);` +
      `for(const {data,ports} of early)dispatchEvent(new MessageEvent('message',{data,ports:[...ports]}))})`,
  );

  const imports = {};
  for (const [name, code] of Object.entries(page))
    imports[`raftide/${name}`] = blob(code.replace(/(["'`])\.\/([\w.-]+\.js)\1/g, '$1raftide/$2$1'));
  const map = document.createElement('script');
  map.type = 'importmap';
  map.textContent = JSON.stringify({ imports });
  document.head.append(map);

  // Whoever has gone on in the file and opens it again finds what he left.
  if (location.hash.length < 2) {
    const there = new Promise((resolve) => addEventListener('hashchange', resolve, { once: true }));
    location.hash = run;
    await there;
  }
  await import(`raftide/${entry}`);
})();
