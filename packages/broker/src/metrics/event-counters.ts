/** Counts the events of a partition, under the metric names that Zeebe's dashboards read (spec 15 §12.1). */
import type { PostCommitTask } from '@grevy/engine';
import type { TalliedCounter } from '@grevy/management';
import type { Registry } from '@prometheus-io/client';
import { consumerFilter, type AnyRecord } from '@grevy/protocol';
import { elementActionOf, JOB_ACTIONS, USER_TASK_ACTIONS } from '../core/counted-events.js';
import { JobEventCounter } from './job-event-counter.js';
import { MetricGroup } from './metric-group.js';

const isCounted = consumerFilter('metrics');

export class EventCounters extends MetricGroup {
  readonly #elementInstances = this.counter(
    'zeebe_element_instance_events_total',
    'Number of element instances by what happened to them and their BPMN type',
    ['action', 'type'],
  );
  readonly #executedInstances: TalliedCounter;
  readonly #creations = this.counter(
    'zeebe_process_instance_creations_total',
    'Number of created process instances by how they were created',
    ['creation_mode'],
  );
  readonly #jobs = new JobEventCounter(this.registry, this.partition);
  readonly #userTasks = this.counter(
    'grevy_user_task_events_total',
    'Number of events of native user tasks',
    ['action'],
  );
  readonly #incidents = this.counter('zeebe_incident_events_total', 'Number of incident events', ['action']);
  readonly #decisions: TalliedCounter;

  constructor(registry: Registry, partition: string, organizationId: string) {
    super(registry, partition);
    this.#executedInstances = this.counter(
      'zeebe_executed_instances_total',
      'Number of root process instances by what happened to them',
      ['type', 'action'],
      { organizationId },
    );
    this.#decisions = this.counter(
      'zeebe_evaluated_dmn_elements_total',
      'Number of evaluated DMN elements, required decisions included',
      ['action'],
      { organizationId },
    );
  }

  /** Counts the jobs that were announced to workers, pushed to them, or skipped by their polls. */
  countTask(task: PostCommitTask): void {
    if (task.kind === 'jobs-available') this.#jobs.inc('workers notified', task.jobType);
    else if (task.kind === 'push-job') this.#jobs.inc('pushed', task.push.job.type);
    else if (task.kind === 'jobs-skipped') this.#jobs.inc('skipped', task.jobType, task.count);
  }

  count(event: AnyRecord): void {
    if (!isCounted(event)) return;
    switch (event.valueType) {
      case 'PROCESS_INSTANCE': {
        const action = elementActionOf(event.intent);
        if (action === undefined) return;
        this.#elementInstances.inc([action, event.value.bpmnElementType]);
        if (event.value.bpmnElementType !== 'PROCESS' || event.value.parentProcessInstanceKey > 0) return;
        this.#executedInstances.inc(['ROOT_PROCESS_INSTANCE', action]);
        return;
      }
      case 'PROCESS_INSTANCE_CREATION': {
        const atGivenElement = event.value.startInstructions.length > 0;
        this.#creations.inc([
          atGivenElement ? 'creation_at_given_element' : 'creation_at_default_start_event',
        ]);
        return;
      }
      case 'JOB': {
        this.#jobs.advance(event.timestamp);
        const action = JOB_ACTIONS[event.intent];
        if (action !== undefined) this.#jobs.inc(action, event.value.type);
        return;
      }
      case 'JOB_BATCH':
        this.#jobs.advance(event.timestamp);
        this.#jobs.inc('activated', event.value.type, event.value.jobKeys.length);
        return;
      case 'USER_TASK': {
        const action = USER_TASK_ACTIONS[event.intent];
        if (action !== undefined) this.#userTasks.inc([action]);
        return;
      }
      case 'INCIDENT':
        this.#incidents.inc([event.intent === 'CREATED' ? 'created' : 'resolved']);
        return;
      case 'DECISION_EVALUATION':
        this.#decisions.inc(
          [event.intent === 'FAILED' ? 'evaluated_failed' : 'evaluated_successfully'],
          event.value.evaluatedDecisions.length,
        );
        return;
      default:
        return event satisfies never;
    }
  }
}
