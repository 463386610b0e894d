import { createServer } from 'node:http';
import type { RequestListener } from 'node:http';
import type { RunningServer } from './io.ts';

const CONTENT_TYPE = 'application/openmetrics-text; version=1.0.0; charset=utf-8';
const PROBLEMS: Readonly<Record<string, string>> = {
  EADDRINUSE: 'is already in use',
  EACCES: 'cannot be used (permission denied)',
};

/** Starts an HTTP server on localhost that answers every request for `/metrics` with `text()`. */
export function serveMetrics(
  port: number,
  text: () => string,
): Promise<RunningServer | { readonly problem: string }> {
  return listenOnLocalhost(port, (request, response) => {
    const isMetricsPath = request.url === '/metrics';
    response.writeHead(isMetricsPath ? 200 : 404, { 'content-type': CONTENT_TYPE });
    response.end(isMetricsPath ? text() : '');
  });
}

/** Starts an HTTP server that listens on localhost only. */
export function listenOnLocalhost(
  port: number,
  answer: RequestListener,
): Promise<RunningServer | { readonly problem: string }> {
  const server = createServer(answer);
  return new Promise((resolve) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      const code = error.code ?? '';
      resolve({ problem: PROBLEMS[code] ?? `cannot be used (${code})` });
    });
    server.listen(port, '127.0.0.1', () => {
      const address = server.address();
      resolve({
        port: typeof address === 'object' && address !== null ? address.port : port,
        close: () => {
          server.close();
          server.closeAllConnections();
        },
      });
    });
  });
}
