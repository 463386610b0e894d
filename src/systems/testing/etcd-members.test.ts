// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { Rng } from '../../base/rng.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { EtcdCompare, EtcdEvent, EtcdKeyValue } from '../etcd/msg.ts';
import type { EtcdGroup, AnsweredRequest } from './etcd-group.ts';
import { ELECTION_US, etcdGroup, MEMBERS, TICK_US } from './etcd-group.ts';
import { partOf } from '../../../tests/matrix.ts';

/** A reference model for checking responses: the keys after each revision, rebuilt from the watch events alone. */
class Twin {
  private readonly versions: ReadonlyMap<string, EtcdKeyValue>[] = [new Map(), new Map()];

  constructor(events: readonly EtcdEvent[]) {
    for (const { type, kv } of events) {
      const { modRevision } = kv;
      while (this.versions.length <= modRevision) this.versions.push(new Map(this.versions.at(-1)));
      const keys = new Map(this.versions[modRevision]);
      if (type === 'put') keys.set(kv.key, kv);
      else keys.delete(kv.key);
      this.versions[modRevision] = keys;
    }
  }

  get revision(): number {
    return this.versions.length - 1;
  }

  keys(revision: number): ReadonlyMap<string, EtcdKeyValue> {
    return must(this.versions[revision], `revision ${revision}`);
  }

  holds(compare: EtcdCompare, revision: number): boolean {
    const mod = this.keys(revision).get(compare.key)?.modRevision ?? 0;
    return compare.target === 'mod' && mod === compare.revision;
  }
}

/** Asserts that every response matches the model at its revision, and is no older than any response received before its request. */
function hold(answered: readonly AnsweredRequest[], twin: Twin): void {
  const answers = answered.toSorted((a, b) => a.answeredAt - b.answeredAt);
  let known = 0;
  let next = 0;
  for (const { request, response, askedAt } of answered.toSorted((a, b) => a.askedAt - b.askedAt)) {
    for (; (answers[next]?.answeredAt ?? askedAt) < askedAt; next++) {
      const before = answers[next]?.response;
      if (before !== undefined && 'revision' in before) known = Math.max(known, before.revision);
    }
    if (response.kind !== 'etcd.txn-response' && response.kind !== 'etcd.range-response') continue;
    const { revision } = response;
    expect(revision).toBeGreaterThanOrEqual(known);
    if (response.kind === 'etcd.range-response') {
      expect(response.kvs).toEqual(
        [...twin.keys(revision).values()].toSorted((a, b) => (a.key < b.key ? -1 : 1)),
      );
    } else if (request.kind === 'etcd.txn' && response.error === '') {
      const [compare] = request.compares;
      const before = response.succeeded ? revision - 1 : revision;
      expect(twin.holds(must(compare, 'comparison'), before)).toBe(response.succeeded);
      const key = compare?.key ?? '';
      expect(response.ranges).toEqual([[twin.keys(revision).get(key)].filter((kv) => kv !== undefined)]);
    }
  }
}

function judge({ users }: EtcdGroup): Twin {
  const [first] = users;
  const events = must(first, 'user').seen;
  // Revisions never decrease, and all clients have seen the same events.
  events.forEach(({ kv }, i) =>
    expect(kv.modRevision).toBeGreaterThanOrEqual(events[i - 1]?.kv.modRevision ?? 0),
  );
  for (const user of users) expect(user.seen).toEqual(events);
  const twin = new Twin(events);
  hold(
    users.flatMap((user) => user.answered),
    twin,
  );
  return twin;
}

/** etcd's request timeout (five seconds plus two election timeouts), scaled to these ticks, plus the time for a retry. */
const TIMEOUT_US = 10 * TICK_US + 2 * ELECTION_US + 4 * TICK_US;

