/** Reads the resources that a test deploys: files and folders by path, or content in memory. */
import { findModelFiles } from '@grevy/client';
import { messageOf } from '@grevy/protocol/message-of';
import { isGenericFile, resourceNameOfFile } from '@grevy/protocol/resource-name';
import { readFileSync } from 'node:fs';
import { basename, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

/**
 * A file or a folder, by its path from the current directory or by a URL such as `new URL('./order.bpmn', import.meta.url)`,
 * or content. A folder stands for all processes, decisions, forms and RPA scripts below it, and the files that they link.
 */
export type TestResource = string | URL | { readonly name: string; readonly content: string | Uint8Array };

export interface ReadResource {
  readonly name: string;
  readonly content: Uint8Array;
  /** The file's path, which is absent if the test has supplied the content. */
  readonly path?: string;
}

/** Reads a resource. A single file is named by its base name, and the models in a folder by their paths within that folder. */
export async function readResources(resource: TestResource): Promise<readonly ReadResource[]> {
  if (typeof resource === 'string' || resource instanceof URL) {
    const path = pathOf(resource);
    return (await findModelFiles(path)).map((file) => {
      const content = contentOf(file);
      const name = resourceNameOfFile(file, content);
      const isAlone = file === path || isGenericFile(file, content);
      return { name: isAlone ? basename(name) : relative(path, name), content, path: file };
    });
  }
  const { name, content } = resource;
  return [{ name, content: typeof content === 'string' ? Buffer.from(content) : content }];
}

/** Reads synchronously, because each test reads all its models, and the thread pool makes that several times as costly. */
function contentOf(file: string): Uint8Array {
  try {
    return readFileSync(file);
  } catch (cause) {
    throw new Error(`${file} cannot be read: ${messageOf(cause)}`, { cause });
  }
}

export function pathOf(file: string | URL): string {
  return file instanceof URL ? fileURLToPath(file) : file;
}
