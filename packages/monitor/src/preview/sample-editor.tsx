/** The sample variables of a form or a decision, which can be edited in the page. */
import type { PreviewSample } from '@grevy/api/preview';
import { validationErrorOfObject } from '../format/json.js';
import { useTabState } from './use-tab-state.js';

interface Edit {
  readonly text: string;
  /** The most recent text that was a valid JSON object. */
  readonly variables: string;
  /** The content of the sample file when the edit was made. The edit is discarded when that file changes. */
  readonly savedText: string | null;
}

export interface EditedSample extends Pick<Edit, 'text' | 'variables'> {
  readonly sample: Omit<PreviewSample, 'path'> & { readonly path?: string };
  readonly isEdited: boolean;
  /** Replaces the edited text. Passing null discards the edit. */
  edit(text: string | null): void;
}

export function useEditedSample(key: string, sample: EditedSample['sample']): EditedSample {
  const [stored, store] = useTabState<Edit | null>(`sample ${key}`, null);
  const savedText = sample.isMadeUp ? null : sample.variables;
  const current = stored?.savedText === savedText ? stored : undefined;
  const { text, variables } = current ?? { text: sample.variables, variables: sample.variables };
  const edit = (edited: string | null) => {
    if (edited === null) return store(null);
    const isValid = validationErrorOfObject(edited) === undefined;
    store({ text: edited, variables: isValid ? edited.trim() || '{}' : variables, savedText });
  };
  return { sample, text, variables, isEdited: current !== undefined, edit };
}

export function SampleEditor({ title, edited }: { readonly title: string; readonly edited: EditedSample }) {
  const { sample, text, isEdited } = edited;
  const problem = validationErrorOfObject(text);
  return (
    <section class="sample">
      <header>
        <h2>{title}</h2>
        {isEdited && (
          <button type="button" class="link" onClick={() => edited.edit(null)}>
            Discard changes
          </button>
        )}
      </header>
      <textarea
        aria-label={title}
        aria-invalid={problem !== undefined}
        aria-describedby="sample-note"
        rows={Math.min(Math.max(text.split('\n').length, 4), 16)}
        spellcheck={false}
        value={text}
        onInput={({ currentTarget }) => edited.edit(currentTarget.value)}
      />
      <p id="sample-note" class={problem === undefined ? 'soft' : 'red'}>
        {problem ?? sourceOf(sample)}
      </p>
    </section>
  );
}

function sourceOf({ isMadeUp, path }: EditedSample['sample']): string {
  if (path === undefined) return 'Made up.';
  return isMadeUp ? `Made up. To keep your own, save them as ${path}.` : `From ${path}.`;
}
