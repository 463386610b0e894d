import sirv from 'sirv';
import { listenOnLocalhost } from './serve.ts';

/** Serves the built page in `folder` on localhost. */
export function startPageServer(folder: string, port: number): ReturnType<typeof listenOnLocalhost> {
  // With `dev`, a package that is upgraded meanwhile is served as it is now, and browsers check their copies.
  const serve = sirv(folder, { dev: true, etag: true });
  return listenOnLocalhost(port, (request, response) => {
    // Serve the page for a link whose `#` was escaped too: the page repairs it.
    if (request.url?.startsWith('/%23') === true) request.url = '/';
    // The page needs no ranges, and sirv throws on one that ends before its start.
    delete request.headers.range;
    serve(request, response);
  });
}
