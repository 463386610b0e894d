import { CircleCheck, Hourglass } from 'lucide-react';
import type { CSSProperties } from 'react';
import type { Frame, StoreRow } from '../../model/frame.ts';
import { firstTrue } from '../base/first-true.ts';
import { Dots } from '../causes/dots.tsx';
import { writeWords } from '../causes/log-entries.tsx';
import { useUi } from '../state/context.ts';
import { brief } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import type { Replica } from '../subjects/replicas.ts';
import { writesAt } from './writes.ts';
import type { FollowedPut } from './writes.ts';
import './write-scene.css';

/** The newest writes that the scene has room for. */
const SLOTS = 3;

/** The style sheet places each part by its store's row and its write's slot, both from 0. */
const placed = (place: { row?: number; slot?: number }) =>
  ({ '--row': place.row, '--slot': place.slot }) as CSSProperties;

/** A narrow card may wrap, but not between a figure and its unit. */
const timeOf = (us: number) => brief(us).replace(' ', '\u00a0');

/** In the stage's place: the client's writes, each store's disk and log, and the count that lets the leader answer. */
export function WriteScene() {
  const [frame, log, commands] = useUi((state) => [state.shown, state.openLog, state.commands] as const);
  if (frame === null || log === null) return null;
  // The records come a little after the frame. At the frame's moment, an answered write could seem to wait.
  const now = log.wantedAt;
  const words = say.course.scene;
  const ids = frame.stores.map(({ id }) => id);
  const { roles, puts: all } = writesAt(log.records, commands, ids, now);
  const puts = all.slice(-SLOTS);
  const newest = puts.at(-1);
  const committed = puts.findLastIndex(({ isCommitted }) => isCommitted);
  return (
    <section className="write-scene" aria-label={words.name}>
      <h2 className="write-client" data-parts="write:client">
        {words.client}
      </h2>
      {puts.map((put, slot) => (
        <Request key={slot} {...{ put, slot, now }} isNewest={put === newest} />
      ))}
      {frame.stores.map((store, row) => (
        <Store key={store.id} {...{ frame, store, row, puts }} role={roles[row] ?? 'follower'} />
      ))}
      {committed >= 0 && (
        <p className="write-commit" style={placed({ slot: committed })}>
          <span>{say.causes.log.committed}</span>
        </p>
      )}
      {newest !== undefined && <Count put={newest} slot={puts.length - 1} />}
    </section>
  );
}

function Request({
  put,
  slot,
  now,
  isNewest,
}: {
  put: FollowedPut;
  slot: number;
  now: number;
  isNewest: boolean;
}) {
  const words = say.course.scene;
  const { answeredUs } = put;
  return (
    <p
      className="write-request"
      data-parts="write:request"
      style={placed({ slot })}
      data-newest={isNewest || undefined}
    >
      <b>put {writeWords(put)}</b>{' '}
      <span data-ok={answeredUs !== null || undefined}>
        {answeredUs === null ? <Hourglass aria-hidden="true" /> : <CircleCheck aria-hidden="true" />}
        {answeredUs === null ? words.waits(timeOf(now - put.at)) : words.ok(timeOf(answeredUs))}
      </span>
    </p>
  );
}

interface StoreProps {
  readonly frame: Frame;
  readonly store: StoreRow;
  readonly row: number;
  readonly role: Replica['role'];
  readonly puts: readonly FollowedPut[];
}

function Store({ frame, store, row, role, puts }: StoreProps) {
  const words = say.course.scene;
  const stall = frame.faults.find(
    ({ says }) => says[0] === 'fault.disk-stalled' && says[1] === store.process,
  );
  const savedUs = puts.at(-1)?.copies[row]?.savedUs ?? null;
  const shownRole = firstTrue(
    { leader: role === 'leader', follower: role === 'follower', down: role === 'down' },
    'candidate',
  );
  return (
    <section
      className="write-store"
      style={placed({ row })}
      data-role={role}
      data-parts={`write:${role}`}
      aria-label={words.store(store.id)}
    >
      <p className="write-name">
        <b>{words.store(store.id)}</b> <span>{words.roles[shownRole]}</span>
      </p>
      <p className="write-disk" data-stalled={stall !== undefined || undefined}>
        <svg viewBox="0 0 36 40" aria-hidden="true">
          <path d="M2 8v24c0 8 32 8 32 0V8" />
          <ellipse cx="18" cy="8" rx="16" ry="6" />
          {stall !== undefined && <path d="M14 21v10m8-10v10" strokeWidth="3" />}
        </svg>
        <span>{stall === undefined ? words.disk : words.stalls}</span>
      </p>
      {puts.map(({ copies: { [row]: copy }, ...write }, slot) =>
        copy === null || copy === undefined ? null : (
          <p
            key={slot}
            className="log-entry"
            style={placed({ slot })}
            data-state={copy.state}
            data-parts={`write:${copy.state}`}
            data-term={copy.term % 4}
          >
            <b data-write="">{writeWords(write)}</b> <small>{say.causes.log.states[copy.state]}</small>
          </p>
        ),
      )}
      {puts.length > 0 && (
        <p className="write-saved" data-saved={savedUs !== null || undefined}>
          <Dots dots={[savedUs === null ? 'none' : 'yes']} />
          <span>{savedUs === null ? words.notYet : `+${brief(savedUs)}`}</span>
        </p>
      )}
    </section>
  );
}

/** The disks that have the newest write, and the way of its OK back to the client. */
function Count({ put: { copies, isCommitted, answeredUs }, slot }: { put: FollowedPut; slot: number }) {
  const words = say.course.scene;
  const dots = copies.map((copy) => (typeof copy?.savedUs === 'number' ? 'yes' : 'none'));
  const saved = dots.filter((dot) => dot === 'yes').length;
  const isEnough = 2 * saved > dots.length;
  return (
    <>
      <i className="write-bracket" />
      {isCommitted && (
        <i
          className="write-way"
          style={placed({ slot })}
          data-arrived={answeredUs !== null || undefined}
          aria-hidden="true"
        >
          <b>OK</b>
        </i>
      )}
      <p className="write-count" data-parts="write:count" data-enough={isEnough || undefined}>
        <b>{words.disks(saved, dots.length)}</b> <Dots dots={dots} />
        <span>{isEnough ? words.enough : words.tooFew}</span>
      </p>
    </>
  );
}
