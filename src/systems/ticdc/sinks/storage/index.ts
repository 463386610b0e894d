import { must, unreachable } from '../../../../base/assert.ts';
import { canalJson } from '../../../../formats/canal-json.ts';
import { csvLine } from '../../../../formats/csv.ts';
import { rowChangeOf } from '../../../../formats/row-change.ts';
import type { RowChange } from '../../../../formats/row-change.ts';
import {
  dataFileName,
  dataFolder,
  INDEX_FILE,
  dataFileNumber,
  schemaFile,
} from '../../../../formats/storage-paths.ts';
import type { StorageTarget } from '../../../../model/sink-uri.ts';
import { TS_ZERO } from '../../../../model/ts.ts';
import type { Ts } from '../../../../model/ts.ts';
import { simulatedSizeOf } from '../../../../model/value.ts';
import type { SinkError } from '../../../../model/words/servers.ts';
import type { ObjectRequest, ObjectResponse } from '../../../object-store/msg.ts';
import { requestNumber } from '../../capture-context.ts';
import type { CaptureContext } from '../../capture-context.ts';
import type { MountedRow } from '../../ddl/mounter.ts';
import { ServerSink } from '../server-sink.ts';
import type { SpanScope } from '../span-sink.ts';

/** The line terminator after each change in a file (TiCDC: `sink.terminator`). */
const LINE_TERMINATOR = '\r\n';
const REQUEST_BYTES = 200;

/** The changes of one table that go into one data file. */
interface Part {
  readonly folder: string;
  readonly body: string;
  readonly changes: readonly { readonly key: string; readonly ts: Ts }[];
}

type Job =
  /** Checks whether the table's schema file exists. */
  | { readonly do: 'look-schema'; readonly path: string; readonly body: string }
  /** Reads the folder's index file, which names its newest data file. */
  | { readonly do: 'look-index'; readonly folder: string }
  /** Checks whether the data file that the index names was really written. */
  | { readonly do: 'look-newest'; readonly folder: string; readonly number: number }
  /** Writes a data file with the folder's next number: first the index file, then the data file. */
  | { readonly do: 'file'; readonly part: Part }
  | { readonly do: 'put'; readonly path: string; readonly body: string; readonly changes: Part['changes'] };

/**
 * Writes a span's changes into files of an object store, with one new file per table whenever the flush interval ends or the rows reach the
 * size limit (tiflow: cdc/sink/dmlsink/cloudstorage/). A new sink first looks up the next file number, so that nothing is overwritten.
 *
 *     look for schema, index, newest file ──▶ index ──▶ data ──▶ …
 */
export class StorageSink extends ServerSink {
  /** The number of the newest data file in each folder. */
  private numbers = new Map<string, number>();
  private knownSchemaPaths = new Set<string>();
  private jobs: readonly Job[] = [];
  private flushedAtUs = -1;
  /** The id of the flush that `jobs` belong to. */
  private flushId = 0;

  constructor(
    scope: SpanScope,
    startTs: Ts,
    private readonly target: StorageTarget,
  ) {
    super(scope, startTs, target.server);
  }

  protected wants(row: MountedRow): boolean {
    return row.startTs !== undefined;
  }

  protected write(context: CaptureContext): void {
    const nowUs = context.ctx.monotonicUs();
    if (this.flushedAtUs < 0) this.flushedAtUs = nowUs;
    if (this.rows.length === 0 || !this.due(nowUs)) return;
    this.flushedAtUs = nowUs;
    this.inFlightRows = this.rows;
    this.rows = [];
    this.jobs = this.jobsFor(this.inFlightRows, context.ctx.wallMs());
    this.flushId = requestNumber(context);
    this.traceSent(this.flushId, context);
    this.next(context);
  }

  protected answered(message: object, context: CaptureContext): void {
    const { body } = message as ObjectResponse;
    const job = must(this.jobs[0], 'job that was answered');
    context.ctx.sometimes('sink.file-announced-not-written', job.do === 'look-newest' && body === null);
    context.ctx.sometimes(
      'sink.index-written-before-file',
      job.do === 'put' && job.path.endsWith(INDEX_FILE),
    );
    this.jobs = [...this.followUp(job, body), ...this.jobs.slice(1)];
    this.next(context);
  }

  /**
   * Rebuilds the sink after an error. It forgets the data files' numbers and looks them up again, because the last put may or may not have
   * arrived.
   */
  protected override rebuild(error: SinkError, context: CaptureContext): void {
    super.rebuild(error, context);
    this.numbers = new Map();
    this.knownSchemaPaths = new Set();
    this.jobs = [];
  }

