/**
 * Shows the documents of a form, each with its name and a link. The form-js preview has neither, and is so tall that it pushes
 * the fields off the screen, so it opens only on request.
 */
import {
  DocumentPreview,
  FilePicker,
  FormContext,
  Label,
  LocalExpressionContext,
  useExpressionEvaluation,
} from '@bpmn-io/form-js-viewer';
import type { ComponentChild } from 'preact';
import { useContext, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { texts } from '../../texts/texts.js';
import { mountDocumentLink } from '../../values/document-link.js';
import { hasAddress } from '../../values/document-parts.js';
import { addressOf, expectedReferenceOf, fileNameOf, isUploaded } from '../documents.js';
import { type Data, isData, listOf, valueAt } from '../schema.js';
import type { FileRegistry } from './bound-field.js';
import type { FieldProps } from './field.js';

type PreviewProps = FieldProps<{ readonly id: string; readonly dataSource?: string }>;

interface Services {
  getService(name: 'fileRegistry'): FileRegistry;
}

const Scope = LocalExpressionContext.Provider;

export function DocumentsField(props: PreviewProps) {
  const { field, domId } = props;
  const documents = listOf(useExpressionEvaluation(field.dataSource ?? ''));
  if (documents.length === 0) return <DocumentPreview {...props} />;
  return (
    <div class="fjs-form-field" role="group" aria-labelledby={`${domId}-label`}>
      <Label id={`${domId}-label`} label={field.label} />
      {documents.map(
        (document, index) =>
          isData(document) &&
          hasAddress(document) && (
            <DocumentRow key={`${index} ${addressOf(document)}`} document={document}>
              <Scope value={{ data: { document }, this: undefined, parent: undefined, i: undefined }}>
                <DocumentPreview
                  {...props}
                  domId={`${domId}-${index}`}
                  field={{ ...field, label: '', dataSource: '=[document]' }}
                />
              </Scope>
            </DocumentRow>
          ),
      )}
    </div>
  );
}

DocumentsField.config = DocumentPreview.config;

/** Renders a file picker, and lists its files. If the picker is editable, each file can be removed. */
export function FilePickerField(props: Parameters<typeof FilePicker>[0]) {
  const services: Services = useContext(FormContext);
  const registry = services.getService('fileRegistry');
  const key = String(props.value);
  const files = registry.getFiles(key);
  const isLocked = props.readonly || props.disabled;
  const setFiles = (changed: readonly File[]) => {
    registry.setFiles(key, changed);
    props.onChange({ value: key });
  };
  // form-js would replace all files by the chosen ones, and remove them all if the person closes the dialog without a choice.
  const onChoose = (event: Event) => {
    event.stopPropagation();
    const input = event.target;
    if (!(input instanceof HTMLInputElement) || !input.files?.length) return;
    const chosen = [...input.files];
    const isKept = (file: File) => input.multiple && !chosen.some((each) => isSameFile(each, file));
    setFiles([...files.filter(isKept), ...chosen]);
  };
  return (
    <div class={isLocked ? 'form-files locked' : 'form-files'} onChangeCapture={onChoose}>
      <FilePicker {...props} />
      {files.map((file, index) => {
        const document = expectedReferenceOf(file);
        const removal = !isLocked && (
          <button
            type="button"
            aria-label={texts.documents.removeOne(file.name)}
            onClick={() => setFiles(files.filter((each) => each !== file))}
          >
            {texts.documents.remove}
          </button>
        );
        return isUploaded(file) ? (
          <DocumentRow key={`${index} ${addressOf(document)}`} document={document} action={removal} />
        ) : (
          <div class="form-document" key={index}>
            <ChosenFile file={file} />
            {removal}
          </div>
        );
      })}
    </div>
  );
}

FilePickerField.config = FilePicker.config;

function isSameFile(one: File, other: File): boolean {
  return one.name === other.name && one.size === other.size && one.lastModified === other.lastModified;
}

/** A link to a file that is not uploaded yet. Its type is neutral, so that a browser never runs it as a page of this origin. */
function ChosenFile({ file }: { file: File }) {
  const address = useMemo(
    () => URL.createObjectURL(new Blob([file], { type: 'application/octet-stream' })),
    [file],
  );
  useLayoutEffect(() => () => URL.revokeObjectURL(address), [address]);
  return (
    <span class="document">
      <a class="link" href={address} download={file.name} data-outside>
        <bdi>{file.name}</bdi>
      </a>
    </span>
  );
}

interface DocumentRowProps {
  readonly document: Data;
  readonly action?: ComponentChild;
  readonly children?: ComponentChild;
}

function DocumentRow({ document, action, children: preview }: DocumentRowProps) {
  const [isOpen, setOpen] = useState(false);
  const [isBroken, setBroken] = useState(false);
  const link = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => (link.current === null ? undefined : mountDocumentLink(link.current, document)), []);
  const type = String(valueAt(document, ['metadata', 'contentType'])).toLowerCase();
  const isImage = type.startsWith('image/') && hasAddress(document) && !isBroken;
  // The browsers of many phones cannot show a PDF inside a page.
  const canPreview = isImage || (type === 'application/pdf' && navigator.pdfViewerEnabled);
  return (
    <>
      <div class="form-document">
        <span ref={link} />
        {isImage && (
          <img
            src={addressOf(document)}
            alt={fileNameOf(document)}
            loading="lazy"
            onError={() => setBroken(true)}
          />
        )}
        {preview !== undefined && canPreview && (
          <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
            {isOpen ? texts.close : texts.documents.preview}
          </button>
        )}
        {action}
      </div>
      {isOpen && preview}
    </>
  );
}
