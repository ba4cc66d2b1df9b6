/** A form on the page. It is loaded, and form-js with it, when a form opens (ADR 139). */
import { HIDDEN } from '@grevy/api/search';
import { Form, type FormFields } from '@bpmn-io/form-js-viewer';
import { jsonOf, parseExactly } from '../server/json-text.js';
import { texts } from '../texts/texts.js';
import { expectedReferenceOf, isUploaded, placeholderOf, referenceOf } from './documents.js';
import {
  changedEntries,
  formInputOf,
  sentVariables,
  type ShownFields,
  type Stages,
  withoutHiddenEntries,
} from './form-data.js';
import { FormFailure } from './form-failure.js';
import { namesIn } from './form-feel.js';
import { computingRoundsOf, replaceFields, servicesOf, translateImport } from './form-services.js';
import { withMaskedFields } from './masked-fields.js';
import { type People, withNamesOfPeople } from './named-people.js';
import { bindingsOf, type Component, type Data, schemaOf } from './schema.js';

export interface FormContent {
  /** JSON text. Undefined if the model names a form that is not deployed. */
  readonly schema: string | undefined;
  /** The JSON text of each variable. */
  readonly variables: ReadonlyMap<string, string>;
  readonly people?: People;
  /** Loads the variables again. Absent where nobody else can change them. */
  readonly reload?: () => Promise<FormContent['variables']>;
}

/** What a person has entered and not submitted. */
export interface Draft {
  readonly data: Data;
  /** Of the files that were chosen: a page cannot open them again by itself. */
  readonly fileNames: readonly string[];
}

export interface FormListeners {
  readonly onEdit: (draft: Draft) => void;
  /** The form has been drawn with other data, whether the person or an expression has changed it. */
  readonly onChange: (viewer: FormViewer) => void;
  /** The form's own button, or Enter. */
  readonly onSubmit: () => void;
  /** An expression of the form has a syntax error. */
  readonly onInvalidExpression: (message: string) => void;
  /** The form cannot be drawn, although it was imported. */
  readonly onFailure: (error: unknown) => void;
}

interface FileRegistry {
  setFiles(key: string, files: readonly File[]): void;
  getAllFiles(): ReadonlyMap<string, readonly File[]>;
}

interface InstanceRegistry {
  getAll(): readonly { readonly instanceId: string; readonly valuePath: readonly (string | number)[] }[];
}

/** Listeners of form-js have the priority 1000. */
const AFTER_FORM_JS = 1;
const BEFORE_FORM_JS = 2000;
/** Computed fields settle within a few frames beyond their rounds, unless they never do, as one with the present time. */
const MAX_SETTLING_FRAMES = 10;

export class FormViewer {
  readonly #form: Form;
  readonly #schema: Component;
  readonly #original: Data;
  readonly #maskedNames: ReadonlySet<string>;
  readonly #reload: FormContent['reload'];
  readonly #readOnlyIds = new Set<string>();
  readonly #closed = new AbortController();
  #initial: Data = {};
  #isCollecting = false;
  /** Resolves when the computed fields have their first values. */
  #opened = Promise.resolve();

