/** The header of a row in a table of metrics. It is a button if the row's value can be explained. */
export function MetricRowHeader(props: {
  name: string;
  question: string;
  ask: (() => Promise<void>) | null;
}) {
  const { name, question, ask } = props;
  return (
    <th scope="row">
      {ask === null ? (
        name
      ) : (
        <button type="button" title={question} onClick={() => void ask()}>
          {name}
        </button>
      )}
    </th>
  );
}
