/** Plain paths are not given to the URL parser, and must come out as if they were. */
import { expect, test } from 'vitest';
import { locationOf } from '../src/http/location.js';

test.each(['/', '//v2/', '/v2/jobs/12/completion', '/v2/../a', '/v2/%2e%2e/a', '/a\\b', '/a?b=c#d', '/a\n'])(
  'the target %j has the path and the query that the URL parser finds',
  (url) => {
    const partsOf = ({ pathname, search, searchParams }) => [pathname, search, [...searchParams]];

    expect(partsOf(locationOf({ url }))).toEqual(partsOf(new URL(`http://grevy${url}`)));
  },
);
