/** The last version of the configuration that a broker has seen. It needs its name and tags before NATS runs. */
import { mkdir } from 'node:fs/promises';
import { ConfigurationFile } from '@grevy/broker';
import { hasChanged, initialConfiguration } from '@grevy/scaling';
import type { ClusterSettings } from '../cluster-settings.js';

/**
 * Until the cluster has changed, it is what the settings say; the bootstrap note decides whether they are right.
 * @throws {DataDirectoryError} CORRUPT
 */
export async function openKnownConfiguration(settings: ClusterSettings): Promise<ConfigurationFile> {
  await mkdir(settings.directory, { recursive: true, mode: 0o700 });
  const initial = initialConfiguration(settings.clusterName, settings);
  const file = await ConfigurationFile.open(settings.directory, initial);
  if (file.current !== initial && !hasChanged(file.current)) await file.replace(initial);
  return file;
}
