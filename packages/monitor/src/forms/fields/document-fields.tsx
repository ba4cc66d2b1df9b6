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
import { useContext, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { texts } from '../../texts/texts.js';
import { mountDocumentLink } from '../../values/document-link.js';
import { hasAddress } from '../../values/document-parts.js';
import { addressOf, expectedReferenceOf, fileNameOf, isUploaded } from '../documents.js';
import { type Data, isData, listOf, valueAt } from '../schema.js';
import type { FieldProps } from './field.js';

type PreviewProps = FieldProps<{ readonly id: string; readonly dataSource?: string }>;

interface Services {
  getService(name: 'fileRegistry'): { getFiles(key: unknown): readonly File[] };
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

/** Renders a file picker. If the picker is read-only or disabled, it lists the uploaded documents. */
export function FilePickerField(props: Parameters<typeof FilePicker>[0]) {
  const files = useFiles(props.value);
  const isListed = (props.readonly || props.disabled) && files.every(isUploaded);
  const documents = isListed ? files.map(expectedReferenceOf).filter(hasAddress) : [];
  return (
    <div class="form-files">
      <FilePicker {...props} />
      {documents.map((document, index) => (
        <DocumentRow key={`${index} ${addressOf(document)}`} document={document} />
      ))}
    </div>
  );
}

FilePickerField.config = FilePicker.config;

function useFiles(key: unknown): readonly File[] {
  const services: Services = useContext(FormContext);
  return services.getService('fileRegistry').getFiles(key);
}

function DocumentRow({ document, children: preview }: { document: Data; children?: ComponentChild }) {
  const [isOpen, setOpen] = useState(false);
  const [isBroken, setBroken] = useState(false);
  const link = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => (link.current === null ? undefined : mountDocumentLink(link.current, document)), []);
  const type = String(valueAt(document, ['metadata', 'contentType'])).toLowerCase();
  const isImage = type.startsWith('image/') && !isBroken;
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
      </div>
      {isOpen && preview}
    </>
  );
}
