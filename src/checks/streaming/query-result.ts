import { DEFAULT_DATABASE, frontendProcessOf } from '../../model/streaming/spec.ts';
import type { Epoch, FeedPosition } from '../../model/streaming/spec.ts';
import { parseSelect } from '../../model/streaming/sql.ts';
import type { EventOf } from '../../model/trace.ts';
import { VIEW_EVENT_KINDS, ViewCatalogue, viewKeyOf } from './catalogue.ts';
import type { TracedView } from './catalogue.ts';
import { UpstreamRowHistory, digestOfRows, evaluateQuery } from './oracle.ts';
import { CHECKPOINT_DESIGN_CITATION, defineStreamCheck } from './stream-check.ts';
import type { CheckAssertion, EventOfKinds } from './stream-check.ts';

const KINDS = [...VIEW_EVENT_KINDS, 'stream.committing', 'stream.read', 'process.crashed'] as const;

interface Commit {
  readonly version: number;
  readonly view: TracedView;
  readonly position: FeedPosition;
  readonly before: Commit | undefined;
}

class Answers {
  readonly upstream = new UpstreamRowHistory();
  private readonly views = new ViewCatalogue();
  private readonly commits = new Map<string, Commit>();
  private readonly versions = new Map<string, number>();
  /** For each SQL front end: the newest epoch that its session has read. */
  private readonly newestReadEpochs = new Map<string, Epoch>();

  observe(event: EventOfKinds<typeof KINDS>, assertHolds: CheckAssertion): void {
    this.views.observe(event);
    if (event.kind === 'process.crashed') this.newestReadEpochs.delete(event.process);
    else if (event.kind === 'stream.committing') this.versions.set(event.stream, event.version);
    else if (event.kind === 'stream.read') this.onRead(event, assertHolds);
    else if (event.kind === 'stream.committed') {
      const key = viewKeyOf(event.stream, event.view);
      const view = this.views.get(event.stream, event.view);
      const version = this.versions.get(event.stream) ?? 0;
      if (view !== undefined)
        this.commits.set(key, { version, view, position: event.position, before: this.commits.get(key) });
    }
  }

  private onRead(
    { stream, text, policy, version, views, epochs, rows, digest }: EventOf<'stream.read'>,
    assertHolds: CheckAssertion,
  ): void {
    const [first = 0, second = first] = epochs;
    const previousReadEpoch = this.newestReadEpochs.get(frontendProcessOf(stream)) ?? 0;
    this.newestReadEpochs.set(frontendProcessOf(stream), Math.max(previousReadEpoch, ...epochs));
    if (policy !== 'latest' && epochs.length > 1)
      assertHolds(first === second, ['stream-answer.two-epochs', stream, text, first, second]);
    if (policy === 'monotone')
      assertHolds(first >= previousReadEpoch, [
        'stream-answer.went-back',
        stream,
        text,
        first,
        previousReadEpoch,
      ]);
    const inputs = views.flatMap((view, i) => {
      const commit = this.commitAt(viewKeyOf(stream, view), version, epochs[i] ?? 0);
      return commit === undefined ? [] : [this.upstream.viewAt(commit.view, commit.position)];
    });
    const select = parseSelect(text, DEFAULT_DATABASE);
    const expectedRows =
      select.ok && inputs.length === views.length ? evaluateQuery(select.value, inputs).rows : null;
    assertHolds(expectedRows?.length === rows && digestOfRows(expectedRows) === digest, [
      'stream-answer.differs',
      stream,
      text,
    ]);
  }

  /**
   * Returns a materialized view's last commit at or before `epoch`, as of the storage version `version`. Undefined if the view had not
   * reached `epoch` by that version.
   */
  private commitAt(key: string, version: number, epoch: Epoch): Commit | undefined {
    let commit = this.commits.get(key);
    while (commit !== undefined && commit.version > version) commit = commit.before;
    if ((commit?.view.committed ?? 0) < epoch) return undefined;
    while (commit !== undefined && commit.view.committed > epoch) commit = commit.before;
    return commit;
  }
}

export const viewQueryResultCheck = defineStreamCheck(KINDS, Answers, {
  id: 'stream-answer',
  title: 'A query reads a consistent snapshot',
  words:
    'A query’s result matches the contents of its views at the epoch that it reports. All its views are read at the same epoch, unless the session asks for the latest epoch of each. A monotone session never reads an older epoch than before.',
  source: CHECKPOINT_DESIGN_CITATION,
  noticeable: true,
  only: 'a query of a streaming cluster',
});
