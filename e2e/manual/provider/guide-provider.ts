// The provider of docs/guides/keycloak.md: Keycloak itself, or a provider in this process with the people of its realm file.
import { randomUUID } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { readText } from '@grevy/test-support/repository/repository';
import { SIGN_IN_KIND } from '@grevy/test-support/server/company';
import { startCompanyProvider } from '@grevy/test-support/servers/company-provider';
import { REALM_FILE, startKeycloak } from '@grevy/test-support/servers/keycloak';

export async function startGuideProvider(serverUrl: string) {
  const [password, secret] = [randomUUID(), randomUUID()];
  const { url, stop } = await (SIGN_IN_KIND === 'keycloak'
    ? startKeycloak({ GREVY_URL: serverUrl, PEOPLE_PASSWORD: password, APPLICATION_SECRET: secret })
    : startWithPeopleOfRealm(password, secret));
  const guide = readText('docs/guides/keycloak.md')
    .replaceAll('http://localhost:18080/realms/grevy', url)
    .replace('$APPLICATION_SECRET', secret);
  return {
    origin: new URL(url).origin,
    password,
    settings: /```yaml\n([^]*?)```/.exec(guide)[1],
    variables: Object.fromEntries([...guide.matchAll(/(ZEEBE_\w+)=(\S+)/g)].map((match) => match.slice(1))),
    stop,
  };
}

async function startWithPeopleOfRealm(password: string, secret: string) {
  const provider = await startCompanyProvider(secret);
  for (const { username, firstName, lastName, email, groups } of JSON.parse(
    await readFile(REALM_FILE, 'utf8'),
  ).users) {
    provider.accounts.set(username, {
      sub: randomUUID(),
      password,
      name: `${firstName} ${lastName}`,
      email,
      groups: groups.map((path: string) => path.slice(1)),
    });
  }
  return provider;
}
