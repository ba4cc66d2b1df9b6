/** The diagram of a process with its findings, and the form of the chosen user task or start event. */
import type { ElementForm, PreviewContent, PreviewFile } from '@grevy/api/preview';
import { useMemo } from 'preact/hooks';
import type { Badge } from '../diagram/badges.js';
import { Diagram } from '../diagram/diagram.js';
import { nameIn, parsed } from '../diagram/model.js';
import { toFile } from './address.js';
import { Findings, SIGNS, worstOf } from './findings.js';
import { FormFilePreview, FormPreview } from './form-preview.js';
import { useTabState } from './use-tab-state.js';

interface ProcessPreviewProps {
  readonly file: PreviewFile;
  readonly files: readonly PreviewFile[];
  readonly content: PreviewContent;
}

export function ProcessPreview({ file, files, content }: ProcessPreviewProps) {
  const model = useMemo(() => parsed(content.text), [content.text]);
  const [chosenId, choose] = useTabState<string | null>(`element ${file.path}`, null);
  const chosen = model.elements.get(chosenId ?? '');
  const findingsAt = (id: string) => file.findings.filter(({ elementId }) => elementId === id);
  const badges = [...new Set(file.findings.flatMap(({ elementId }) => elementId ?? []))]
    .filter((id) => model.elements.has(id) || model.flows.has(id))
    .map((id): Badge => ({
      elementId: id,
      kind: SIGNS[worstOf(findingsAt(id))],
      shown: findingsAt(id).length,
    }));
  const marks = Object.fromEntries(badges.map(({ elementId, kind }) => [elementId, [`m-${kind}`]]));
  if (chosen !== undefined) marks[chosen.id] = [...(marks[chosen.id] ?? []), 'is-selected'];
  return (
    <>
      <Diagram
        key={content.text}
        model={model}
        look="whole"
        marks={marks}
        badges={badges}
        focus={chosen?.id ?? badges[0]?.elementId}
        onPick={(elementId) => choose(elementId ?? null)}
        label="Diagram"
        withoutDiagram="This process cannot be drawn."
      />
      {content.forms.length > 0 && (
        <div class="element-forms" role="group" aria-label="Forms">
          <span class="soft">Forms</span>
          {content.forms.map(({ elementId }) => (
            <button
              key={elementId}
              type="button"
              aria-pressed={elementId === chosenId}
              onClick={() => choose(elementId)}
            >
              {nameIn(model, elementId)}
            </button>
          ))}
        </div>
      )}
      {chosen !== undefined && (
        <section key={chosen.id} class="chosen-element">
          <h2>{chosen.name}</h2>
          <Findings findings={findingsAt(chosen.id)} path={file.path} />
          <FormOfElement
            form={content.forms.find(({ elementId }) => elementId === chosen.id)}
            isStartForm={chosen.type === 'startEvent'}
            path={file.path}
            files={files}
          />
        </section>
      )}
    </>
  );
}

interface FormOfElementProps {
  readonly form: ElementForm | undefined;
  readonly isStartForm: boolean;
  /** The path of the BPMN file. */
  readonly path: string;
  readonly files: readonly PreviewFile[];
}

function FormOfElement({ form, isStartForm, path, files }: FormOfElementProps) {
  if (form === undefined) return <p class="soft">This element has no form.</p>;
  if (form.kind === 'external') return <p class="soft">Its form is not in this file: {form.reference}</p>;
  if (form.kind === 'embedded') {
    const sample = { variables: form.variables, isMadeUp: true };
    return (
      <FormPreview
        name={`${path} ${form.elementId}`}
        schema={form.schema}
        sample={sample}
        isStartForm={isStartForm}
      />
    );
  }
  const file = files.find(({ formId }) => formId === form.formId);
  if (file === undefined) return <p class="soft">None of the previewed forms has the ID {form.formId}.</p>;
  return (
    <>
      <a class="link soft" href={toFile(file.path)}>
        {file.path}
      </a>
      <FormFilePreview key={file.path} file={file} isStartForm={isStartForm} />
    </>
  );
}