describe('three members of etcd', () => {
  test.each(
    partOf(
      Array.from({ length: 16 }, (_, i) => i),
      8,
    ),
  )('are one plain store under crashes, cuts, loss and slow disks (seed %i)', (seed) => {
    const group = etcdGroup(seed);
    const { world, users } = group;
    const rng = Rng.fromSeed(seed).fork('trouble');
    const one = (): ProcessId => must(MEMBERS[rng.below(MEMBERS.length)], 'member');
    group.run(200_000);
    for (let step = 0; step < 60; step++) {
      world.external(() => {
        const target = one();
        const down = world.process(target).health === 'down';
        const dice = rng.below(9);
        if (dice < 3) {
          if (down) world.restart(target);
          else world.kill(target);
        } else if (dice === 3) {
          world.beginFault('cut', [{ type: 'link-cut', from: target, to: one() }]);
        } else if (dice === 4) {
          const user = `user-${1 + rng.below(3)}`;
          world.beginFault('far', [{ type: 'link-cut', from: target, to: user }]);
        } else if (dice === 5) {
          world.beginFault('loss', [{ type: 'link-lossy', from: target, to: one(), lossPpm: 200_000 }]);
        } else if (dice === 6) {
          world.beginFault('disk', [{ type: 'disk-stalled', process: target }]);
        } else if (dice === 7 && !down) {
          world.beginFault('disk', [{ type: 'disk-slow', process: target, addUs: 20_000 }]);
        } else {
          for (const fault of ['cut', 'far', 'loss', 'disk']) world.healFault(fault);
        }
      });
      group.run(rng.between(20_000, 400_000));
    }
    world.external(() => {
      for (const fault of ['cut', 'far', 'loss', 'disk']) world.healFault(fault);
      for (const member of MEMBERS) if (world.process(member).health === 'down') world.restart(member);
    });
    group.run(5_000_000);
    const answered = users.map((user) => user.answered.length);
    group.run(1_000_000);
    users.forEach((user, i) => expect(user.answered.length).toBeGreaterThan((answered[i] ?? 0) + 20));
    for (const user of users) user.isSending = false;
    group.run(3_000_000);
    expect(judge(group).revision).toBeGreaterThan(100);
  });

  test('leave nobody without a word when the leader dies with what it was just told', () => {
    for (let seed = 0; seed < 12; seed++) {
      const group = etcdGroup(seed);
      const { world, users } = group;
      group.run(500_000);
      const leader = must(
        MEMBERS.find((member) => group.memberOf(member).leads),
        'leader',
      );
      // A request of a client of another member is on its way to the leader, or has just arrived.
      group.run(1_000 + seed * 600);
      world.external(() => world.kill(leader));
      const killedAt = world.now;
      group.run(TIMEOUT_US + ELECTION_US);
      for (const user of users) {
        expect(user.longestWaitUs).toBeLessThanOrEqual(TIMEOUT_US);
        // A wait is recorded only when it ends, so each client must have been served again.
        expect(user.answered.at(-1)?.answeredAt).toBeGreaterThan(killedAt + TIMEOUT_US);
        user.isSending = false;
      }
      group.run(500_000);
      judge(group);
    }
  });

  test('answer no read from a member that is behind, and tell a watcher nothing twice', () => {
    const group = etcdGroup(5);
    const { world, users } = group;
    group.run(500_000);
    const behind = must(
      MEMBERS.findLast((member) => !group.memberOf(member).leads),
      'follower',
    );
    const user = must(users[MEMBERS.indexOf(behind)], 'its user');
    const others = MEMBERS.filter((member) => member !== behind);
    world.external(() =>
      world.beginFault('cut', [
        ...others.map((from) => ({ type: 'link-cut', from, to: behind }) as const),
        ...others.map((to) => ({ type: 'link-cut', from: behind, to }) as const),
      ]),
    );
    group.run(50_000);
    const before = user.answered.length;
    // This is shorter than the member's request timeout, so its client stays connected to it.
    group.run(ELECTION_US);
    expect(user.answered.length).toBeLessThanOrEqual(before + 1);
    world.external(() => world.healFault('cut'));
    group.run(3_000_000);
    expect(user.answered.length).toBeGreaterThan(before + 20);
    for (const each of users) each.isSending = false;
    group.run(1_000_000);
    judge(group);
  });

  test('send their clients on when they have no majority, and serve again when it is back', () => {
    const group = etcdGroup(2);
    const { world, users } = group;
    group.run(500_000);
    world.external(() => ['pd-1', 'pd-2'].forEach((member) => world.kill(member)));
    group.run(3_000_000);
    const before = users.map((user) => user.answered.length);
    group.run(1_000_000);
    expect(users.map((user) => user.answered.length)).toEqual(before);
    expect(must(users[2], 'user').lost).toBeGreaterThan(0);
    world.external(() => world.restart('pd-1'));
    group.run(3_000_000);
    users.forEach((user, i) => expect(user.answered.length).toBeGreaterThan((before[i] ?? 0) + 20));
  });

  test('keep a lease through a change of leader, and end it when nobody renews it', () => {
    const group = etcdGroup(3);
    const { world } = group;
    const ended: number[] = [];
    world.observe({
      onRecord: ({ event, at }) => {
        if (event.kind === 'etcd.lease-expired') ended.push(at);
      },
    });
    group.run(500_000);
    world.external(() => world.kill('pd-1'));
    group.run(2_000_000);
    expect(ended).toEqual([]);
    const at = world.now;
    world.external(() => world.kill('user-2'));
    group.run(3_000_000);
    expect(ended.filter((moment) => moment > at + 900_000)).toHaveLength(1);
  });

  test('one member alone goes on with its log after a crash', () => {
    const group = etcdGroup(4, ['pd-1']);
    const { world, users } = group;
    group.run(500_000);
    world.external(() => world.kill('pd-1'));
    group.run(500_000);
    world.external(() => world.restart('pd-1'));
    group.run(2_000_000);
    const [user] = users;
    expect(user?.answered.length).toBeGreaterThan(50);
    must(user, 'user').isSending = false;
    group.run(1_000_000);
    judge(group);
  });
});
