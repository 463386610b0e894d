import { expect, freshTest, openAt } from './helpers.ts';

freshTest(
  'a bad argument is answered with one line, in a call and in a message, and the run goes on',
  async ({ page }) => {
    await openAt(page, 'first-light', '1s');
    const called = await page.evaluate(async () => {
      const { raftide } = window;
      const calls = [
        raftide.select(3 as never),
        raftide.inspect(3 as never),
        raftide.play('fast' as never),
        raftide.seek(null as never),
        raftide.runUntil({ on: 'nonsense' } as never),
        raftide.show({ looks: 'story' } as never),
      ];
      const refusals = await Promise.all(calls.map((call) => call.catch(String)));
      return { refusals, sought: await raftide.seek(1.5) };
    });
    expect(called.refusals).toEqual([
      'TypeError: ref: expected something like region:3, or null, got 3',
      'TypeError: ref: expected something like region:3, got 3',
      'TypeError: rate: expected simulated seconds per second, above 0, got "fast"',
      { ok: false, error: 'at: expected seconds or a time such as "12.5s", got null' },
      { ok: false, error: expect.stringMatching(/^condition\.on: expected one of leader, /) },
      { ok: false, error: expect.stringMatching(/^wanted: expected only the fields look, /) },
    ]);
    expect(called.sought).toMatchObject({ ok: true, value: { at: 1_500_000, playing: false } });

    const answers = await page.evaluate(async () => {
      const frame = document.body.appendChild(document.createElement('iframe'));
      frame.src = '?embed=v1&view=story#/first-light?t=1s';
      const send = (message: unknown) => frame.contentWindow?.postMessage(message, location.origin);
      const heard = (isIt: (data: { id?: unknown } | string) => boolean) =>
        new Promise<unknown>((resolve) => {
          window.addEventListener('message', ({ data }) => isIt(data) && resolve(data));
        });
      const pings = setInterval(() => send('PING'), 100);
      await heard((data) => data === 'PONG');
      clearInterval(pings);
      const ask = (message: { id?: number; [field: string]: unknown }) => {
        send(message);
        return heard((data) => typeof data === 'object' && data.id === (message.id ?? null));
      };
      return [
        await ask({ raftide: 1, id: 1, call: 'select', with: [3] }),
        await ask({ raftide: 1, id: 2, call: 'seek', with: '2s' }),
        await ask({ raftide: 2, id: 3, call: 'pause' }),
        await ask({ raftide: 1, call: 'pause' }),
        await ask({ raftide: 1, id: 4, call: 'seek', with: ['2s'] }),
      ];
    });
    expect(answers).toMatchObject([
      { error: 'ref: expected something like region:3, or null, got 3' },
      { error: 'with: expected a list of arguments, got "2s"' },
      { error: 'raftide: expected 1, got 2' },
      { error: 'id: expected a number or a text, got nothing' },
      { value: { ok: true, value: { at: 2_000_000 } } },
    ]);
  },
);
