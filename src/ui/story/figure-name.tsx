/** The name of a table's row. It is a button where its figure can be asked why. */
export function FigureName(props: { name: string; question: string; ask: (() => Promise<void>) | null }) {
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
