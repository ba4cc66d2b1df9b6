/**
 * Serves the monitor under `/operate`, the task list under `/tasklist` and the admin page under `/admin`. Every address below
 * such a root gets the same HTML page, which calls `/v2` like any other client.
 */
import { readdir, readFile } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { extname, join } from 'node:path';
import { promisify } from 'node:util';
import { constants, gzip } from 'node:zlib';
import { acceptsGzip } from './accepted-encoding.js';
import type { PublicAddress } from './public-address.js';

export const PAGES_ROOT = '/operate';
const FILES = `${PAGES_ROOT}/files/`;
/** The page that asks people to sign in, and then sends them to a page that they may open. */
export const WELCOME_PAGE = 'welcome';
const START_PAGES: Readonly<Record<string, string>> = {
  [PAGES_ROOT]: 'index.html',
  '/tasklist': 'tasklist.html',
  '/admin': 'admin.html',
  [`/${WELCOME_PAGE}`]: 'welcome.html',
};
/** The name of the admin page in Camunda 8.8. */
const OLDER_ADMIN_ROOT = /^\/identity(?=\/|$)/;

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.bpmn': 'application/xml',
};

/**
 * Builds a policy that forbids other hosts, inline scripts and style sheets, and framing. Style attributes are allowed, because
 * the diagram library positions elements with them. Blobs are allowed, because forms preview documents from them.
 * @param formOrigins the other hosts whose images and pages forms may show
 */
const contentSecurityPolicy = (formOrigins: readonly string[]) =>
  [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "style-src-attr 'unsafe-inline'",
    ["img-src 'self' data: blob:", ...formOrigins].join(' '),
    ['frame-src blob:', ...formOrigins].join(' '),
    'object-src blob:',
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; ');

/** Returns the HTML file for this address, or undefined if the address belongs to no page. */
export function startPageOf(pathname: string): string | undefined {
  return Object.entries(START_PAGES).find(([root]) => `${pathname}/`.startsWith(`${root}/`))?.[1];
}

const compressed = promisify(gzip);

class PageFile {
  #gzipped: Promise<Buffer> | undefined;

  constructor(
    readonly contentType: string,
    readonly plain: Buffer,
  ) {}

  /** The gzipped content. It is compressed on first use, because few server starts are followed by a visit to the monitor. */
  get gzipped(): Promise<Buffer> {
    return (this.#gzipped ??= compressed(this.plain, { level: constants.Z_BEST_COMPRESSION }));
  }
}

export class Pages {
  private constructor(
    private readonly files: ReadonlyMap<string, PageFile>,
    private readonly policy: string,
    private readonly firstPage: string,
    private readonly isCopy: () => boolean,
  ) {}

  /**
   * Reads the files of the web pages from a directory.
   * @param checksAccess whether a user may be denied access to a page
   * @param isCopy returns whether the server is a restored copy, which the pages show even before sign-in
   * @throws Error when the directory cannot be read
   */
  static async read(
    directory: string,
    formOrigins: readonly string[],
    checksAccess = false,
    isCopy = () => false,
  ): Promise<Pages> {
    const names = (await readdir(directory)).filter((name) => extname(name) in CONTENT_TYPES);
    const files = names.map(async (name): Promise<[string, PageFile]> => {
      const plain = await readFile(join(directory, name));
      return [name, new PageFile(CONTENT_TYPES[extname(name)] ?? '', plain)];
    });
    const firstPage = checksAccess ? `/${WELCOME_PAGE}` : PAGES_ROOT;
    return new Pages(
      new Map(await Promise.all(files)),
      contentSecurityPolicy(formOrigins),
      firstPage,
      isCopy,
    );
  }

  /** Serves a page or one of its files. Returns false, without responding, if the address names neither. */
  answer(
    request: IncomingMessage,
    response: ServerResponse,
    pathname: string,
    address: PublicAddress,
  ): boolean {
    if (request.method !== 'GET' && request.method !== 'HEAD') return false;
    const target = pathname === '/' ? this.firstPage : pathname.replace(OLDER_ADMIN_ROOT, '/admin');
    if (target !== pathname) {
      response.writeHead(302, { location: address.basePath + target }).end();
      return true;
    }
    const startPage = startPageOf(pathname);
    if (startPage === undefined) return false;
    this.#serve(request, response, pathname, startPage);
    return true;
  }

  /** Serves the page of `grevy preview` at `/`, or one of its files. Returns false, without responding, for any other address. */
  answerAsPreview(request: IncomingMessage, response: ServerResponse, pathname: string): boolean {
    if (pathname !== '/' && !pathname.startsWith(FILES)) return false;
    this.#serve(request, response, pathname, 'preview.html');
    return true;
  }

  #serve(request: IncomingMessage, response: ServerResponse, pathname: string, startPage: string): void {
    const isFile = pathname.startsWith(FILES);
    const file = this.files.get(isFile ? pathname.slice(FILES.length) : startPage);
    if (file === undefined)
      response.writeHead(404, { 'content-type': 'text/plain' }).end('There is no such file.\n');
    else void send(request, response, isFile ? file : this.#startPage(file, pathname), isFile, this.policy);
  }

  #startPage({ contentType, plain }: PageFile, pathname: string): PageFile {
    const html = withRelativeLinks(plain.toString(), pathname);
    return new PageFile(
      contentType,
      Buffer.from(this.isCopy() ? html.replace('<html', '$& data-copy') : html),
    );
  }
}

/** Makes the page's links relative, so that it finds its files and the API under any prefix that a proxy strips. */
function withRelativeLinks(html: string, pathname: string): string {
  const root = `.${'/..'.repeat(pathname.split('/').length - 2)}`;
  return html.replace(/ (?:href|src)="(?=\/)/g, `$&${root}`);
}

async function send(
  request: IncomingMessage,
  response: ServerResponse,
  file: PageFile,
  isFile: boolean,
  policy: string,
): Promise<void> {
  const isCompressed = acceptsGzip(request);
  const body = isCompressed ? await file.gzipped : file.plain;
  response.writeHead(200, {
    'content-type': file.contentType,
    'content-length': body.length,
    // Files can be cached for ever, because their names change with their content. The start page, which lists those names,
    // cannot.
    'cache-control': isFile ? 'public, max-age=31536000, immutable' : 'no-cache',
    'content-security-policy': policy,
    'referrer-policy': 'same-origin',
    vary: 'accept-encoding',
    ...(isCompressed ? { 'content-encoding': 'gzip' } : {}),
  });
  response.end(request.method === 'HEAD' ? undefined : body);
}
