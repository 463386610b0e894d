import type { RaftideApi } from '../model/page-api.ts';

/** `import 'raftide/window'` types `window.raftide`, for scripts that run in the page or through `page.evaluate`. */
declare global {
  interface Window {
    raftide: RaftideApi;
  }
}
