/**
 * Restores the forms and RPA scripts that were deployed during a gap in the history, whose records the read model never received.
 */
import { HISTORY, type Restoring } from '../../restoring/restoring.js';
import { applyForm, applyResource } from './projection.js';
import type { ResourceTables } from './row.js';

export const RESOURCE_RESTORING: Restoring<ResourceTables> = {
  isDeployed: true,
  fromState: async (restoration) => {
    await restoration.project(restoration.running.forms, 'CREATED', applyForm);
    await restoration.project(restoration.running.resources, 'CREATED', applyResource);
  },
  olderRows: {
    forms: HISTORY,
    linkedResources: HISTORY,
    resourceDeployments: HISTORY,
    deployedFiles: HISTORY,
    resources: HISTORY,
  },
};
