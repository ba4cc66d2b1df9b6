// A worker that opens one long poll through a proxy, and waits until the test kills it. The job type names the protocol.
import { readFileSync } from 'node:fs';
import { request } from 'node:https';
import { GrevyClient } from '@grevy/client';

const { certificateFile, address, url, poll } = JSON.parse(process.argv[2]);

if (poll.type === 'REST') {
  const headers = { 'content-type': 'application/json' };
  const options = { method: 'POST', ca: readFileSync(certificateFile), auth: 'ines:secret', headers };
  request(`${url}/v2/jobs/activation`, options).end(JSON.stringify(poll));
} else {
  const client = new GrevyClient({
    address: `grpcs://${address}`,
    caCertificateFile: certificateFile,
    basicAuth: { username: 'ines', password: 'secret' },
    environment: {},
  });
  for await (const _ of client.activateJobs(poll));
}
