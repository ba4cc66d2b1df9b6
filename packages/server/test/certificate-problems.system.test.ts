// When a certificate of a served chain is a problem.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { hasOpenssl, makeCertificate } from '@grevy/test-support/network/certificates';
import { certificateProblems } from '../src/problems/broker-problems.js';
import { ServedCertificates } from '../src/served-certificates.js';

const dayMs = (day: number) => Date.UTC(2030, 0, 1 + day);
const dayText = (day: number) => new Date(dayMs(day)).toISOString().replaceAll(/[-T:]|\.000/g, '');

// A chain has the first and the last day of each certificate, counted from today.
test.skipIf(!hasOpenssl).each([
  ['a new certificate for six days', '0..6', ''],
  ['one whose renewal is just due', '-4..2', ''],
  ['one that was not renewed', '-5..1', 'The certificate'],
  ['a root in the last of its ten years', '0..90 -3300..350', ''],
  ['an intermediate that expires tomorrow', '0..90 -900..1', 'A CA certificate in the chain'],
  ['a new intermediate that expires long before the renewal', '0..90 0..1', 'A CA certificate in the chain'],
])('%s (%s) gives "%s"', async (_, days, expected) => {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-chain-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const lives = days.split(' ').map((life) => life.split('..').map(Number));
  const certificateChain = Buffer.concat(
    lives.map((life, index) => {
      const [validFrom, validUntil] = life.map(dayText);
      return makeCertificate(join(directory, `c${index}`), { host: 'DNS:a.example', validFrom, validUntil })
        .cert;
    }),
  );
  const file = join(directory, 'chain.pem');
  const served = new ServedCertificates();
  served.addClientPort('rest', { tlsKeys: () => ({ certificateChain }) });
  served.addClusterPort(async () => ({ server: { certificateExpiresMs: dayMs(lives[0][1]) } }), file);
  // The cluster port keeps its chain when it cannot load a changed file.
  for (const content of [certificateChain, 'half a file']) {
    writeFileSync(file, content);
    const problems = await certificateProblems(served, 'broker 0', dayMs(0));
    expect(problems.map(({ message }) => message.split(' of the ')[0])).toEqual(
      expected ? [expected, expected] : [],
    );
  }
});
