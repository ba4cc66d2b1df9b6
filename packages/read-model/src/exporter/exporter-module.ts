/** The location from which threads load the exporter. The exporter's module is next to this file, in a bundle as well. */
import { fileURLToPath } from 'node:url';

export const EXPORTER_MODULE = fileURLToPath(new URL('./read-model-exporter.js', import.meta.url));
