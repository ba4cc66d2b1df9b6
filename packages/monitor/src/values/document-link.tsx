/** A document as a link with its file name and size, or with the reason why it cannot be opened. */
import { render } from 'preact';
import { useContext, useState } from 'preact/hooks';
import { addressOf, fileNameOf } from '../forms/documents.js';
import { type Data, valueAt } from '../forms/schema.js';
import { Icon } from '../parts/icon.js';
import { CurrentUser } from '../sign-in/permissions.js';
import { texts } from '../texts/texts.js';
import { hasAddress } from './document-parts.js';

const SIZE_UNITS = ['B', 'kB', 'MB', 'GB'];

export function DocumentLink({ document }: { document: Data }) {
  const [failure, setFailure] = useState<string>();
  const mayRead = useMayReadDocuments();
  const name = fileNameOf(document);
  const size = sizeText(Number(valueAt(document, ['metadata', 'size']) ?? NaN));
  const isExpired = Date.parse(String(valueAt(document, ['metadata', 'expiresAt']))) < Date.now();
  const obstacle = !hasAddress(document)
    ? texts.documents.gone
    : isExpired
      ? texts.documents.expired
      : mayRead
        ? undefined
        : texts.missingPermission('DOCUMENT', 'READ', undefined);
  const open = (event: MouseEvent) => {
    event.preventDefault();
    void download(addressOf(document), name).then(setFailure);
  };
  const problem = obstacle ?? failure;
  return (
    <span class="document">
      <Icon name="file" size={13} />
      {obstacle === undefined ? (
        <a class="link" href={addressOf(document)} download={name} onClick={open}>
          <bdi>{name}</bdi>
        </a>
      ) : (
        <bdi>{name}</bdi>
      )}
      {size !== undefined && <span class="soft size"> {size}</span>}
      {problem !== undefined && (
        <span class="problem" role={obstacle === undefined ? 'alert' : undefined}>
          {' '}
          {problem}
        </span>
      )}
    </span>
  );
}

/**
 * Renders a document link into an element of a form field. Those fields use another version of Preact, so they cannot include the
 * component directly.
 * @returns a function that removes the link
 */
export function mountDocumentLink(place: HTMLElement, document: Data): () => void {
  render(<DocumentLink document={document} />, place);
  return () => render(null, place);
}

/**
 * Downloads a document. It first probes the URL with `fetch`, because a browser does not tell the page why a download has failed.
 * @returns the error message, or undefined on success
 */
async function download(address: string, fileName: string): Promise<string | undefined> {
  const response = await fetch(address).catch(() => undefined);
  await response?.body?.cancel();
  if (response?.status === 403) return texts.missingPermission('DOCUMENT', 'READ', undefined);
  if (response?.status === 404) return texts.documents.gone;
  if (response?.ok !== true) return texts.documents.failed;
  Object.assign(globalThis.document.createElement('a'), { href: address, download: fileName }).click();
  return undefined;
}

function sizeText(bytes: number): string | undefined {
  if (!Number.isSafeInteger(bytes) || bytes < 0) return undefined;
  const power = Math.min(SIZE_UNITS.length - 1, Math.floor(Math.log10(Math.max(1, bytes)) / 3));
  const size = bytes / 1_000 ** power;
  return `${size.toLocaleString(texts.language, { maximumFractionDigits: size < 10 ? 1 : 0 })} ${SIZE_UNITS[power] ?? ''}`;
}

/**
 * Whether the user may open documents. Users who may read user tasks may also open the documents whose references they see
 * (spec 32 §4).
 */
function useMayReadDocuments(): boolean {
  const permissions = useContext(CurrentUser)?.permissions;
  return (
    permissions?.some(
      ({ resourceType, permissionType }) =>
        permissionType === 'READ' && ['DOCUMENT', 'USER_TASK'].includes(resourceType),
    ) ?? true
  );
}
