import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import { formatArgument } from '../model/arguments.ts';
import type { EmbedView } from '../ui/state/tools.ts';
import { VIEW_IDS } from '../ui/state/tools.ts';
import { themeNamed } from '../ui/theme/theme.ts';
import type { Theme } from '../ui/theme/theme.ts';
import type { UiStore } from '../ui/state/store.ts';
import type { RaftideApi } from '../model/page-api.ts';

/**
 * Raftide inside another page: `?embed=v1&view=map#/first-light`. The two pages talk by `postMessage`, with the call names of
 * {@link RaftideApi}:
 *
 *     parent                                             embedded page
 *       │ 'PING'                                              │
 *       │──────────────────────────────────────────────▶     │
 *       │                                            'PONG'   │
 *       │     ◀──────────────────────────────────────────────│
 *       │ { raftide: 1, id, call: 'seek', with: ['12.5s'] }   │
 *       │──────────────────────────────────────────────▶     │
 *       │                   { raftide: 1, id, value } or { raftide: 1, id, error }
 *       │     ◀──────────────────────────────────────────────│
 *       │           { raftide: 1, event: 'moment', at, fingerprint, playing, violations }   at most ten a second
 *       │     ◀──────────────────────────────────────────────│
 */
export interface EmbedOptions {
  readonly pane: EmbedView;
  readonly theme: Theme | null;
}

/** Reads the embed options from the URL's query. Returns null if embedding is not requested, or its version is not supported. */
export function embedOptions(search: string): EmbedOptions | null {
  const query = new URLSearchParams(search);
  if (query.get('embed') !== 'v1') return null;
  const pane = (['story', ...VIEW_IDS] as const).find((id) => id === query.get('view')) ?? 'map';
  return { pane, theme: themeNamed(query.get('theme')) };
}

const API_METHOD_NAMES = [
  'idle',
  'load',
  'play',
  'pause',
  'step',
  'seek',
  'do',
  'inspect',
  'select',
  'report',
  'link',
  'frame',
  'runUntil',
  'playUntil',
  'show',
  'moment',
  'sentence',
  'commands',
  'undo',
  'redo',
  'selectRange',
  'range',
  'tries',
] as const satisfies readonly (keyof RaftideApi)[];

const EVENT_EVERY_MS = 100;

/** A message from the parent page, before validation. */
type Message = Partial<Readonly<Record<'raftide' | 'id' | 'call' | 'with', unknown>>>;

interface Call {
  readonly name: (typeof API_METHOD_NAMES)[number];
  readonly parameters: readonly unknown[];
}

/**
 * Answers the parent page's calls and sends it `moment` events. The reply to PING waits for `staying`, because a page that redirects to
 * another release must not report that it is ready.
 */
export function listenToParent(api: RaftideApi, store: UiStore, staying: Promise<void>): void {
  const { parent } = window;
  window.addEventListener('message', (event: MessageEvent<unknown>) => {
    if (event.source !== parent) return;
    const reply = (message: unknown) => parent.postMessage(message, { targetOrigin: '*' });
    if (event.data === 'PING') void staying.then(() => reply('PONG'));
    else if (needsReply(event.data)) void replyToMessage(api, event.data).then(reply);
  });
  tellMoments(store, parent);
}

/** Runs the call in a parent page's message and returns the reply, with a value or an error. Never throws. */
export async function replyToMessage(api: RaftideApi, message: Message): Promise<object> {
  const id = message.id ?? null;
  const call = readCall(message);
  if (!call.ok) return { raftide: 1, id, error: call.error };
  try {
    const method: unknown = api[call.value.name];
    const value: unknown = await Reflect.apply(method as () => unknown, api, call.value.parameters);
    return { raftide: 1, id, value };
  } catch (error) {
    return { raftide: 1, id, error: error instanceof Error ? error.message : String(error) };
  }
}

/**
 * True if a message needs a reply: it has the field `raftide`, and is neither a reply nor an event. A page outside a frame is its own
 * parent, and a parent may echo messages, so replying to those two kinds would loop forever.
 */
export function needsReply(data: unknown): data is Message {
  if (typeof data !== 'object' || data === null || !('raftide' in data)) return false;
  return 'call' in data || !('value' in data || 'error' in data || 'event' in data);
}

function readCall({ raftide, id, call, with: parameters = [] }: Message): Result<Call> {
  if (raftide !== 1) return fail(`raftide: expected 1, got ${formatArgument(raftide)}`);
  if (typeof id !== 'number' && typeof id !== 'string')
    return fail(`id: expected a number or a text, got ${formatArgument(id)}`);
  const name = API_METHOD_NAMES.find((callName) => callName === call);
  if (name === undefined) {
    const errorSubject = typeof call === 'string' ? `unknown call ${formatArgument(call)}` : 'call';
    return fail(`${errorSubject}: expected one of ${API_METHOD_NAMES.join(', ')}`);
  }
  if (!Array.isArray(parameters))
    return fail(`with: expected a list of arguments, got ${formatArgument(parameters)}`);
  return ok({ name, parameters });
}

function tellMoments(store: UiStore, parent: Window): void {
  let last = '';
  let isWaiting = false;
  store.subscribe(({ shown, shownAt, playing }) => {
    if (shown === null || isWaiting) return;
    const state = `${shown.fingerprint}/${Math.round(shownAt)}/${playing}`;
    if (state === last) return;
    isWaiting = true;
    setTimeout(() => {
      isWaiting = false;
      const now = store.getState();
      if (now.shown === null) return;
      last = `${now.shown.fingerprint}/${Math.round(now.shownAt)}/${now.playing}`;
      const violations = now.shown.outcome.safety.violated;
      parent.postMessage(
        {
          raftide: 1,
          event: 'moment',
          at: Math.round(now.shownAt),
          fingerprint: now.shown.fingerprint,
          playing: now.playing,
          violations,
        },
        { targetOrigin: '*' },
      );
    }, EVENT_EVERY_MS);
  });
}
