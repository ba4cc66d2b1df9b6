/** The requests that a gateway sends to a broker's built-in storage. They are sent as JSON, so bytes are in base64. */
import {
  OBJECT_FOLDERS,
  OBJECT_NAME,
  type ObjectFolder,
  type ObjectStorage,
  StorageError,
} from '@grevy/rest';

export type StorageRequest = { readonly folder: ObjectFolder } & (
  | { readonly method: 'create'; readonly name: string; readonly bytes: string }
  | { readonly method: 'read'; readonly name: string }
  | { readonly method: 'remove'; readonly name: string; readonly expected: string | undefined }
  | { readonly method: 'list' }
  | { readonly method: 'check-space' }
);

export interface StorageResponse {
  readonly isCreated?: boolean;
  readonly bytes?: string | undefined;
  readonly names?: readonly string[];
  /** The reason why the broker has no space for documents. */
  readonly full?: string;
}

export async function answerStorageRequest(
  storage: ObjectStorage,
  request: StorageRequest,
): Promise<StorageResponse> {
  const { folder } = request;
  if (!OBJECT_FOLDERS.includes(folder) || ('name' in request && !OBJECT_NAME.test(request.name))) {
    throw new Error('was asked for an object that no document store has');
  }
  switch (request.method) {
    case 'check-space':
    case 'create':
      try {
        storage.checkSpace?.();
        if (request.method === 'check-space') return {};
        return {
          isCreated: await storage.create(folder, request.name, Buffer.from(request.bytes, 'base64')),
        };
      } catch (error) {
        if (error instanceof StorageError && error.reason === 'full') return { full: error.message };
        throw error;
      }
    case 'read': {
      const bytes = await storage.read(folder, request.name);
      return { bytes: bytes?.toBase64() };
    }
    case 'remove': {
      const { name, expected } = request;
      await storage.remove(
        folder,
        name,
        expected === undefined ? undefined : Buffer.from(expected, 'base64'),
      );
      return {};
    }
    case 'list':
      return { names: await storage.list(folder) };
  }
}
