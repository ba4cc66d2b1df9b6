/** The path at which the admin page and the command line search the directory of people. */
export const PEOPLE_SEARCH_PATH = '/grevy/people/search';

export function departurePathOf(username: string): string {
  // URL normalization drops an empty, `.` or `..` segment, so the request would address a user named `departure`.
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
