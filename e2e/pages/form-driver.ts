/// <reference lib="dom" />
// Runs in the browser: opens a form as the task list does, works on it through its inputs, and reports what it sends.
import { FormViewer } from '../../packages/monitor/src/forms/form-viewer.js';
import { jsonOf } from '../../packages/monitor/src/server/json-text.js';

const CONTROLS =
  'input:not([type=date]), textarea, .fjs-select-display, .fjs-repeat-render-add, .fjs-repeat-row-remove, .fjs-taglist-tag-remove';
const ENTRIES = [
  ['[id$=-date]', ['2999-01-31']],
  ['[id$=-time]', ['14:30', '23:00']],
  ['.fjs-form-field-number *', ['', '0', '1', '2', '7', '2.5', '9007199254740993']],
  ['*', ['', 'a', 'b', 'a longer\ttext']],
];

const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
const pick = (items, index) => items[index % items.length];
const fire = (element, type) => element?.dispatchEvent(new Event(type, { bubbles: true }));

/** @param entry a text to type, or a number that chooses an entry */
async function use(control, entry) {
  if (control === undefined || control.disabled || control.readOnly) return;
  const options = control.closest('.form-options');
  if (control.matches('button, [type=checkbox], [type=radio]')) control.click();
  else if (options !== null) {
    for (const type of ['mousedown', 'focus', 'focusin']) fire(control, type);
    // Preact renders the list in a microtask. During a longer wait, another form of the page would take the focus and close it.
    await Promise.resolve();
    fire(pick(options.querySelectorAll('.fjs-dropdownlist-item'), entry), 'mousedown');
  } else if (control.type === 'file') {
    const transfer = new DataTransfer();
    transfer.items.add(new File(['a'], 'a.pdf'));
    control.files = transfer.files;
    fire(control, 'change');
  } else {
    control.value =
      typeof entry === 'string' ? entry : pick(ENTRIES.find(([kind]) => control.matches(kind))[1], entry);
    fire(control, 'input');
  }
}

/** `variables` and `latest` are entries with JSON texts. Each action is the index of a control and an entry. */
export async function fill({ form, variables, latest = variables, actions }) {
  const container = document.body.appendChild(document.createElement('div'));
  const reload = () => Promise.resolve(new Map(latest));
  const viewer = new FormViewer(container, { schema: form, variables: new Map(variables), reload });
  const [ignore, problems] = [() => undefined, []];
  let draft;
  const onEdit = (edited) => (draft = edited);
  await viewer.open(undefined, {
    onEdit,
    onChange: ignore,
    onSubmit: ignore,
    onInvalidExpression: reportError,
    onFailure: reportError,
  });
  for (const [index, entry] of actions) {
    await frame().then(frame);
    await use(pick(container.querySelectorAll(CONTROLS), index), entry);
  }
  const sent = await viewer
    .submit((submission) => submission)
    .catch(({ message }) => void problems.push(message));
  const json = jsonOf(sent?.variables ?? viewer.pendingVariables());
  const text = container.textContent;
  // A checklist of form-js fails if it is removed while it has the focus.
  document.activeElement.blur();
  viewer.close();
  container.remove();
  return {
    isSent: sent !== undefined,
    json,
    keptValues: JSON.stringify(sent?.keptValues ?? {}),
    text,
    problems,
    hasUnreadableEntry: JSON.stringify(draft ?? {}).includes('__texts'),
  };
}
