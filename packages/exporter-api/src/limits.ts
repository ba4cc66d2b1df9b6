/** Every limit of the exporter API, in one place. */

/** Largest response to `httpRequest`, in bytes. A bulk response has a few hundred bytes for each document. */
export const MAX_RESPONSE_BYTES = 64 * 1024 * 1024;

/** Bytes of metadata that an exporter may store. */
export const MAX_METADATA_BYTES = 1024 * 1024;
