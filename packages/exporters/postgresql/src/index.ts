/** `@grevy/exporter-postgresql`: copies the history of the read model into tables of PostgreSQL. */
export * from './schema/index.js';
