/** The version and the commit of the server that has delivered the page, as `grevy --version` prints them. */
import { useEffect, useState } from 'preact/hooks';
import { BASE_PATH } from '../base-path.js';

export function BuildVersion() {
  const [version, setVersion] = useState<string>();
  useEffect(() => {
    // The version is not essential, so a failure to load it is ignored.
    loadVersion().then(setVersion, () => undefined);
  }, []);
  return version === undefined ? null : <span class="soft">Grevy {version}</span>;
}

async function loadVersion(): Promise<string | undefined> {
  // The cache is bypassed: browsers may cache the server's files forever, but this file keeps its name across upgrades.
  const response = await fetch(`${BASE_PATH}/operate/files/version.txt`, { cache: 'no-store' });
  return response.ok ? (await response.text()).trim() : undefined;
}
