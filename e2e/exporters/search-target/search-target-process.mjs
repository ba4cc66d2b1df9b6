// A search server that answers at once and keeps the requests with documents in a file, in a process that can be killed.
// Arguments: the file. It prints its port, then the number of documents in each request that it has kept.
import { appendFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const file = process.argv[2];
// A request that was being written when the process before was killed ends here.
appendFileSync(file, '\n');

const server = createServer((request, response) => {
  void text(request).then(
    (body) => {
      if (request.url.startsWith('/_bulk')) {
        appendFileSync(file, body);
        console.log(body.split('\n').length >> 1);
      }
      response.end('{"acknowledged":true,"errors":false}');
    },
    // The exporter was killed while it sent.
    () => undefined,
  );
});
server.listen(0, '127.0.0.1', () => console.log(server.address().port));
// A test that was killed leaves no process behind.
process.stdin.resume().on('end', () => process.exit());