  protected copy(): StorageSink {
    const copy = new StorageSink(this.scope, TS_ZERO, this.target);
    copy.numbers = new Map(this.numbers);
    copy.knownSchemaPaths = new Set(this.knownSchemaPaths);
    copy.jobs = this.jobs;
    copy.flushedAtUs = this.flushedAtUs;
    copy.flushId = this.flushId;
    return copy;
  }

  private due(nowUs: number): boolean {
    const { flushIntervalUs, fileBytesMax } = this.target;
    if (nowUs - this.flushedAtUs >= flushIntervalUs) return true;
    let bytes = 0;
    for (const { key, value } of this.rows) bytes += key.length + simulatedSizeOf(value);
    return bytes >= fileBytesMax;
  }

  private jobsFor(rows: readonly MountedRow[], sentMs: number): readonly Job[] {
    const tables = new Map<
      string,
      { readonly change: RowChange; lines: string; changes: { key: string; ts: Ts }[] }
    >();
    for (const row of rows) {
      const change = rowChangeOf(row);
      if (change === null) continue;
      const folder = dataFolder(change, this.target.root, sentMs);
      const table = tables.get(folder) ?? { change, lines: '', changes: [] };
      table.lines += this.lineOf(change, sentMs) + LINE_TERMINATOR;
      table.changes.push({ key: row.key, ts: row.ts });
      tables.set(folder, table);
    }
    const jobs: Job[] = [];
    for (const [folder, { change, lines: body, changes }] of tables) {
      const schema = schemaFile(change, this.target.root);
      if (!this.knownSchemaPaths.has(schema.path)) jobs.push({ do: 'look-schema', ...schema });
      this.knownSchemaPaths.add(schema.path);
      if (!this.numbers.has(folder)) jobs.push({ do: 'look-index', folder });
      jobs.push({ do: 'file', part: { folder, body, changes } });
    }
    return jobs;
  }

  private lineOf(change: RowChange, sentMs: number): string {
    const { protocol, extension } = this.target;
    return protocol === 'csv' ? csvLine(change, extension) : canalJson(change, sentMs, extension);
  }

  /** Handles a job's response, and returns the jobs that must run next, ahead of the queued ones. */
  private followUp(job: Job, body: string | null): readonly Job[] {
    switch (job.do) {
      case 'look-schema':
        return body === null ? [{ do: 'put', path: job.path, body: job.body, changes: [] }] : [];
      case 'look-index': {
        const number = dataFileNumber(body ?? '');
        if (number > 0) return [{ do: 'look-newest', folder: job.folder, number }];
        this.numbers.set(job.folder, 0);
        return [];
      }
      case 'look-newest':
        // If the index names a file that was never written, its number is used again.
        this.numbers.set(job.folder, body === null ? job.number - 1 : job.number);
        return [];
      case 'put':
      case 'file':
        return [];
      default:
        return unreachable(job);
    }
  }

  private next(context: CaptureContext): void {
    const job = this.jobs[0];
    if (job === undefined) {
      this.arrived(context);
      return;
    }
    if (job.do === 'file') {
      this.jobs = [...this.filesOf(job.part), ...this.jobs.slice(1)];
      this.next(context);
      return;
    }
    const id = requestNumber(context);
    const { changefeed } = this.scope;
    const request: ObjectRequest =
      job.do === 'put'
        ? {
            kind: 's3.put',
            bytes: REQUEST_BYTES + job.body.length,
            id,
            changefeed,
            path: job.path,
            body: job.body,
            changes: job.changes,
            flush: this.flushId,
          }
        : { kind: 's3.get', bytes: REQUEST_BYTES, id, path: this.pathOf(job) };
    this.request.send(request, context);
  }

  private filesOf({ folder, body, changes }: Part): readonly Job[] {
    const number = must(this.numbers.get(folder), 'number of the newest file') + 1;
    this.numbers.set(folder, number);
    const name = dataFileName(number, this.extensionOfFiles);
    return [
      { do: 'put', path: `${folder}/${INDEX_FILE}`, body: `${name}\n`, changes: [] },
      { do: 'put', path: `${folder}/${name}`, body, changes },
    ];
  }

  private pathOf(job: Extract<Job, { do: 'look-schema' | 'look-index' | 'look-newest' }>): string {
    if (job.do === 'look-schema') return job.path;
    return `${job.folder}/${job.do === 'look-index' ? INDEX_FILE : dataFileName(job.number, this.extensionOfFiles)}`;
  }

  private get extensionOfFiles(): string {
    return this.target.protocol === 'csv' ? 'csv' : 'json';
  }
}
