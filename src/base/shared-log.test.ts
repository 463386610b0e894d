import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SharedLog } from './shared-log.ts';

type Step = { readonly copy: number } | { readonly of: number; readonly push: number };

const step: fc.Arbitrary<Step> = fc.oneof(
  fc.record({ copy: fc.nat(9) }),
  fc.record({ of: fc.nat(9), push: fc.nat(2) }),
);

test('copies that go different ways hold what a list of their own would hold', async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 80 }), (steps) => {
      const logs = [SharedLog.empty<{ readonly value: number }>()];
      const lists: number[][] = [[]];
      for (const each of steps) {
        if ('copy' in each) {
          const from = each.copy % logs.length;
          logs.push((logs[from] as (typeof logs)[number]).clone());
          lists.push([...(lists[from] as number[])]);
        } else {
          const at = each.of % logs.length;
          logs[at]?.push({ value: each.push });
          lists[at]?.push(each.push);
        }
      }
      logs.forEach((log, i) => {
        const list = lists[i] as number[];
        expect(log.slice(0).map(({ value }) => value)).toEqual(list);
        expect(log.length).toBe(list.length);
        expect(log.at(list.length)).toBeUndefined();
        expect(log.at(list.length - 1)?.value).toBe(list.at(-1));
      });
    }),
    { numRuns: 300 },
  );
});
