/** The addresses of the task list: `/tasklist?view=…&q=…`, `/tasklist/KEY`, `/tasklist/start/ID?tenant=…` and `/tasklist/requests/KEY`. */
import type { StartableProcess } from '@grevy/api';
import { DEFAULT_TENANT, withQuery } from '../address.js';
import { BASE_PATH } from '../base-path.js';

export const TASKLIST = `${BASE_PATH}/tasklist`;
export const WORKLOAD = `${TASKLIST}/workload`;
export const START = `${TASKLIST}/start`;
export const REQUESTS = `${TASKLIST}/requests`;

/** Returns the inbox's URL with the current query string, so that the view and the search are kept between tasks. */
export const toInbox = () => TASKLIST + location.search;
export const toTask = (key: string) => `${TASKLIST}/${key}${location.search}`;

export function toStartForm({ processDefinitionId, tenantId }: StartableProcess): string {
  const query = new URLSearchParams(tenantId === DEFAULT_TENANT ? {} : { tenant: tenantId });
  return withQuery(`${START}/${encodeURIComponent(processDefinitionId)}`, query);
}
