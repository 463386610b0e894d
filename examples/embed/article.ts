import { connect } from './connect.js';

function find<Tag extends keyof HTMLElementTagNameMap>(parent: ParentNode, tag: Tag) {
  const element = parent.querySelector(tag);
  if (element === null) throw new Error(`there is no <${tag}>`);
  return element;
}

/** Connects a section's text to its run, and gives the function that plays its crash. */
async function prepare(section: HTMLElement): Promise<() => Promise<void>> {
  const call = await connect(find(section, 'iframe'), ({ at }) => {
    find(section, 'time').textContent = `${(at / 1e6).toFixed(1)} s`;
  });
  await call('idle');
  return async () => {
    const output = find(section, 'output');
    output.textContent = '';
    await call('load', '#/first-light?t=3s');
    await call('show', { rate: 1 });
    const done = await call('do', section.dataset['action'] ?? '');
    const outcome = done.ok ? await call('playUntil', 'outcome') : done;
    output.textContent = outcome.ok ? outcome.value.met : outcome.error;
  };
}

const crashes = await Promise.all([...document.querySelectorAll('section')].map(prepare));
const button = find(document, 'button');
button.disabled = false;
button.addEventListener('click', () => {
  button.disabled = true;
  void Promise.all(crashes.map((crash) => crash())).finally(() => {
    button.disabled = false;
  });
});
