/** The version and the commit of the server that has delivered the page, as `grevy --version` prints them. */
import { useEffect, useState } from 'preact/hooks';
import { BASE_PATH } from '../base-path.js';

export function BuildVersion() {
  const [version, setVersion] = useState<string>();
  useEffect(() => {
    // A page is of use without its version, so a failure shows nothing.
    loadVersion().then(setVersion, () => undefined);
  }, []);
  return version === undefined ? null : <span class="soft">Grevy {version}</span>;
}

async function loadVersion(): Promise<string | undefined> {
  // The server lets browsers keep its files forever, but this one has the same name after an upgrade.
  const response = await fetch(`${BASE_PATH}/operate/files/version.txt`, { cache: 'no-store' });
  return response.ok ? (await response.text()).trim() : undefined;
}
