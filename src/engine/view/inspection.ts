import type { Action } from '../../model/command.ts';
import type { InspectionFact, OfferedAction } from '../../model/frame.ts';
import type { Statement } from '../../model/words/index.ts';
import { english } from '../../model/words/index.ts';
import { put } from '../../model/words/statement.ts';
import { impossible } from '../actions/index.ts';
import type { Run } from '../run/run.ts';

/** `term` is the glossary entry that explains the name; '' when it is plain. */
export function fact(group: string, name: string, value: string, term = ''): InspectionFact {
  return { group, name, value, term };
}

/** A fact that the engine says as a sentence. */
export function told(group: string, name: string, says: Statement, term = ''): InspectionFact {
  return { group, name, value: put(says, english), says, term };
}

/** An action that makes sense here, with the reason when it cannot be done now. */
export function offer(words: string, action: Action, run: Run): OfferedAction {
  return { words, action, impossible: impossible(action, run.conductor.situation(run.doc, run.world)) };
}

/** What a store or Region is in the real cluster that the document was made of. */
export function realFacts(
  spec: { readonly realId?: number; readonly standsFor?: number } = {},
): InspectionFact[] {
  const { realId, standsFor } = spec;
  return [
    ...(realId === undefined ? [] : [fact('real cluster', 'real id', String(realId))]),
    ...(standsFor === undefined ? [] : [fact('real cluster', 'Regions it stands for', String(standsFor))]),
  ];
}
