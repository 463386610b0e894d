import { useEffect, useState } from 'react';
import type { TraceKind } from '../../model/trace.ts';
import type { Frame } from '../../model/frame.ts';
import type { EngineCalls } from '../../worker/protocol.ts';
import type { ExpectedVersusFound } from '../causes/evidence-data.ts';
import { ExpectedVersusFoundView } from '../causes/expected-versus-found-view.tsx';
import {
  evidenceQueryForViolation,
  evidenceTraceKindsFor,
  evaluateEvidenceQuery,
  evidenceKindForViolation,
} from '../causes/evidence-query.ts';
import { usePage, useUi } from '../state/context.ts';

const RECORD_LIMIT = 8_000;
/**
 * The kinds of wrong answer that are shown under the story's sentence. A wrong sum is shown above the accounts instead, and wrong rows need
 * the records of a whole run, which only the "Now break it" screen keeps.
 */
const EVIDENCE_TOPICS: ReadonlySet<string> = new Set(['read', 'swap', 'view']);

/**
 * Shows a wrong answer that a client got in the open run, beside what is really there. It is looked up again when the run changes, or
 * another check fails.
 */
export function ViolationEvidence({ failed }: { failed: string }) {
  const page = usePage();
  const scenario = useUi((state) => state.scenario);
  const commands = useUi((state) => state.commands);
  const [receipt, setReceipt] = useState<ExpectedVersusFound | null>(null);
  useEffect(() => {
    const { frame } = page.store.getState();
    let isEffectActive = true;
    if (frame !== null)
      void newestReceipt(page.engine, frame).then(
        (found) => isEffectActive && setReceipt(found),
        page.crashed,
      );
    return () => {
      isEffectActive = false;
    };
  }, [page, scenario, commands, failed]);
  return (
    receipt !== null && (
      <div className="story-receipt">
        <ExpectedVersusFoundView receipt={receipt} />
      </div>
    )
  );
}

async function newestReceipt(
  engine: Pick<EngineCalls, 'trace'>,
  frame: Frame,
): Promise<ExpectedVersusFound | null> {
  const recordsOf = async (before: number, kinds: readonly TraceKind[]) =>
    (await engine.trace({ before, limit: RECORD_LIMIT, kinds, region: null, process: null, text: '' }))
      .records;
  for (const { at, event } of (await recordsOf(frame.at, ['check.violated'])).toReversed()) {
    if (event.kind !== 'check.violated' || !EVIDENCE_TOPICS.has(evidenceKindForViolation(event.says)))
      continue;
    const records = await recordsOf(at, evidenceTraceKindsFor(event.says));
    const evidence = evaluateEvidenceQuery(
      evidenceQueryForViolation(event.says, at, records),
      frame,
      records,
    );
    // The trace may no longer contain the expected write. Show nothing in that case.
    return evidence?.form === 'value' && evidence.holds === false && evidence.promised.value !== null
      ? evidence
      : null;
  }
  return null;
}
