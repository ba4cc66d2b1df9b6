/**
 * The permissions that each action and screen of the monitor needs. A test compares them with the responses of the server.
 * Where the process is not known, as in a list of all instances, the permission on any one process is enough.
 */
import type { PermissionOn } from '@grevy/api/identity';
import type { Alternatives, Needs, TaskPeople } from './permissions.js';

type OfProcess = (processId: string | undefined) => Needs;

const onProcess =
  (permission: PermissionOn<'PROCESS_DEFINITION'>): OfProcess =>
  (processId) => [['PROCESS_DEFINITION', permission, processId]];

const readDefinition = onProcess('READ_PROCESS_DEFINITION');
const readInstances = onProcess('READ_PROCESS_INSTANCE');
const startInstance = onProcess('CREATE_PROCESS_INSTANCE');
const updateInstance = onProcess('UPDATE_PROCESS_INSTANCE');
const cancelInstance = onProcess('CANCEL_PROCESS_INSTANCE');
const suspendInstance = onProcess('SUSPEND_PROCESS_INSTANCE');

const repairInstance: OfProcess = (id) => [
  { anyOf: [['PROCESS_DEFINITION', 'UPDATE_PROCESS_INSTANCE', id]], isRepair: true },
];

/** The permissions for moving tokens. They include reading the definition, because the dialog lists the model's elements. */
const moveTokens: OfProcess = (id) => [...onProcess('MODIFY_PROCESS_INSTANCE')(id), ...readDefinition(id)];

/**
 * Returns the permissions for migrating an instance.
 * @param targetId the ID of the target process, if the user has chosen another process
 */
function migrateInstance(sourceId: string | undefined, targetId = sourceId): Needs {
  return [sourceId, targetId].flatMap((id) => [...updateInstance(id), ...readDefinition(id)]);
}

function createBatch(permission: PermissionOn<'BATCH'>): Needs {
  return [
    {
      anyOf: [
        ['BATCH', permission, '*'],
        ['BATCH', 'CREATE', '*'],
      ],
    },
  ];
}

/** Returns the permissions for completing a task. They include reading the task, because its form is loaded first. */
function completeTask(processId: string | undefined, task: TaskPeople): Needs {
  return [
    {
      anyOf: [
        ['PROCESS_DEFINITION', 'COMPLETE_USER_TASK', processId],
        ['PROCESS_DEFINITION', 'UPDATE_USER_TASK', processId],
        ['USER_TASK', 'COMPLETE', '*'],
        ['USER_TASK', 'UPDATE', '*'],
      ],
      task,
    },
    {
      anyOf: [
        ['PROCESS_DEFINITION', 'READ_USER_TASK', processId],
        ['USER_TASK', 'READ', '*'],
      ],
      task,
    },
  ];
}

const READING_AUDIT_LOG: Alternatives['anyOf'] = [
  ['AUDIT_LOG', 'READ'],
  ['PROCESS_DEFINITION', 'READ_PROCESS_INSTANCE'],
  ['PROCESS_DEFINITION', 'READ_USER_TASK'],
];

export const NEEDS = {
  deploy: () => [['RESOURCE', 'CREATE', '*'], { role: 'admin' }],
  /** The permission to start an instance, or to fire the timer of a start event. */
  startInstance,
  /** The permission to set variables, and to retry incidents and jobs. */
  repairInstance,
  /**
   * The permission to update a process instance. It is needed to step through an instance by hand (Play mode), change jobs and
   * timers, activate ad-hoc elements, assign a business ID, and broadcast a signal.
   */
  updateInstance,
  cancelInstance,
  /** The permission to suspend or resume an instance, and to change job policies and schedules. */
  suspendInstance,
  moveTokens,
  migrateInstance,
  completeTask,
  /** The permission to publish a message. If no name is given, the permission for any one message is enough. */
  publishMessage: (name: string | undefined) => [['MESSAGE', 'CREATE', name]],

  batchRetry: (id: string | undefined) => [
    ...repairInstance(id),
    ...createBatch('CREATE_BATCH_OPERATION_RESOLVE_INCIDENT'),
  ],
  batchCancel: (id: string | undefined) => [
    ...cancelInstance(id),
    ...createBatch('CREATE_BATCH_OPERATION_CANCEL_PROCESS_INSTANCE'),
  ],
  batchSuspend: (id: string | undefined) => [
    ...suspendInstance(id),
    ...createBatch('CREATE_BATCH_OPERATION_SUSPEND_PROCESS_INSTANCE'),
  ],
  batchMove: (id: string | undefined) => [
    ...moveTokens(id),
    ...createBatch('CREATE_BATCH_OPERATION_MODIFY_PROCESS_INSTANCE'),
  ],
  batchMigrate: (sourceId: string | undefined, targetId?: string) => [
    ...migrateInstance(sourceId, targetId),
    ...createBatch('CREATE_BATCH_OPERATION_MIGRATE_PROCESS_INSTANCE'),
  ],
  batchDelete: (id: string | undefined) => [
    ...onProcess('DELETE_PROCESS_INSTANCE')(id),
    ...createBatch('CREATE_BATCH_OPERATION_DELETE_PROCESS_INSTANCE'),
    { role: 'admin' },
  ],
  /** The permission to suspend, resume or cancel a batch operation. */
  controlBatch: () => [['BATCH', 'UPDATE', '*']],

  readDefinition,
  readInstances,
  readBatches: () => [['BATCH', 'READ', '*']],
  readPublishedMessages: () => [['MESSAGE', 'READ', '*']],
  readRules: (decisionId: string | undefined) => [
    ['DECISION_DEFINITION', 'READ_DECISION_DEFINITION', decisionId],
  ],
  readEvaluations: (decisionId: string | undefined) => [
    ['DECISION_DEFINITION', 'READ_DECISION_INSTANCE', decisionId],
  ],
  readAuditLog: () => [{ anyOf: READING_AUDIT_LOG }],
  /** The permission to view the cluster's status and its backups. */
  readCluster: () => [['SYSTEM', 'READ', '*']],

  // The user may open a screen with several sections if they may read at least one section.
  openProcess: (id: string) => [
    {
      anyOf: [
        ['PROCESS_DEFINITION', 'READ_PROCESS_INSTANCE', id],
        ['PROCESS_DEFINITION', 'READ_PROCESS_DEFINITION', id],
      ],
    },
  ],
  openMessages: () => [
    {
      anyOf: [
        ['MESSAGE', 'READ', '*'],
        ['PROCESS_DEFINITION', 'READ_PROCESS_INSTANCE'],
      ],
    },
  ],
  openDecisions: () => [
    {
      anyOf: [
        ['DECISION_DEFINITION', 'READ_DECISION_INSTANCE'],
        ['DECISION_DEFINITION', 'READ_DECISION_DEFINITION'],
      ],
    },
  ],
  openOperations: () => [{ anyOf: [['BATCH', 'READ', '*'], ...READING_AUDIT_LOG] }],
  openTasklist: () => [['COMPONENT', 'ACCESS', 'tasklist']],
  /**
   * The permission to open the admin page. Access to the component `identity` also counts, because that is the older name of the
   * component `admin`.
   */
  openAdmin: () => [
    {
      anyOf: [
        ['COMPONENT', 'ACCESS', 'admin'],
        ['COMPONENT', 'ACCESS', 'identity'],
      ],
    },
    { role: 'admin' },
  ],
} satisfies Readonly<Record<string, (...subjects: never[]) => Needs>>;
