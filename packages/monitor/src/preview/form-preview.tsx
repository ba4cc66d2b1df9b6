/** A form as the task list shows it, with sample variables and the variables that it would submit. */
import type { PreviewFile } from '@grevy/api/preview';
import { messageOf } from '@grevy/protocol/message-of';
import { useEffect, useRef, useState } from 'preact/hooks';
import { FormView } from '../forms/form-view.js';
import type { Draft, FormViewer } from '../forms/form-viewer.js';
import { type Data, isData } from '../forms/schema.js';
import { jsonOf, parseExactly } from '../server/json-text.js';
import { CATALOGUES } from '../tasklist/language.js';
import { ENGLISH } from '../texts/english.js';
import { setTexts, texts } from '../texts/texts.js';
import { withFieldFindings } from './field-findings.js';
import { type EditedSample, SampleEditor, useEditedSample } from './sample-editor.js';
import { SavedFile } from './saved-file.js';
import { useTabState } from './use-tab-state.js';

interface FormPreviewProps {
  /** The key under which the user's entries are remembered in the browser tab. */
  readonly name: string;
  readonly schema: string;
  readonly sample: EditedSample['sample'];
  /** Whether this is a start form, which opens without variables by default. */
  readonly isStartForm?: boolean;
}

export function FormFilePreview({ file, isStartForm = false }: { file: PreviewFile; isStartForm?: boolean }) {
  return (
    <SavedFile file={file}>
      {({ text, sample }) => (
        <FormPreview
          name={file.path}
          schema={file.isBroken ? text : withFieldFindings(text, file.findings)}
          sample={sample}
          isStartForm={isStartForm}
        />
      )}
    </SavedFile>
  );
}

export function FormPreview({ name, schema, sample, isStartForm = false }: FormPreviewProps) {
  const edited = useEditedSample(name, sample);
  const [language, setLanguage] = useTabState('language', ENGLISH.language);
  const [width, setWidth] = useTabState('width', 'wide');
  const [data, setData] = useTabState(`data ${isStartForm} ${name}`, isStartForm ? 'empty' : 'sample');
  const [draft, setDraft] = useTabState<Draft | null>(`draft ${name}`, null);
  const [resets, setResets] = useState(0);
  const [submitted, setSubmitted] = useState<Data>({});
  const [verdict, setVerdict] = useState<{ readonly text: string; readonly isValid: boolean }>();
  const viewer = useRef<FormViewer>(null);
  // Set the language of the form's texts; the rest of the page stays English. This is done during rendering, because the form
  // reads the texts before a `useEffect` callback would run.
  setTexts(CATALOGUES.find((catalogue) => catalogue.language === language) ?? ENGLISH);
  document.documentElement.lang = ENGLISH.language;

  const variables = variablesOf(data === 'sample' ? edited.variables : '{}');
  const version = JSON.stringify([schema, [...variables], language, resets]);
  const [openVersion, setOpenVersion] = useState<string>();
  const isOpen = openVersion === version;
  useEffect(() => setVerdict(undefined), [version, draft]);
  // The container keeps its height while the form reopens. Otherwise the page would scroll to the top whenever the file is saved.
  const place = useRef<HTMLDivElement>(null);
  const minHeight = isOpen ? undefined : `${place.current?.offsetHeight ?? 0}px`;

  const validate = () =>
    void viewer.current?.validate().then(
      () => setVerdict({ text: 'All entries are valid. The preview sends nothing.', isValid: true }),
      (error: unknown) => setVerdict({ text: messageOf(error), isValid: false }),
    );
  const reset = () => {
    setDraft(null);
    setResets(resets + 1);
  };
  const languages = Object.fromEntries(CATALOGUES.map((each) => [each.language, each.languageName]));
  const unchanged = [...variables.keys()].filter((variable) => !Object.hasOwn(submitted, variable));
  return (
    <div class="with-sample">
      <div>
        <div class="switches">
          <Switch
            label="Variables"
            options={{ sample: 'Sample data', empty: 'Empty' }}
            value={data}
            onChange={setData}
          />
          <Switch label="Language" options={languages} value={language} onChange={setLanguage} />
          <Switch
            label="Width"
            options={{ wide: 'Desktop', phone: 'Phone' }}
            value={width}
            onChange={setWidth}
          />
          <button type="button" class="link" onClick={reset}>
            Reset entries
          </button>
        </div>
        <div class={`form-stage ${width === 'phone' ? 'one-column' : ''}`}>
          <div ref={place} lang={language} style={{ minHeight }}>
            <FormView
              key={version}
              content={{ schema, variables }}
              viewer={viewer}
              draft={draft ?? undefined}
              // The draft has no fingerprints, because a saved file or sample is no change by somebody else.
              onEdit={({ data, fileNames }) => setDraft({ data, fileNames })}
              onChange={(form) => setSubmitted(form.pendingVariables())}
              onSubmit={validate}
              onOpenChange={(open) => setOpenVersion(open ? version : undefined)}
            />
          </div>
          <footer>
            <button type="button" class="primary" disabled={!isOpen} onClick={validate}>
              {isStartForm ? texts.start.start : texts.task.complete}
            </button>
            <p role="status" class={verdict?.isValid === false ? 'red' : 'soft'}>
              {verdict?.text}
            </p>
          </footer>
        </div>
      </div>
      <div class="beside">
        {data === 'sample' && <SampleEditor title="Sample data" edited={edited} />}
        <section class="sample" aria-labelledby="submitted">
          <h2 id="submitted">Would be submitted</h2>
          <pre>{jsonOf(submitted, 2)}</pre>
          {unchanged.length > 0 && (
            <p class="soft">Not editable, so not submitted: {unchanged.join(', ')}.</p>
          )}
        </section>
      </div>
    </div>
  );
}

function variablesOf(json: string): ReadonlyMap<string, string> {
  const parsed = parseExactly(json);
  return new Map(Object.entries(isData(parsed) ? parsed : {}).map(([name, value]) => [name, jsonOf(value)]));
}

interface SwitchProps {
  readonly label: string;
  /** The label of each option, keyed by its value. */
  readonly options: Readonly<Record<string, string>>;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

function Switch({ label, options, value, onChange }: SwitchProps) {
  return (
    <div class="switch" role="radiogroup" aria-label={label}>
      {Object.entries(options).map(([option, text]) => (
        <button
          key={option}
          type="button"
          role="radio"
          aria-checked={option === value}
          onClick={() => onChange(option)}
        >
          {text}
        </button>
      ))}
    </div>
  );
}
