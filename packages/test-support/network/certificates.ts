// Certificates that servers of tests show, good and bad ones, made with openssl.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';

export const hasOpenssl = spawnSync('openssl', ['version']).status === 0;

export interface Certificate {
  readonly key: Buffer;
  readonly cert: Buffer;
}

export interface CertificateOptions {
  /** As certificates say it: `IP:127.0.0.1`, `DNS:search.example`. */
  readonly host: string;
  /** In the form `20200101000000Z`. */
  readonly validUntil?: string;
  readonly validFrom?: string;
}

/** `req -x509` can make no certificate that has expired. */
const AUTHORITY = `[ca]
default_ca = own
[own]
database = index.txt
serial = serial.txt
new_certs_dir = .
default_md = sha256
policy = any
copy_extensions = copy
[any]
commonName = supplied
`;

/** A certificate that is its own authority. @param directory a new one, for the files */
export function makeCertificate(
  directory: string,
  { host, validFrom = '20190101000000Z', validUntil = '20990101000000Z' }: CertificateOptions,
): Certificate {
  mkdirSync(directory);
  writeFileSync(join(directory, 'authority.cnf'), AUTHORITY);
  writeFileSync(join(directory, 'index.txt'), '');
  writeFileSync(join(directory, 'serial.txt'), '01');
  const openssl = (...args: readonly string[]) => {
    execFileSync('openssl', args, { cwd: directory, stdio: 'ignore' });
  };
  const newKey = [
    '-newkey',
    'ec',
    '-pkeyopt',
    'ec_paramgen_curve:prime256v1',
    '-nodes',
    '-keyout',
    'key.pem',
  ];
  // Authorities are told apart by their names.
  const subject = ['-subj', `/CN=${basename(directory)}`, '-addext', `subjectAltName=${host}`];
  openssl('req', '-new', ...newKey, ...subject, '-out', 'request.pem');
  const validity = ['-startdate', validFrom, '-enddate', validUntil];
  const signing = ['-selfsign', '-config', 'authority.cnf', '-in', 'request.pem', '-keyfile', 'key.pem'];
  openssl('ca', '-batch', '-notext', ...signing, ...validity, '-out', 'certificate.pem');
  return {
    key: readFileSync(join(directory, 'key.pem')),
    cert: readFileSync(join(directory, 'certificate.pem')),
  };
}
