// Which file of the web pages each address leads to.
import { mockServer } from '@grevy/test-support/mocks/mock-s3';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { expect, test } from 'vitest';
import { Pages } from '../src/http/pages.js';

const NOT_A_PAGE = 418;

test.each([
  ['GET /operate/instances/7', 200, 'monitor'],
  ['GET /tasklist', 200, 'tasks'],
  ['HEAD /tasklist', 200, ''],
  ['GET /operate/files/main.js', 200, 'script'],
  ['GET /operate/files/missing.js', 404, 'There is no such file.\n'],
  ['GET /operate/files/main.map', 404, 'There is no such file.\n'],
  ['GET /', 302, '/base/operate'],
  ['GET /identity/users', 302, '/base/admin/users'],
  ['GET /tasklists', NOT_A_PAGE, ''],
  ['POST /tasklist', NOT_A_PAGE, ''],
])('%s gets %i', async (line, status, text) => {
  const files = { 'index.html': 'monitor', 'tasklist.html': 'tasks', 'main.js': 'script', 'main.map': 'map' };
  const pages = await Pages.read(directoryWith(files), []);
  const { url } = await mockServer((response, request) => {
    if (!pages.answer(request, response, request.url, { basePath: '/base' }))
      response.writeHead(NOT_A_PAGE).end();
  });
  const [method, path] = line.split(' ');

  const response = await fetch(url + path, { method, redirect: 'manual' });

  expect([response.status, response.headers.get('location') ?? (await response.text())]).toEqual([
    status,
    text,
  ]);
});
