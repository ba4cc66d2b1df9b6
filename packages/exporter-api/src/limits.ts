/** Every limit of the exporter API, in one place. */

/** Largest response to `httpRequest`, in bytes. That to a bulk request of 100,000 documents has about half as many. */
export const MAX_RESPONSE_BYTES = 64 * 1024 * 1024;
