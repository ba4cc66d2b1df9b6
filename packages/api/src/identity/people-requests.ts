/** What the admin page and the command line ask about the directory of people. */
export const PEOPLE_SEARCH_PATH = '/grevy/people/search';

export function departurePathOf(username: string): string {
  // A URL drops such a segment, and the request would then be about somebody called `departure`.
  if (/^\.{0,2}$/.test(username)) throw new RangeError(`'${username}' cannot be a username`);
  return `/grevy/people/${encodeURIComponent(username)}/departure`;
}

/** The filter for the open tasks that are assigned to a user, or that have no assignee and name the user as a candidate. */
export function tasksWaitingFor(username: string) {
  return {
    completionDate: { $exists: false },
    $or: [{ assignee: username }, { assignee: { $exists: false }, candidateUser: username }],
  };
}
