/**
 * The component that shows a deployed form in the task list and the monitor. Once the form is open, updates from the server never
 * reset it.
 */
import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { messageOf } from '@grevy/protocol/message-of';
import { BASE_PATH } from '../base-path.js';
import { texts } from '../texts/texts.js';
import { FormFailure } from './form-failure.js';
import type { Draft, FormContent, FormListeners, FormViewer, SendForm } from './form-viewer.js';

interface FormViewProps extends Partial<Pick<FormListeners, 'onOpen' | 'onEdit' | 'onChange' | 'onSubmit'>> {
  readonly content: FormContent;
  /** A ref that holds the form's viewer while the form is open. */
  readonly viewer: RefObject<FormViewer | null>;
  /** The draft to restore. It is read only once, when the form opens. */
  readonly draft?: Draft | undefined;
  readonly isReadOnly?: boolean;
  /** Called when the form appears or disappears. The caller must disable its submit button while the form is not open. */
  readonly onOpenChange: (isOpen: boolean) => void;
}

type Opening = Pick<FormViewProps, 'content' | 'draft'>;

export function FormView(props: FormViewProps) {
  const [reopened, setReopened] = useState<Opening & { readonly count: number }>();
  const reopen = (opening: Opening) => setReopened({ ...opening, count: (reopened?.count ?? 0) + 1 });
  return <OpenForm key={reopened?.count} {...props} {...reopened} onReopen={reopen} />;
}

interface OpenFormProps extends FormViewProps {
  /** How often the form has been opened again to show the changes of others. */
  readonly count?: number;
  readonly onReopen: (opening: Opening) => void;
}

function OpenForm(props: OpenFormProps) {
  const { content, viewer, draft, isReadOnly = false, onOpenChange } = props;
  const entered = useRef(draft);
  const box = useRef<HTMLDivElement>(null);
  const latest = useRef(props);
  latest.current = props;
  const [isOpen, setOpen] = useState(false);
  const [failure, setFailure] = useState<{ readonly error: unknown }>();
  const [syntaxError, setSyntaxError] = useState<string>();
  const [isDraftOutdated, setDraftOutdated] = useState(false);
  const [hasChangedFields, setChangedFields] = useState(false);
  const [rejections, setRejections] = useState(0);
  const blockedHosts = useBlockedHosts();

  useEffect(() => {
    let isGone = false;
    let opened: FormViewer | undefined;
    const open = async () => {
      const [{ FormViewer }] = await Promise.all([import('./form-viewer.js'), loadStyles()]).catch(() => {
        throw new FormFailure(texts.form.notLoaded);
      });
      if (isGone || box.current === null) return;
      opened = new FormViewer(box.current, content);
      await opened.open(draft, {
        onEdit: (edited) => {
          entered.current = edited;
          latest.current.onEdit?.(edited);
        },
        onOpen: (shown) => latest.current.onOpen?.(shown),
        onChange: (changed) => latest.current.onChange?.(changed),
        onSubmit: () => latest.current.onSubmit?.(),
        onOutdatedDraft: () => setDraftOutdated(true),
        onChangedFields: () => setChangedFields(true),
        onOutdated: () => setRejections((count) => count + 1),
        onInvalidExpression: (message) => setSyntaxError((first) => first ?? message),
        onFailure: (error) => setFailure({ error }),
      });
      viewer.current = opened;
      setOpen(true);
    };
    open().catch((error: unknown) => setFailure({ error }));
    return () => {
      isGone = true;
      if (viewer.current === opened) viewer.current = null;
      opened?.close();
    };
  }, []);
  useLayoutEffect(() => {
    onOpenChange(isOpen && failure === undefined);
    return () => onOpenChange(false);
  }, [isOpen, failure]);
  useLayoutEffect(() => viewer.current?.setReadOnly(isReadOnly), [isOpen, isReadOnly]);
  useEffect(() => {
    if (!isOpen || props.count === undefined) return;
    const mark = box.current?.querySelector('.form-changed');
    mark?.scrollIntoView({ block: 'center' });
    mark?.querySelector<HTMLElement>('input, textarea, button')?.focus({ preventScroll: true });
  }, [isOpen]);
  const showChanges = async () => {
    const variables = (await content.reload?.()) ?? content.variables;
    props.onReopen({ content: { ...content, variables }, draft: entered.current });
  };

  return (
    <div class="form" aria-busy={!isOpen && failure === undefined}>
      {failure !== undefined && <Failure error={failure.error} />}
      {rejections > 0 && <Outdated key={rejections} onShowChanges={showChanges} />}
      {rejections === 0 && (hasChangedFields || isDraftOutdated) && (
        <p class="form-warning" role="status">
          {hasChangedFields && texts.form.changed.fields} {isDraftOutdated && texts.form.outdatedDraft}
        </p>
      )}
      {blockedHosts.length > 0 && <p class="form-blocked">{texts.form.blocked(blockedHosts.join(', '))}</p>}
      {syntaxError !== undefined && (
        <div class="form-blocked">
          <p>{texts.form.invalidExpression}</p>
          <TechnicalDetails text={syntaxError} />
        </div>
      )}
      <div ref={box} hidden={failure !== undefined} />
    </div>
  );
}

