import { DDL_OPS, qualifiedTableName, ddlVerbOf } from '../catalogue.ts';
import type { TranslationsFor } from '../words/statement.ts';
import { declareAction, choiceParam, optional, param, rangeParam } from './declaration.ts';

/** The action that runs DDL in TiDB. The statement is built from the parameters; no SQL is parsed. */
export const SCHEMA_ACTIONS = {
  ddl: declareAction({
    words: 'Change the schema upstream. It needs a document with `cluster.tables`.',
    params: {
      op: choiceParam(DDL_OPS, 'the kind of change'),
      table: param(
        'sqlNames',
        'a table of the database bank, such as journal; for renameTable also several, such as journal,draft',
      ),
      column: optional(param('sqlName', 'the column to add, drop or index; a new one holds integers')),
      default: optional(
        rangeParam('number', 0, 1_000_000_000, 'the default value of an added column; NULL when omitted'),
      ),
      to: optional(param('sqlNames', 'the new name of each renamed table, such as old,journal')),
    },
    says: ({ op, table }) => ['do.ddl', ddlVerbOf(op), table.split(',').map(qualifiedTableName).join(', ')],
    example: 'ddl op=addColumn table=journal column=fee default=0',
    source: 'tidb: docs/design/2018-10-08-online-DDL.md',
  }),
};

export type SchemaActionSentences = { 'do.ddl': [verb: string, table: string] };

export const schemaActionWords: TranslationsFor<SchemaActionSentences> = {
  'do.ddl': (verb, table) => `run ${verb} on ${table}`,
};