  /** @throws Error for a missing schema, and for a schema or a variable that is no JSON */
  constructor(
    private readonly container: HTMLElement,
    { schema, variables, people = new Map(), reload }: FormContent,
  ) {
    if (schema === undefined) throw new FormFailure(texts.form.missing);
    this.#maskedNames = new Set(maskedNamesOf(variables));
    this.#original = dataOf(variables);
    this.#reload = reload;
    this.#schema = withMaskedFields(
      withNamesOfPeople(schemaOf(schema), people),
      this.#maskedNames,
      texts.form.masked,
      ({ expression = '' }) => namesIn(expression.slice(1)),
    );
    const options = {
      container,
      // Otherwise the last 300 ms of typing are missing from drafts and submissions.
      debounce: false,
      additionalModules: [servicesOf(this.#schema, people)],
      properties: { ariaLabel: texts.form.label, textLinkTarget: '_blank' },
    };
    this.#form = new Form(options);
    translateImport(this.#form);
  }

  /** @throws Error for a schema that form-js cannot show */
  async open(
    draft: Draft | undefined,
    { onEdit, onChange, onSubmit, onInvalidExpression, onFailure }: FormListeners,
  ): Promise<void> {
    let isOpening = true;
    replaceFields(this.#form, onFailure, this.#readOnlyIds, () => isOpening);
    this.#form.on('error', ({ error }: { error: Error }) => onInvalidExpression(error.message));
    const { data, documents } = formInputOf(this.#schema, this.#original);
    const files = this.#files;
    this.#form.on('form.clear', AFTER_FORM_JS, () => {
      for (const [key, attached] of documents) files.setFiles(key, attached.map(placeholderOf));
    });
    const imported = [this.#form.importSchema(this.#schema, data)];
    this.#initial = this.#form._getState().initialData ?? {};
    if (draft !== undefined) imported.push(this.#form.importSchema(this.#schema, { ...data, ...draft.data }));
    await Promise.all(imported);
    this.#opened = this.#untilComputed().then(() => {
      isOpening = false;
      if (!this.#closed.signal.aborted) this.#form._setState({});
    });
    this.#followEdits(onEdit);
    // Hidden fields are known only after the form is drawn.
    const report = () =>
      void nextFrame().then(() => {
        if (!this.#closed.signal.aborted) onChange(this);
      });
    this.#form.on('changed', report);
    report();
    // Fields that are computed on submission get their old values back, so that a second attempt sends the same.
    let beforeSubmit: unknown;
    this.#form.on(
      'presubmit',
      BEFORE_FORM_JS,
      () => void (beforeSubmit = structuredClone(this.#form._getState().data)),
    );
    this.#form.on('submit', () => {
      this.#form._setState({ data: beforeSubmit });
      if (!this.#isCollecting) onSubmit();
    });
  }

  setReadOnly(isReadOnly: boolean): void {
    this.#form.setProperty('readOnly', isReadOnly);
  }

  /**
   * Validates the form and uploads its files.
   * @returns the variables to send
   * @throws Error with a text for the person
   */
  async collect(): Promise<Data> {
    const { data, files } = await this.validate();
    const current: Data = structuredClone(this.#form._getState().data);
    const shown = this.#shownFields();
    const documents = new Map<string, readonly Data[]>();
    for (const [key, picked] of files) documents.set(key, await Promise.all(picked.map(referenceOf)));
    const latest = await this.#reload?.();
    const variables = this.#sentVariables(
      { current, submitted: data, latest: latest ? dataOf(latest) : this.#original },
      shown,
      documents,
    );
    // The rest of a variable that has become masked is not known, so a part of it cannot be sent.
    const masked = maskedNamesOf(latest ?? new Map());
    if (
      bindingsOf(this.#schema).some(
        ({ path: [name = '', part] }) =>
          part !== undefined && masked.includes(name) && Object.hasOwn(variables, name),
      )
    )
      throw new Error(texts.form.outdated);
    if (jsonOf(variables).includes(HIDDEN)) throw new Error(texts.form.hasPlaceholder);
    return variables;
  }

  /** The variables that `collect` would give now. Nothing is validated or uploaded. */
  pendingVariables(): Data {
    const documents = new Map(
      [...this.#files.getAllFiles()].map(([key, picked]) => [key, picked.map(expectedReferenceOf)]),
    );
    const stages = {
      current: this.#form._getState().data,
      submitted: this.#form._getSubmitData(),
      latest: this.#original,
    };
    return this.#sentVariables(stages, this.#shownFields(), documents);
  }

  /** @throws Error with a text for the person, after the invalid fields are marked */
  async validate(): Promise<ReturnType<Form['submit']>> {
    await this.#settle();
    await this.#discardHiddenEntries();
    this.#isCollecting = true;
    let result: ReturnType<Form['submit']>;
    try {
      result = this.#form.submit();
    } finally {
      this.#isCollecting = false;
    }
    if (Object.keys(result.errors).length > 0) {
      await nextFrame();
      const field = this.container.querySelector('.fjs-has-errors');
      field
        ?.querySelector<HTMLElement>('input:not([type=file]), textarea, button')
        ?.focus({ preventScroll: true });
      // The page shows the error's text first, which moves the form.
      void nextFrame().then(() => field?.scrollIntoView({ block: 'center' }));
      throw new Error(texts.form.invalid);
    }
    return result;
  }

  close(): void {
    this.#closed.abort();
    this.#form.destroy();
  }

  get #files(): FileRegistry {
    return this.#form.get<FileRegistry>('fileRegistry');
  }

  #sentVariables(
    stages: Omit<Stages, 'original' | 'initial'>,
    shown: ShownFields,
    documents: ReadonlyMap<string, readonly Data[]>,
  ): Data {
    const all = { ...stages, original: this.#original, initial: this.#initial };
    return sentVariables(this.#schema, all, { shown, maskedNames: this.#maskedNames, documents });
  }

  #shownFields(): ShownFields {
    const instances = this.#form.get<InstanceRegistry>('formFieldInstanceRegistry').getAll();
    return new Map(
      instances.map(({ instanceId, valuePath }) => [
        valuePath.join('.'),
        this.#readOnlyIds.has(instanceId) ? 'read-only' : 'editable',
      ]),
    );
  }

  /** @throws Error with a text for the person, if other fields change as a result */
  async #discardHiddenEntries(): Promise<void> {
    const current: unknown = this.#form._getState().data;
    const emptyValueOf = ({ type }: Component) =>
      (this.#form.get<FormFields>('formFields').get(type) as { config: Data }).config['emptyValue'];
    const data = withoutHiddenEntries(
      this.#schema,
      { initial: this.#initial, current },
      this.#shownFields(),
      emptyValueOf,
    );
    if (JSON.stringify(data) === JSON.stringify(current)) return;
    const seen = JSON.stringify(this.#form._getSubmitData());
    this.#form.get<{ reset(): void }>('expressionLoopPreventer').reset();
    // Expressions take a hidden field from the initial data, which a restored draft has replaced.
    this.#form._setState({ data: JSON.parse(JSON.stringify(data)) as unknown, initialData: this.#initial });
    await this.#settle();
    if (JSON.stringify(this.#form._getSubmitData()) !== seen) throw new Error(texts.form.recomputed);
  }

  #draft(): Draft {
    const chosen = [...this.#files.getAllFiles().values()].flat().filter((file) => !isUploaded(file));
    return {
      data: changedEntries(this.#form._getState().data, this.#initial),
      fileNames: chosen.map(({ name }) => name),
    };
  }

  /** Computed fields change the data as soon as the form opens, so changes count from the person's first action. */
  #followEdits(onEdit: FormListeners['onEdit']): void {
    let last: string | undefined;
    for (const type of ['pointerdown', 'keydown', 'input', 'click']) {
      const begin = () => void (last ??= JSON.stringify(this.#draft()));
      this.container.addEventListener(type, begin, { capture: true, signal: this.#closed.signal });
    }
    this.#form.on('changed', () => {
      if (last === undefined) return;
      const draft = this.#draft();
      const text = JSON.stringify(draft);
      if (text === last) return;
      last = text;
      onEdit(draft);
    });
  }

  /** Selects and tag lists report their text when they lose the focus, and computed fields follow after the next paint. */
  async #settle(): Promise<void> {
    const focused = document.activeElement;
    if (focused instanceof HTMLElement && this.container.contains(focused)) focused.blur();
    await this.#opened;
    await this.#untilComputed();
  }

  async #untilComputed(): Promise<void> {
    const frames = MAX_SETTLING_FRAMES + computingRoundsOf(this.#schema);
    for (let frame = 0; frame < frames; frame += 1) {
      const { data } = this.#form._getState();
      // The effects of the last change may run just after this frame's callback.
      await nextFrame().then(nextFrame);
      if (this.#form._getState().data === data) return;
    }
  }
}

function maskedNamesOf(variables: FormContent['variables']): readonly string[] {
  return [...variables].filter(([, value]) => value.includes(HIDDEN)).map(([name]) => name);
}

function dataOf(variables: FormContent['variables']): Data {
  return Object.fromEntries(
    [...variables].map(([name, value]) => [name, value === HIDDEN ? null : parseExactly(value)]),
  );
}

function nextFrame(): Promise<void> {
  return new Promise((resolve) => {
    // A tab in the background has no frames.
    if (document.hidden) setTimeout(resolve);
    else requestAnimationFrame(() => setTimeout(resolve));
  });
}
