// `npm run dev`: generates the passwords at the first start.
import { randomBytes } from 'node:crypto';
import { existsSync, writeFileSync } from 'node:fs';
import { develop } from './develop.mjs';

const PASSWORDS = '.dev/passwords.env';

if (!existsSync(PASSWORDS)) {
  const lines = ['ADMIN', 'APPLICATION', 'PEOPLE'].map(
    (name) => `${name}_PASSWORD=${randomBytes(9).toString('base64url')}\n`,
  );
  writeFileSync(PASSWORDS, lines.join(''), { mode: 0o600 });
}
process.loadEnvFile(PASSWORDS);
const { ADMIN_PASSWORD, APPLICATION_PASSWORD, PEOPLE_PASSWORD } = process.env;

void develop(
  { CAMUNDA_BASIC_AUTH_USERNAME: 'application', CAMUNDA_BASIC_AUTH_PASSWORD: APPLICATION_PASSWORD },
  `admin:${ADMIN_PASSWORD}`,
).then(() =>
  console.log(
    `Sign in as ana, mia or oli with the password ${PEOPLE_PASSWORD}. The others are in ${PASSWORDS}.`,
  ),
);
