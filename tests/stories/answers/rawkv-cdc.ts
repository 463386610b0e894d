import { must } from '../../../src/base/assert.ts';
import { physicalMs, type Ts } from '../../../src/model/ts.ts';
import type { Oracle } from './oracle.ts';

export const rawkvCdc: Oracle = {
  plays: [
    'Write 20, Split 1, Merge 1, Merge 1, Write 1',
    'Transfer leader 1, Write 1, Reconnect store 2 1, Transfer leader 1, Disconnect store 2 1, Write 1, Merge 1, Write 1',
  ],
  claims(trace, { last, top, gap, region, store }) {
    const writes = trace.all('raw.proposed');
    const newest = must(
      writes.findLast(({ value }) => value === last),
      'the last write',
    );
    const highest = writes.reduce((a, b) => (b.ts > a.ts ? b : a));
    const home = trace
      .all('region.updated')
      .filter(({ startKey }) => startKey === '')
      .reduce((a, b) => (b.version > a.version ? b : a)).region;
    const leader = trace.leaderOf(home);
    const fault = must(trace.all('fault.began', 'fault.healed').at(-1), 'the cut');
    const isCut = fault.kind === 'fault.began';
    const heard =
      trace.all('tso.granted').findLast(({ to, at }) => to === 'store-2' && at < fault.at)?.last ?? 0;
    const led = trace.all('ts.led').filter((each) => each.store === 2);
    const stamped = writes.filter((each) => each.store === 2);
    const stopped = Math.max(heard, ...led.map(({ clock }) => clock), ...stamped.map(({ ts }) => ts));
    const [size, unit] = String(gap).split(' ');
    const isBehind = (ts: number) => {
      const ms = physicalMs(highest.ts) - physicalMs(ts as Ts);
      return [
        top === highest.value,
        ts < highest.ts,
        unit === 's' ? Math.abs(ms - 1_000 * Number(size)) <= 50 : ms === Number(size),
        trace.all('region.merge-committed').some(({ at }) => at > highest.at),
      ];
    };
    const isAhead = [isCut, leader === 2, top === highest.value, stopped >= highest.ts];
    return {
      back: [highest.seq < newest.seq, ...isBehind(newest.ts)],
      behind: [isCut, leader === 2, ...isBehind(stopped)],
      ordered: [newest === highest],
      jumped: [...isAhead, led.some(({ maxTs }) => maxTs >= highest.ts)],
      ahead: isAhead,
      running: [!isCut, leader === store],
      led: [leader === 1, home === region],
    };
  },
};
