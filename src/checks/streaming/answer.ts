import { DEFAULT_DATABASE, frontendOf } from '../../model/streaming/spec.ts';
import type { Epoch, Position } from '../../model/streaming/spec.ts';
import { parseSelect } from '../../model/streaming/sql.ts';
import type { EventOf } from '../../model/trace.ts';
import { CATALOGUE, Catalogue, keyOf } from './catalogue.ts';
import type { KnownView } from './catalogue.ts';
import { Upstream, digestOf, evaluate } from './oracle.ts';
import { CHECKPOINTS, streamCheck } from './stream-check.ts';
import type { Demand, EventIn } from './stream-check.ts';

const KINDS = [...CATALOGUE, 'stream.committing', 'stream.read', 'process.crashed'] as const;

interface Commit {
  readonly version: number;
  readonly view: KnownView;
  readonly position: Position;
  readonly before: Commit | undefined;
}

class Answers {
  readonly upstream = new Upstream();
  private readonly views = new Catalogue();
  private readonly commits = new Map<string, Commit>();
  private readonly versions = new Map<string, number>();
  /** By front end: the newest epoch that its session has read. */
  private readonly seen = new Map<string, Epoch>();

  observe(event: EventIn<typeof KINDS>, demand: Demand): void {
    this.views.observe(event);
    if (event.kind === 'process.crashed') this.seen.delete(event.process);
    else if (event.kind === 'stream.committing') this.versions.set(event.stream, event.version);
    else if (event.kind === 'stream.read') this.onRead(event, demand);
    else if (event.kind === 'stream.committed') {
      const key = keyOf(event.stream, event.view);
      const view = this.views.get(event.stream, event.view);
      const version = this.versions.get(event.stream) ?? 0;
      if (view !== undefined)
        this.commits.set(key, { version, view, position: event.position, before: this.commits.get(key) });
    }
  }

  private onRead(
    { stream, text, policy, version, views, epochs, rows, digest }: EventOf<'stream.read'>,
    demand: Demand,
  ): void {
    const [first = 0, second = first] = epochs;
    const before = this.seen.get(frontendOf(stream)) ?? 0;
    this.seen.set(frontendOf(stream), Math.max(before, ...epochs));
    if (policy !== 'latest' && epochs.length > 1)
      demand(first === second, ['stream-answer.two-epochs', stream, text, first, second]);
    if (policy === 'monotone')
      demand(first >= before, ['stream-answer.went-back', stream, text, first, before]);
    const inputs = views.flatMap((view, i) => {
      const commit = this.commitAt(keyOf(stream, view), version, epochs[i] ?? 0);
      return commit === undefined ? [] : [this.upstream.viewAt(commit.view, commit.position)];
    });
    const select = parseSelect(text, DEFAULT_DATABASE);
    const right = select.ok && inputs.length === views.length ? evaluate(select.value, inputs).rows : null;
    demand(right?.length === rows && digestOf(right) === digest, ['stream-answer.differs', stream, text]);
  }

  /** Returns the view's last commit up to `epoch` in that storage version. Undefined if the view had not reached the epoch in that version. */
  private commitAt(key: string, version: number, epoch: Epoch): Commit | undefined {
    let commit = this.commits.get(key);
    while (commit !== undefined && commit.version > version) commit = commit.before;
    if ((commit?.view.committed ?? 0) < epoch) return undefined;
    while (commit !== undefined && commit.view.committed > epoch) commit = commit.before;
    return commit;
  }
}

export const streamAnswer = streamCheck(KINDS, Answers, {
  id: 'stream-answer',
  title: 'A query reads a consistent snapshot',
  words:
    'A query’s result matches the contents of its views at the epoch that it reports. All its views are read at the same epoch, unless the session asks for the latest epoch of each. A monotone session never reads an older epoch than before.',
  source: CHECKPOINTS,
  noticeable: true,
  only: 'a query of a streaming cluster',
});
