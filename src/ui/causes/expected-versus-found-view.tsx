import { say } from '../strings/index.ts';
import { balanceOfBankRow, keyInSentence, shortValue } from '../base/short-text.ts';
import type {
  ExpectedVersusFound,
  RowComparisonEvidence,
  EvidenceValue,
  ValueComparisonEvidence,
} from './evidence-data.ts';
import './receipt.css';

/** Renders a receipt: what was promised, beside what was found. */
export function ExpectedVersusFoundView({ receipt }: { receipt: ExpectedVersusFound }) {
  return (
    <fieldset
      className="receipt"
      data-parts="run:receipt"
      aria-label={say.receipt[verdictOf(receipt)]}
      data-receipt={receipt.form}
      data-holds={verdictOf(receipt)}
    >
      {receipt.form === 'value' ? <OneValue receipt={receipt} /> : <Rows receipt={receipt} />}
    </fieldset>
  );
}

function verdictOf({ holds }: ExpectedVersusFound): keyof typeof VERDICT_SIGNS {
  if (holds === null) return 'undecided';
  return holds ? 'right' : 'wrong';
}

const VERDICT_SIGNS = { right: '✓', wrong: '✗', undecided: '?' };

/** Formats one of two compared values, shortened so that it can still be distinguished from `other`. */
function shown(value: EvidenceValue['value'], other: EvidenceValue['value']): string {
  if (value === null) return say.breaking.nothing;
  if (typeof value === 'number') return String(value);
  const others = typeof other === 'string' ? [other] : [];
  return balanceOfBankRow(value, others) ?? shortValue(value, others);
}

function OneValue({ receipt }: { receipt: ValueComparisonEvidence }) {
  const { promised, found, sign, waitUs } = receipt;
  return (
    <div className="receipt-value">
      <SlipCard slip={promised} other={found.value} />
      <span className="receipt-sign">{sign ?? VERDICT_SIGNS[verdictOf(receipt)]}</span>
      <SlipCard slip={found} other={promised.value} waitUs={waitUs} />
    </div>
  );
}

/** Labels whose key is shown with the value (`a=4`) rather than before the label. */
const WITH_KEY: ReadonlySet<EvidenceValue['label']> = new Set([
  'acked',
  'unacked',
  'read',
  'unanswered',
  'swapped',
  'swapFound',
]);

function SlipCard({
  slip: { label, of = '', at, value },
  other,
  waitUs,
}: {
  slip: EvidenceValue;
  other: EvidenceValue['value'];
  waitUs?: number | undefined;
}) {
  const words = say.receipt;
  const hasKey = WITH_KEY.has(label);
  return (
    <p className="receipt-slip">
      <small>
        {at !== null && `${(at / 1e6).toFixed(2)} s: `}
        {!hasKey && of !== '' && `${keyInSentence(of)}: `}
        {words.labels[label]}
      </small>{' '}
      <b>
        {hasKey && <span data-long={of.length > 4 || undefined}>{keyInSentence(of)}=</span>}
        {shown(value, other)}
      </b>
      {waitUs !== undefined && <small> {words.wait((waitUs / 1e6).toFixed(1))}</small>}
    </p>
  );
}

function Rows({ receipt: { claim, differing, rows, holds } }: { receipt: RowComparisonEvidence }) {
  const words = say.receipt;
  return (
    <div className="receipt-rows">
      <p>
        <b>{holds === null ? VERDICT_SIGNS.undecided : differing}</b>{' '}
        <strong>{holds === null ? words.noKeys : words.differ(differing)}</strong>{' '}
        <small>{words.claims[claim]}</small>
      </p>
      <table>
        <thead>
          <tr>
            <td aria-hidden="true" />
            <th scope="col">{words.here}</th>
            <td aria-hidden="true" />
            <th scope="col">{words.there}</th>
            <td aria-hidden="true" />
          </tr>
        </thead>
        <tbody>
          {rows.map(({ key, promised, found, status }) => (
            <tr key={key}>
              <th scope="row">
                {keyInSentence(
                  key,
                  rows.map((row) => row.key),
                )}
              </th>
              <td>{shown(promised, found)}</td>
              <td className="receipt-sign">{status === 'equal' ? '=' : '≠'}</td>
              <td data-found="">{shown(found, promised)}</td>
              <td data-status="">{status === 'equal' ? '' : words.statuses[status]}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
