// @module-tag long
// @module-tag unbundled

import { describe, expect, it } from 'vitest';
import { prefetchWhenIdle, lazyWithPrefetch } from './lazy-with-prefetch.ts';

/** A fake idle scheduler, whose callbacks run when the test says so. */
class Idle {
  readonly asked = new Map<number, () => void>();
  private next = 1;

  request(work: () => void): number {
    this.asked.set(this.next, work);
    return this.next++;
  }

  cancel(id: number): void {
    this.asked.delete(id);
  }

  come(): void {
    const [first] = this.asked;
    if (first === undefined) throw new Error('nobody asked for idle time');
    this.asked.delete(first[0]);
    first[1]();
  }
}

const settled = () => new Promise((resolve) => setTimeout(resolve));

/** Registers lazy components with these names, and returns a list that records which have been fetched. */
function putOff(...names: readonly string[]): readonly string[] {
  const fetched: string[] = [];
  for (const name of names)
    lazyWithPrefetch(() => {
      fetched.push(name);
      return name === 'broken' ? Promise.reject(new Error('no network')) : Promise.resolve(() => null);
    });
  return fetched;
}

describe('prefetchWhenIdle', () => {
  it('fetches one part each idle time until none is left, a broken one too', async () => {
    const idle = new Idle();
    const fetched = putOff('broken', 'menu');
    prefetchWhenIdle(idle);
    expect(fetched).toEqual([]);
    idle.come();
    await settled();
    expect(fetched).toEqual(['broken']);
    idle.come();
    await settled();
    expect(fetched).toEqual(['broken', 'menu']);
    expect(idle.asked.size).toBe(0);
  });

  it('asks for nothing more once it is left off, also while a part is on its way', async () => {
    const idle = new Idle();
    const fetched = putOff('menu', 'dialog');
    const leaveOff = prefetchWhenIdle(idle);
    idle.come();
    leaveOff();
    await settled();
    expect(idle.asked.size).toBe(0);
    expect(fetched).toEqual(['menu']);

    const again = prefetchWhenIdle(idle);
    expect(idle.asked.size).toBe(1);
    again();
    expect(idle.asked.size).toBe(0);
  });
});
