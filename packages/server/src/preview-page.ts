/** `@grevy/server/preview-page`: the page of `grevy preview`, which shares its files and its content policy with the monitor. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { Pages } from '@grevy/rest/pages';
import { monitorDirectory } from './monitor-directory.js';

/** Responds with the page or one of its files; false for any other address. */
export type PreviewPage = (request: IncomingMessage, response: ServerResponse, pathname: string) => boolean;

export async function readPreviewPage(formOrigins: readonly string[]): Promise<PreviewPage> {
  const pages = await Pages.read(monitorDirectory(), formOrigins);
  return (request, response, pathname) => pages.answerAsPreview(request, response, pathname);
}
