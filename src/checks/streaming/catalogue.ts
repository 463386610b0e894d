import type { ProcessId } from '../../model/ids.ts';
import { databaseOfView } from '../../model/streaming/spec.ts';
import type { Epoch, ViewName } from '../../model/streaming/spec.ts';
import { parseSelect } from '../../model/streaming/sql.ts';
import type { Select } from '../../model/streaming/sql.ts';
import type { TraceEvent } from '../../model/trace.ts';

/** A view's definition, with the definitions of the views that it reads. A table has no inputs. */
export interface ViewTree {
  readonly name: ViewName;
  readonly select: Select;
  readonly inputs: readonly ViewTree[];
}

export interface TracedView extends ViewTree {
  readonly stream: string;
  readonly process: ProcessId;
  readonly creating: boolean;
  readonly snapshots: readonly Epoch[];
  readonly committed: Epoch;
}

export const VIEW_EVENT_KINDS = [
  'stream.defined',
  'stream.created',
  'stream.dropped',
  'stream.moved',
  'stream.committed',
] as const;

export function viewKeyOf(stream: string, view: ViewName): string {
  return `${stream}/${view}`;
}

/** The materialized views of all streaming clusters, as reconstructed from the trace. */
export class ViewCatalogue {
  private readonly views = new Map<string, TracedView>();

  observe(event: TraceEvent): void {
    if (!('stream' in event && 'view' in event)) return;
    const { stream, view: name } = event;
    const key = viewKeyOf(stream, name);
    const knownView = this.views.get(key);
    if (event.kind === 'stream.defined') {
      const { sql, process, creating, snapshots } = event;
      const select = parseSelect(sql, databaseOfView(name));
      if (!select.ok) return;
      const inputs = select.value.from.flatMap(({ view }) => this.get(stream, view) ?? []);
      this.views.set(key, {
        stream,
        name,
        select: select.value,
        inputs,
        process,
        creating,
        snapshots,
        committed: 0,
      });
    }
    if (knownView === undefined) return;
    if (event.kind === 'stream.dropped') this.views.delete(key);
    if (event.kind === 'stream.moved') this.views.set(key, { ...knownView, process: event.to });
    if (event.kind === 'stream.created') this.views.set(key, { ...knownView, creating: false });
    if (event.kind === 'stream.committed') this.views.set(key, { ...knownView, committed: event.epoch });
  }

  get(stream: string, view: ViewName): TracedView | undefined {
    return this.views.get(viewKeyOf(stream, view));
  }

  all(stream: string): TracedView[] {
    return [...this.views.values()].filter((view) => view.stream === stream);
  }

  /**
   * Returns the materialized views of the same database that a view reads, each with the epoch of the snapshot from which the view starts
   * reading it.
   */
  upstreams({ stream, name, inputs, snapshots }: TracedView): (TracedView & { readonly snapshot: Epoch })[] {
    return inputs.flatMap((input, i) => {
      const inputView = this.get(stream, input.name);
      return inputView === undefined || databaseOfView(input.name) !== databaseOfView(name)
        ? []
        : [{ ...inputView, snapshot: snapshots[i] ?? 0 }];
    });
  }
}
