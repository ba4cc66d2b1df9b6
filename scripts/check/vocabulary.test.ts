// The source uses the standard terms of the field, so that a search for one finds the code that does it.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { filesBelow } from '@grevy/test-support/repository/repository';

const ROOT = new URL('../../', import.meta.url);

/** Words in quotes are stored, or sent between brokers, and have to stay. So does the option `handlerPatienceMs`. */
const REPLACED_WORDS = {
  heartbeat: /(?<!['`a-zA-Z])[bB]eats?\b|[a-z]Beat/,
  'step down': /[rR]esign(?!ed['`])/,
  failover: /[tT]ake-?[oO]ver/,
  'leadership transfer': /[hH]and(ed)?(-over|Over)/,
  ineligible: /[sS]tands?[ -]?[aA]side/,
  monitor: /[a-z]Watch\b|LedLog/,
  'compact, or release': /[lL]ets? go\b|LogDemand/,
  bootstrap: /[fF]ounding/,
  'query, or request': /Question/,
  timeout: /(?<!handler)[pP]atience|PATIENCE/,
  capacity: /untilRoom/,
  assign: /[dD]eal(t|s)? ?[oO]ut/,
  yield: /[hH]and(ed|s)? ?[bB]ack|giveBack/,
  dependencies: /[sS]urroundings/,
  reported: /\bTold/,
  'wait state': /[wW]aiting ?[pP]lace/,
  'batch operation': /[bB]ulk operation/,
  'validation error': /[cC]omplaint/,
  fix: /\b[mM]end(s|ed)?\b/,
};

const sources = filesBelow('packages', /\.tsx?$/)
  .filter((path) => path.includes('/src/'))
  .map((path) => ({ path, text: `${path}\n${readFileSync(new URL(path, ROOT), 'utf8')}` }));

it.each(Object.entries(REPLACED_WORDS))('says "%s" instead of %s', (_term, replaced) => {
  expect(sources.length).toBeGreaterThan(1000);
  expect(sources.filter(({ text }) => replaced.test(text)).map(({ path }) => path)).toEqual([]);
});
