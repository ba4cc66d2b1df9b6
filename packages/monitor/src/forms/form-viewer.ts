/** A form on the page. It is loaded, and form-js with it, when a form opens (ADR 139). */
import { HIDDEN } from '@grevy/api/search';
import { Form } from '@bpmn-io/form-js-viewer';
import { parseExactly } from '../server/json-text.js';
import { texts } from '../texts/texts.js';
import { expectedReferenceOf, isUploaded, placeholderOf, referenceOf } from './documents.js';
import { changedEntries, changedVariables, formInputOf } from './form-data.js';
import { FormFailure } from './form-failure.js';
import { namesIn } from './form-feel.js';
import { replaceFields, servicesOf, translateImport } from './form-services.js';
import { withMaskedFields } from './masked-fields.js';
import type { Component, Data } from './schema.js';

export interface FormContent {
  /** JSON text. Undefined if the model names a form that is not deployed. */
  readonly schema: string | undefined;
  /** The JSON text of each variable. */
  readonly variables: ReadonlyMap<string, string>;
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

/** Listeners of form-js have the priority 1000. */
const AFTER_FORM_JS = 1;
/** Computed fields settle within a few frames, unless they never do, as one with the present time. */
const MAX_SETTLING_FRAMES = 10;

export class FormViewer {
  readonly #form: Form;
  readonly #schema: Component;
  readonly #original: Data;
  readonly #maskedNames: ReadonlySet<string>;
  readonly #closed = new AbortController();
  #initial: Data = {};
  #isCollecting = false;

  /** @throws Error for a missing schema, and for a schema or a variable that is no JSON */
  constructor(
    private readonly container: HTMLElement,
    { schema, variables }: FormContent,
  ) {
    if (schema === undefined) throw new FormFailure(texts.form.missing);
    const entries = [...variables];
    this.#maskedNames = new Set(entries.filter(([, value]) => value === HIDDEN).map(([name]) => name));
    // With null as the original, an untouched field counts as unchanged and is not submitted.
    this.#original = Object.fromEntries(
      entries.map(([name, value]) => [name, value === HIDDEN ? null : parseExactly(value)]),
    );
    this.#schema = withMaskedFields(
      // Some editors begin a file with a byte order mark, and forms that are written by hand may lack their type.
      { type: 'default', ...(JSON.parse(schema.trimStart()) as Partial<Component>) },
      this.#maskedNames,
      texts.form.masked,
      ({ expression = '' }) => namesIn(expression.slice(1)),
    );
    const options = {
      container,
      // Otherwise the last 300 ms of typing are missing from drafts and submissions.
      debounce: false,
      additionalModules: [servicesOf(this.#schema)],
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
    replaceFields(this.#form, onFailure);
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
    this.#followEdits(onEdit);
    // Hidden fields are known only after the form is drawn.
    const report = () =>
      void nextFrame().then(() => {
        if (!this.#closed.signal.aborted) onChange(this);
      });
    this.#form.on('changed', report);
    report();
    this.#form.on('submit', () => {
      if (!this.#isCollecting) onSubmit();
    });
  }

  setReadOnly(isReadOnly: boolean): void {
    this.#form.setProperty('readOnly', isReadOnly);
  }

  /**
   * Validates the form and uploads its files.
   * @returns the variables that have changed
   * @throws Error with a text for the person
   */
  async collect(): Promise<Data> {
    const { data, files } = await this.validate();
    const current: Data = structuredClone(this.#form._getState().data);
    const documents = new Map<string, readonly Data[]>();
    for (const [key, picked] of files) documents.set(key, await Promise.all(picked.map(referenceOf)));
    return this.#changedVariables(current, data, documents);
  }

  /** The variables that `collect` would give now. Nothing is validated or uploaded. */
  pendingVariables(): Data {
    const documents = new Map(
      [...this.#files.getAllFiles()].map(([key, picked]) => [key, picked.map(expectedReferenceOf)]),
    );
    return this.#changedVariables(this.#form._getState().data, this.#form._getSubmitData(), documents);
  }

  /** @throws Error with a text for the person, after the invalid fields are marked */
  async validate(): Promise<ReturnType<Form['submit']>> {
    await this.#settle();
    this.#isCollecting = true;
    let result: ReturnType<Form['submit']>;
    try {
      result = this.#form.submit();
    } finally {
      this.#isCollecting = false;
    }
    if (Object.keys(result.errors).length > 0) {
      await nextFrame();
      this.container
        .querySelector<HTMLElement>('.fjs-has-errors :is(input:not([type=file]), textarea, button)')
        ?.focus();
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

  #changedVariables(
    current: Data,
    submitted: unknown,
    documents: ReadonlyMap<string, readonly Data[]>,
  ): Data {
    const stages = { original: this.#original, initial: this.#initial, current, submitted };
    return changedVariables(this.#schema, stages, documents);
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
    for (let frame = 0; frame < MAX_SETTLING_FRAMES; frame += 1) {
      const { data } = this.#form._getState();
      await nextFrame();
      if (this.#form._getState().data === data) return;
    }
  }
}

function nextFrame(): Promise<void> {
  return new Promise((resolve) => {
    // A tab in the background has no frames.
    if (document.hidden) setTimeout(resolve);
    else requestAnimationFrame(() => setTimeout(resolve));
  });
}