function Outdated({ onShowChanges }: { readonly onShowChanges: () => Promise<void> }) {
  const button = useRef<HTMLButtonElement>(null);
  const [hasFailed, setFailed] = useState(false);
  useEffect(() => button.current?.focus(), []);
  return (
    <div class="form-failure form-outdated" role="alert">
      <p>
        {texts.form.outdated} {hasFailed && texts.problems.unreachable}
      </p>
      <button ref={button} type="button" onClick={() => void onShowChanges().catch(() => setFailed(true))}>
        {texts.form.changed.show}
      </button>
    </div>
  );
}

function Failure({ error }: { readonly error: unknown }) {
  const isTranslated = error instanceof FormFailure;
  return (
    <div class="form-failure" role="alert">
      <p>{texts.form.broken(isTranslated ? error.message : texts.form.defective)}</p>
      {!isTranslated && <TechnicalDetails text={messageOf(error)} />}
    </div>
  );
}

/** Shows a library's untranslated error message in a collapsed section, for the author of the form. */
function TechnicalDetails({ text }: { readonly text: string }) {
  return (
    <details>
      <summary>{texts.form.technicalDetails}</summary>
      <p lang="en">{text}</p>
    </details>
  );
}

/**
 * Validates the open form and sends its variables.
 * @throws the error of `send`, or an Error with a message that can be shown to the user
 */
export function submitForm<Result>(
  { current }: RefObject<FormViewer | null>,
  send: SendForm<Result>,
): Promise<Result> {
  return current === null ? Promise.reject(new Error(texts.form.notOpen)) : current.submit(send);
}

/** Returns the hosts whose images and frames the content security policy has blocked. */
function useBlockedHosts(): readonly string[] {
  const [hosts, setHosts] = useState<readonly string[]>([]);
  useEffect(() => {
    const note = ({ blockedURI }: SecurityPolicyViolationEvent) => {
      if (!/^https?:/.test(blockedURI)) return;
      setHosts((known) => [...new Set([...known, new URL(blockedURI).host])].sort());
    };
    document.addEventListener('securitypolicyviolation', note);
    return () => document.removeEventListener('securitypolicyviolation', note);
  }, []);
  return hosts;
}

let styles: Promise<void> | undefined;

function loadStyles(): Promise<void> {
  return (styles ??= new Promise((resolve) => {
    const link = document.createElement('link');
    link.rel = 'stylesheet';
    link.href =
      BASE_PATH + (document.querySelector<HTMLMetaElement>('meta[name=form-styles]')?.content ?? '');
    link.onload = () => resolve();
    link.onerror = () => {
      // The form also works without its styles. The next form that opens tries to load them again.
      styles = undefined;
      resolve();
    };
    document.head.append(link);
  }));
}
