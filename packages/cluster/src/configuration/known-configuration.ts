/**
 * Stores the last cluster configuration that a broker has seen. The broker needs it before NATS runs, to give its NATS server a
 * name and tags.
 */
import { mkdir } from 'node:fs/promises';
import { ConfigurationFile } from '@grevy/broker';
import { hasChanged, initialConfiguration } from '@grevy/scaling';
import type { ClusterSettings } from '../cluster-settings.js';

/**
 * Opens the file with the last known configuration. Until the cluster has changed, the configuration is derived from the
 * settings, which are later checked against the bootstrap record.
 * @throws {DataDirectoryError} CORRUPT
 */
export async function openKnownConfiguration(settings: ClusterSettings): Promise<ConfigurationFile> {
  await mkdir(settings.directory, { recursive: true, mode: 0o700 });
  const initial = initialConfiguration(settings.clusterName, settings);
  const file = await ConfigurationFile.open(settings.directory, initial);
  if (file.current !== initial && !hasChanged(file.current)) await file.replace(initial);
  return file;
}
