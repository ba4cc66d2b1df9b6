/** `GREVY_SEED` is a number, or `random` as for the property tests. */
const given = process.env['GREVY_SEED'] ?? '1';

export const FIRST_SEED = given === 'random' ? Date.now() % 1_000_000 : Number(given);
