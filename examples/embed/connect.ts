import type { Moment, RaftideApi } from 'raftide';

type Calls = Omit<RaftideApi, 'version' | 'ready' | 'edit'>;

export type Call = <Name extends keyof Calls>(
  name: Name,
  ...args: Parameters<Calls[Name]>
) => Promise<Awaited<ReturnType<Calls[Name]>>>;

/** Waits until the Raftide in `frame` listens, and gives a function that makes its calls. */
export async function connect(frame: HTMLIFrameElement, onMoment: (moment: Moment) => void): Promise<Call> {
  const { origin } = new URL(frame.src);
  const send = (message: unknown) => frame.contentWindow?.postMessage(message, origin);
  const waiting = new Map<number, PromiseCallbacks>();

  const pings = setInterval(() => send('PING'), 100);
  await new Promise<void>((resolve) => {
    window.addEventListener('message', ({ source, data }) => {
      // Each frame's messages arrive here, and only their source tells them apart.
      if (source !== frame.contentWindow) return;
      if (data === 'PONG') resolve();
      else if (data.event === 'moment') onMoment(data);
      else if ('error' in data) waiting.get(data.id)?.reject(new Error(data.error));
      else waiting.get(data.id)?.resolve(data.value);
      waiting.delete(data.id);
    });
  });
  clearInterval(pings);

  let lastId = 0;
  return (name, ...args) =>
    new Promise<never>((resolve, reject) => {
      waiting.set(++lastId, { resolve, reject });
      send({ raftide: 1, id: lastId, call: name, with: args });
    });
}

interface PromiseCallbacks {
  resolve(value: unknown): void;
  reject(error: Error): void;
}
