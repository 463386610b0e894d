import type { SimTime } from '../../model/time.ts';
import { formatTs } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { Both } from './run-both.ts';
import type { Row, Step } from './steps.ts';
import { say, tellEvent } from '../strings/index.ts';
import { short } from '../base/short.ts';

const seconds = (at: SimTime): string => `${(at / 1e6).toFixed(2)} s`;

/** The two or three operations that matter, as one of the runs had them; what is the same in both is pale. */
export function Steps({ rows, side, at }: { rows: readonly Row[]; side: 'safe' | 'broken'; at: SimTime }) {
  return (
    <ol className="breaking-steps">
      {rows.map((row, index) => {
        const step = row[side];
        const other = row.broken ?? row.safe;
        const when = step?.at ?? other?.at ?? 0;
        const { words, value } = told(step ?? other);
        return (
          <li
            key={index}
            data-differs={row.differs || undefined}
            data-missing={step === null || undefined}
            data-to-come={when > at || undefined}
          >
            <span className="num">{step === null ? '' : seconds(when)}</span>
            <span>{words}</span>
            <b>{step === null ? say.breaking.notHere : value}</b>
          </li>
        );
      })}
    </ol>
  );
}

function told(step: Step | null): { readonly words: string; readonly value: string } {
  if (step === null) return { words: '', value: '' };
  const { what } = step;
  switch (what.is) {
    case 'write':
      return {
        words: say.breaking.wrote(what.key, what.value === null ? null : short(what.value)),
        value: say.breaking.stamped(formatTs(what.ts)),
      };
    case 'read':
      return {
        words: say.breaking.read(what.key),
        value: what.value === null ? say.breaking.nothing : short(what.value),
      };
    case 'sum':
      return { words: say.breaking.addsUp(what.client), value: String(what.sum) };
    case 'applied':
      return {
        words: say.breaking.carriedOut(what.store, what.line),
        value: say.breaking.ofTerm(what.term),
      };
    case 'origin':
      return { words: say.breaking.upstreamWrites(what.key), value: versionOf(what) };
    case 'copy':
      return { words: say.breaking.secondGets(what.key), value: versionOf(what) };
    case 'promise':
      return { words: say.breaking.saidComplete, value: say.breaking.upTo(formatTs(what.upTo)) };
    case 'event':
      return { words: tellEvent(what.event), value: '' };
  }
}

function versionOf({ value, ts }: { readonly value: string | null; readonly ts: Ts }): string {
  const text = value === null ? say.breaking.nothing : short(value);
  return `${text} · ${formatTs(ts)}`;
}

/** Why no order explains it; null: the violation's own words say it. */
export function explained({ subject, rows }: Both): string | null {
  if (subject?.is === 'accounts') return say.breaking.money;
  if (subject?.is === 'log') return say.breaking.twoVersions;
  if (subject?.is !== 'key') return null;
  const steps = rows.flatMap(({ broken }) => (broken === null ? [] : [broken.what]));
  const write = steps.findLast((what) => what.is === 'write');
  const read = steps.findLast((what) => what.is === 'read');
  if (write === undefined || read === undefined || write.value === read.value) return null;
  return say.breaking.lostWrite(
    write.value === null ? null : short(write.value),
    read.value === null ? null : short(read.value),
  );
}
