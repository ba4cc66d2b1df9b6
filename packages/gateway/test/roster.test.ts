import { expect, it } from 'vitest';
import { NOWHERE, Roster } from '../src/connections/roster.js';

it('given a member that leaves twice, then the one that has taken its place stays', () => {
  const roster = new Roster<string>();
  const place = roster.enter('first');
  roster.leave(place, 'first');
  expect(roster.enter('second')).toBe(place);

  roster.leave(place, 'first');
  roster.leave(NOWHERE, 'third');

  expect([...roster]).toEqual(['second']);
  expect(roster.size).toBe(1);
});

it('given members that leave while all are visited, then each is visited once', () => {
  const roster = new Roster<string>();
  const places = new Map(['a', 'b', 'c'].map((member) => [member, roster.enter(member)]));
  const visited: string[] = [];

  for (const member of roster) {
    visited.push(member);
    roster.leave(places.get(member) ?? NOWHERE, member);
  }

  expect(visited).toEqual(['a', 'b', 'c']);
  expect(roster.size).toBe(0);
});
