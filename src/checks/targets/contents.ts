import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import { isRowKey, tableOfKey, isRecordKey } from '../../model/record-key.ts';
import { parseSinkUri, takesRawKeys } from '../../model/sink-uri.ts';
import type { SinkSpec } from '../../model/sink-uri.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import { maxTs, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { Caveat } from '../../model/verdict.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import type { WrongKeyCause, TargetRowMistake } from '../../model/words/violations/targets.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import { ChangefeedScopes, scopeCoversChange } from '../shared/changefeed-scopes.ts';
import type { ChangefeedScope } from '../shared/changefeed-scopes.ts';
import type { TargetBacklog, CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import { tableLookupFor } from './row-schema.ts';
import { mustReplicate, changefeedTargetCaveats } from './changefeed.ts';
import type { WatchedChangefeed } from './changefeed.ts';
import { digestOfValue, VersionHistory } from './history.ts';
import { TargetState } from './target-state.ts';
import type { LastTargetWrite } from './target-state.ts';
import { decodeSinkFile, decodeQueueMessage } from './read-changes.ts';
import type { DecodedChange } from './read-changes.ts';
import { parseSqlRowWrites } from './read-sql.ts';

const INFO = {
  id: 'target-contents',
  title: 'Queues, files and databases contain what upstream wrote',
  words:
    'When decoded, the messages and files contain every change up to the checkpoint, with the same type, value and old value as upstream, and with the schema that was in effect at its commit ts. A database that executes the statements has the same rows as upstream once the checkpoint has passed them.',
  source: 'tiflow: cmd/kafka-consumer, cmd/storage-consumer; ticdc#1882',
  noticeable: true,
  only: 'changefeeds that write to a queue, to object storage or to a SQL database',
  kinds: [
    'changefeed.writes-to',
    'changefeed.overwritten',
    'changefeed.state-changed',
    'changefeed.checkpoint',
    'cdc.subscribed',
    'span.table-state',
    'queue.appended',
    'storage.put',
    'sql.committed',
    'ddl.applied',
    'fault.began',
    'fault.healed',
    'process.crashed',
    'run.drained',
  ],
} as const satisfies CheckInfo;

/** Matches the path of a storage sink's data file: `{root}/{schema}/{table}/{version}/{date}/CDC{number}.{csv or json}`. */
const DATA_FILE = /^(.*)(?:\/[^/]+){4}\/CDC\d+\.\w+$/;

/** What a server will hold after a crash, while its disk acknowledges writes that it has not stored. */
interface Durable {
  readonly fault: string;
  readonly places: ReadonlyMap<string, TargetState>;
}

/** A key whose value in a sink's destination differs from upstream, and the last write of that key to the destination. */
interface Wrong {
  readonly key: string;
  readonly last: LastTargetWrite | undefined;
}

type Say = (statement: ViolationStatement) => void;

class TargetContents extends CheckBase {
  private history: VersionHistory;
  private changefeeds = new Map<ChangefeedId, WatchedChangefeed>();
  private places = new Map<string, TargetState>();
  private lyingDisks = new Map<ProcessId, Durable>();

  constructor(private readonly shared: SharedCheckState) {
    super(INFO, shared.writes);
    this.history = new VersionHistory(shared.keys, shared.writes);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.shared.writes.observe(record, (write) => {
      if (write.cluster !== 'upstream' || !this.history.add(write)) return;
      for (const changefeed of this.changefeeds.values())
        if (mustReplicate(changefeed, write.key, write.ts, this.shared.replicated)) changefeed.ahead++;
    });
    const { event } = record;
    const reportViolation: Say = (statement) => report(this.violation(record, 0, 0, statement));
    const changefeed = 'changefeed' in event ? this.changefeeds.get(event.changefeed) : undefined;
    switch (event.kind) {
      case 'changefeed.writes-to':
        if (changefeed?.sink !== event.sink) this.onSink(event);
        return;
      case 'cdc.subscribed':
      case 'changefeed.overwritten':
        changefeed?.scopes.observe(event);
        return;
      case 'span.table-state':
        if (event.state === 'Replicating') changefeed?.holders.set(event.span, record.by);
        return;
      case 'changefeed.checkpoint':
        if (changefeed === undefined) return;
        changefeed.checkpoint = event.checkpoint;
        this.judge(changefeed, false, reportViolation);
        return;
      case 'changefeed.state-changed':
        if (changefeed === undefined || (event.state !== 'finished' && event.state !== 'removed')) return;
        if (event.state === 'finished') this.judge(changefeed, true, reportViolation);
        this.changefeeds.delete(changefeed.id);
        return;
      case 'run.drained':
        for (const each of this.changefeeds.values()) this.judge(each, false, reportViolation);
        return;
      case 'queue.appended':
      case 'storage.put':
      case 'sql.committed':
        this.onWritten(event, record, reportViolation);
        return;
      case 'ddl.applied':
        if (changefeed?.isDatabase === true && event.error === null) this.onDdl(event, changefeed);
        return;
      case 'fault.began':
      case 'fault.healed':
      case 'process.crashed':
        this.followDisks(event);
        return;
      default:
    }
  }

  onComplete(id: ChangefeedId, record: TraceRecord, report: ReportViolation): void {
    const changefeed = this.changefeeds.get(id);
    if (changefeed === undefined) return;
    this.judge(changefeed, false, (statement) => report(this.violation(record, 0, 0, statement)));
  }

  arrivals(): readonly TargetBacklog[] {
    return [...this.changefeeds.values()].map(({ id, wrong }) => ({ changefeed: id, wrong: wrong.size }));
  }

  caveats(): readonly Caveat[] {
    return [...this.changefeeds.values()].flatMap((changefeed) =>
      changefeedTargetCaveats(changefeed, this.id, this.shared.forfeited),
    );
  }

  clone(shared: SharedCheckState): TargetContents {
    const copy = new TargetContents(shared);
    copy.evaluations = this.evaluations;
    copy.history = this.history.clone(shared.writes);
    for (const [id, changefeed] of this.changefeeds)
      copy.changefeeds.set(id, {
        ...changefeed,
        scopes: changefeed.scopes.clone(),
        due: new Set(changefeed.due),
        holders: new Map(changefeed.holders),
        neverCopied: new Set(changefeed.neverCopied),
        wrong: new Set(changefeed.wrong),
        forgotten: new Map(changefeed.forgotten),
      });
    copy.places = cloned(this.places);
    copy.lyingDisks = new Map(this.lyingDisks);
    return copy;
  }

  private onSink({ changefeed: id, sink }: EventOf<'changefeed.writes-to'>): void {
    this.changefeeds.delete(id);
    const spec = parseSinkUri(sink);
    if (!spec.ok || !('server' in spec.value)) return;
    const target = spec.value;
    const { server } = target;
    const targetKey = `${server} ${topicOrRoot(target)}`;
    const plannedChangefeed = this.shared.changefeeds.find((each) => each.id === id && each.sink === sink);
    this.changefeeds.set(id, {
      planned: plannedChangefeed,
      id,
      sink,
      server,
      place: targetKey,
      isDatabase: target.kind === 'mysql',
      tablesOnly: !takesRawKeys(target),
      scopes: new ChangefeedScopes(),
      checkpoint: TS_ZERO,
      seen: 0,
      ahead: 0,
      dropped: 0,
      due: new Set(),
      holders: new Map(),
      wrong: new Set(),
      forgotten: new Map(),
      forgottenBy: null,
      neverCopied: new Set(),
      neverCopiedNamed: null,
    });
  }

  private onWritten(
    event: EventOf<'queue.appended' | 'storage.put' | 'sql.committed'>,
    { at }: TraceRecord,
    reportViolation: Say,
  ): void {
    const { changefeed, process } = event;
    const tableLookup = tableLookupFor(this.shared.writes.catalogue, event);
    const readOrEmpty = <T>(read: () => readonly T[]): readonly T[] => {
      try {
        return read();
      } catch {
        reportViolation(['target-contents.unreadable', changefeed, process]);
        return [];
      }
    };
    const versionsOf = (holdings: TargetState, read: () => readonly DecodedChange[]) =>
      readOrEmpty(read).map((change) =>
        this.take(change, this.changefeeds.get(changefeed), holdings, (mistake) =>
          reportViolation(['target-contents.untrue', changefeed, change.type, change.key, process, mistake]),
        ),
      );
    if (event.kind === 'queue.appended') {
      const holdings = this.holdingsAt(`${process} ${event.topic}`);
      for (const [i, value] of event.messageValues.entries())
        versionsOf(holdings, () => decodeQueueMessage(event.messageKeys[i] ?? '', value, tableLookup));
    } else if (event.kind === 'sql.committed') {
      const targetKey = `${process} `;
      const { rows } = this.holdingsAt(targetKey);
      const holders = this.changefeeds.get(changefeed)?.holders;
      const isFormerWriter = holders !== undefined && ![...holders.values()].includes(event.from);
      const culprit: WrongKeyCause = isFormerWriter
        ? ['culprit.former-writer', event.from, at]
        : ['culprit.none'];
      for (const { key, value, ifPresent } of readOrEmpty(() =>
        event.texts.flatMap((text) => parseSqlRowWrites(text, tableLookup)),
      )) {
        const id = this.shared.keys.idOf(key);
        if (ifPresent && (rows.get(id)?.value ?? null) === null) continue;
        rows.set(id, { value, changefeed, culprit });
        this.judgeAgain(targetKey, this.history.newest(id));
      }
      this.judgeForOthers(event, reportViolation);
    } else {
      const { path, body, from = '' } = event;
      const root = DATA_FILE.exec(path)?.[1];
      if (body === undefined || root === undefined) return;
      const targetKey = `${process} ${root}`;
      const holdings = this.holdingsAt(targetKey);
      const culprit: WrongKeyCause = ['culprit.overwritten', from, path, at];
      for (const version of holdings.files.get(path) ?? []) {
        holdings.copies.set(version, holdings.copies.get(version) - 1);
        holdings.overwritten.set(version, { changefeed, culprit });
        this.judgeAgain(targetKey, version);
      }
      holdings.files.set(
        path,
        versionsOf(holdings, () => decodeSinkFile(path, body, tableLookup)),
      );
    }
  }

  /**
   * Applies a TRUNCATE to a sink's database. The statement finds its table by name, so executing it twice also deletes the rows written in
   * between.
   */
  private onDdl({ version }: EventOf<'ddl.applied'>, { id: changefeed, place }: WatchedChangefeed): void {
    const { keys, writes } = this.shared;
    const job = writes.catalogue.jobs.find((each) => each.version === version);
    if (job?.op !== 'truncateTable') return;
    const { rows } = this.holdingsAt(place);
    for (let id = 0; id < keys.size; id++) {
      if (rows.get(id) === undefined || tableOfKey(keys.keyOf(id)) !== job.after?.id) continue;
      rows.set(id, { value: null, changefeed, culprit: ['culprit.truncated'] });
      this.judgeAgain(place, this.history.newest(id));
    }
  }

  /** Records that a decoded change is present in the sink's destination, and returns the number of its upstream version; 0 if there is none. */
  private take(
    change: DecodedChange,
    by: WatchedChangefeed | undefined,
    { copies, lastRead }: TargetState,
    wrong: (mistake: TargetRowMistake) => void,
  ): number {
    const { history } = this;
    const key = this.shared.keys.idOf(change.key);
    const isExpected = (ts: Ts) =>
      by === undefined || mustReplicate(by, change.key, ts, this.shared.replicated);
    const version = history.find(change, lastRead.get(key), isExpected);
    this.evaluations++;
    if (version === 0) {
      wrong(['mistake.value']);
      return 0;
    }
    lastRead.set(key, version);
    copies.set(version, copies.get(version) + 1);
    const type = history.typeOf(version);
    if (type !== change.type) wrong(['mistake.type', type]);
    else if (change.old !== undefined && digestOfValue(change.old) !== history.digestBefore(version))
      wrong(['mistake.old-value']);
    return version;
  }

  /** Judges the versions that the changefeed's checkpoint has passed. `finished` means that later ones will never arrive. */
  private judge(changefeed: WatchedChangefeed, finished: boolean, reportViolation: Say): void {
    const { id, server, checkpoint } = changefeed;
    const scope = changefeed.scopes.get(id);
    if (scope === null) return;
    const wrongKeys = this.settleDue(changefeed, scope, finished);
    const [first] = wrongKeys;
    if (first === undefined) return;
    const { last = { changefeed: id, culprit: ['culprit.none'] } as const } = first;
    const isForeign = last.culprit[0] === 'culprit.none' && last.changefeed !== id;
    const culprit: WrongKeyCause = isForeign ? ['culprit.other-changefeed', last.changefeed] : last.culprit;
    reportViolation(
      changefeed.isDatabase && culprit[0] !== 'culprit.format'
        ? ['target-contents.differs', id, server, ...this.compareRows(changefeed), first.key, culprit]
        : ['target-contents.lacks', id, server, wrongKeys.length, checkpoint, first.key, culprit],
    );
  }

  /**
   * Compares the upstream versions waiting in `due` with the sink's destination, as far as that is possible now. Removes those from `due`,
   * and returns the mismatches.
   */
  private settleDue(
    changefeed: WatchedChangefeed,
    scope: ChangefeedScope,
    finished: boolean,
  ): readonly Wrong[] {
    const { history } = this;
    const { checkpoint, due } = changefeed;
    while (changefeed.seen < history.count) due.add(++changefeed.seen);
    const { copies, overwritten, rows, forgotten } = this.holdingsAt(changefeed.place);
    const wrong: Wrong[] = [];
    changefeed.ahead = 0;
    for (const version of due) {
      const ts = history.get(version, 'ts');
      const keyId = history.get(version, 'key');
      const key = this.shared.keys.keyOf(keyId);
      if (this.shared.writes.isLate(key, changefeed.isDatabase ? Math.max(ts, checkpoint) : ts)) {
        due.delete(version);
        changefeed.wrong.delete(keyId);
        continue;
      }
      if (ts > checkpoint) {
        if (mustReplicate(changefeed, key, ts, this.shared.replicated)) changefeed.ahead++;
        continue;
      }
      const isRow = isRowKey(key);
      const row = rows.get(keyId);
      due.delete(version);
      if (!mustReplicate(changefeed, key, ts, this.shared.replicated)) {
        if (ts > scope.startTs && scopeCoversChange(scope, key, ts, this.shared.replicated))
          wrong.push(...this.onDropped(changefeed, key));
        continue;
      }
      // A database keeps only a key's newest version, and a scan of raw keys sends only the newest, so older ones are not required.
      const newest = finished ? history.asOf(keyId, checkpoint) : history.newest(keyId);
      if ((changefeed.isDatabase || !isRow) && version !== newest) continue;
      this.evaluations++;
      const isLacking = changefeed.isDatabase
        ? this.isRowWrong(changefeed, version, scope)
        : copies.get(version) === 0;
      const isWrong = isLacking && !forgotten.has(version);
      if (isLacking && !isWrong) changefeed.forgotten.set(version, key);
      else changefeed.forgotten.delete(version);
      if (isWrong) wrong.push({ key, last: changefeed.isDatabase ? row : overwritten.get(version) });
      noteJudged(changefeed, keyId, isWrong);
    }
    return wrong;
  }

  /** Handles a change that the sink's format cannot carry. It is a mismatch, unless a command chose that sink or wrote the stray key. */
  private onDropped(changefeed: WatchedChangefeed, key: string): Wrong[] {
    const { planned } = changefeed;
    // Only a workload writes the records of a table without a schema.
    if (planned === undefined || (planned.isUnfit !== true && !isRecordKey(key))) {
      changefeed.dropped++;
      return [];
    }
    this.evaluations++;
    mark(changefeed.wrong, this.shared.keys.idOf(key), true);
    return [{ key, last: { changefeed: changefeed.id, culprit: ['culprit.format'] } }];
  }

  /**
   * True if the database's row differs from this version. A missing row that is older than the changefeed is not wrong: it is recorded as
   * never copied.
   */
  private isRowWrong(changefeed: WatchedChangefeed, version: number, { startTs }: ChangefeedScope): boolean {
    const { history } = this;
    const keyId = history.get(version, 'key');
    const key = this.shared.keys.keyOf(keyId);
    const row = this.holdingsAt(changefeed.place).rows.get(keyId);
    if (digestOfValue(row?.value ?? null) === history.digest(version)) {
      if (changefeed.neverCopied.delete(key)) changefeed.neverCopiedNamed = null;
      return false;
    }
    // If a filter excluded the table for a while, a row that is deleted downstream may have been inserted again upstream meanwhile, so it
    // counts as absent too.
    const takenIn = this.shared.replicated.takenInAt(changefeed.id, key) as Ts;
    const isAbsent = row === undefined || (takenIn > 0 && row.value === null);
    const neverCopied = isAbsent && history.get(history.asOf(keyId, maxTs(startTs, takenIn)), 'digest') > 0;
    if (!neverCopied) return true;
    changefeed.neverCopied.add(key);
    changefeed.neverCopiedNamed = null;
    return false;
  }

  /**
   * Compares a sink database's rows with upstream, as far as the checkpoint has passed them. Returns the number that differ, their total
   * number, and the sums of their balances in the database and upstream.
   */
  private compareRows(changefeed: WatchedChangefeed): [number, number, number, number] {
    const { history } = this;
    const { keys } = this.shared;
    const { rows } = this.holdingsAt(changefeed.place);
    const sums: [number, number, number, number] = [0, 0, 0, 0];
    for (let keyId = 0; keyId < keys.size; keyId++) {
      const key = keys.keyOf(keyId);
      const ts = history.get(history.newest(keyId), 'ts');
      if (
        ts > changefeed.checkpoint ||
        !mustReplicate(changefeed, key, ts, this.shared.replicated) ||
        this.shared.writes.isLate(key, changefeed.checkpoint)
      )
        continue;
      const [targetRow, upstream] = [rows.get(keyId)?.value ?? null, history.row(keyId)];
      if (targetRow !== upstream) sums[0]++;
      sums[1]++;
      sums[2] += balanceOf(targetRow);
      sums[3] += balanceOf(upstream);
    }
    return sums;
  }

  /**
   * After one changefeed commits rows, rechecks the other changefeeds of that database whose checkpoints have passed those rows. Their
   * checkpoints may never advance again, and so never trigger a check.
   */
  private judgeForOthers(
    { changefeed, process, keys }: EventOf<'sql.committed'>,
    reportViolation: Say,
  ): void {
    for (const other of this.changefeeds.values()) {
      if (other.server !== process || other.id === changefeed) continue;
      const isPassed = (key: string) => {
        const ts = this.history.get(this.history.newest(this.shared.keys.idOf(key)), 'ts');
        return ts <= other.checkpoint && mustReplicate(other, key, ts, this.shared.replicated);
      };
      if (keys.some(isPassed)) this.judge(other, false, reportViolation);
    }
  }

  private judgeAgain(place: string, version: number): void {
    for (const changefeed of this.changefeeds.values())
      if (changefeed.place === place && version > 0) changefeed.due.add(version);
  }

  /** Tracks servers whose disk falsely acknowledges writes: a crash takes such a server back to what it held when the fault began. */
  private followDisks(event: EventOf<'fault.began' | 'fault.healed' | 'process.crashed'>): void {
    if (event.kind === 'fault.began') {
      if (event.says[0] === 'fault.disk-lies' && !this.lyingDisks.has(event.says[1]))
        this.lyingDisks.set(event.says[1], { fault: event.id, places: cloned(this.places) });
    } else if (event.kind === 'fault.healed') {
      for (const [server, { fault }] of this.lyingDisks)
        if (fault === event.id) this.lyingDisks.delete(server);
    } else {
      const durableStates = this.lyingDisks.get(event.process)?.places;
      if (durableStates === undefined) return;
      for (const [place, acknowledged] of this.places)
        if (place.startsWith(`${event.process} `))
          this.places.set(place, this.afterCrash(acknowledged, durableStates.get(place)));
      const forgottenBy = this.shared.forfeited.lyingDiskOf(event.process);
      for (const changefeed of this.changefeeds.values())
        if (changefeed.server === event.process)
          Object.assign(changefeed, { seen: 0, dropped: 0, forgottenBy });
    }
  }

  /** Returns what a target holds after its lying disk has crashed, and notes the versions that it held before and has no longer. */
  private afterCrash(acknowledged: TargetState, durable = new TargetState()): TargetState {
    const { history } = this;
    const holds = ({ copies, rows }: TargetState, version: number) => {
      const key = history.get(version, 'key');
      const isRow = digestOfValue(rows.get(key)?.value ?? null) === history.digest(version);
      return copies.get(version) > 0 || (isRow && acknowledged.rows.get(key) !== undefined);
    };
    const forgotten = new Set(acknowledged.forgotten);
    for (let version = 1; version <= history.count; version++)
      if (holds(acknowledged, version) && !holds(durable, version)) forgotten.add(version);
    return Object.assign(durable.clone(), { forgotten });
  }

  private holdingsAt(place: string): TargetState {
    const targetState = this.places.get(place) ?? new TargetState();
    this.places.set(place, targetState);
    return targetState;
  }
}

/**
 * Records whether a key is wrong in a sink's destination. Only in a database can it become right again: in a topic or a folder, a later
 * version does not replace a missing one.
 */
function noteJudged({ wrong, isDatabase }: WatchedChangefeed, key: number, isWrong: boolean): void {
  if (isWrong || isDatabase) mark(wrong, key, isWrong);
}

function mark(keys: Set<number>, key: number, isIn: boolean): void {
  if (isIn) keys.add(key);
  else keys.delete(key);
}

/** Returns a sink's topic or root path; empty for a database. */
function topicOrRoot(sink: SinkSpec): string {
  if ('topic' in sink) return sink.topic;
  return 'root' in sink ? sink.root : '';
}

function cloned(places: ReadonlyMap<string, TargetState>): Map<string, TargetState> {
  return new Map([...places].map(([place, holdings]) => [place, holdings.clone()]));
}

function balanceOf(value: string | null): number {
  return Number(/^balance=(-?\d+)/.exec(value ?? '')?.[1] ?? 0);
}

export const targetContentsCheck: CheckSpec = { ...INFO, create: (shared) => new TargetContents(shared) };
