/**
 * An upload is idempotent if its document ID has this prefix: repeating it with the same content returns the existing document
 * (ADR 125).
 */
export const REPEATABLE_ID_PREFIX = 'grevy-once-';
