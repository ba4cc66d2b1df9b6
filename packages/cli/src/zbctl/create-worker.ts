/** `zbctl create worker`: gives every job of a type to a program, until it is stopped. */
import type { ActivatedJob, JobContext } from '@grevy/client';
import { YIELD_MESSAGES } from '@grevy/protocol/job-delivery';
import { stopSignal } from '../terminal/stop-signals.js';
import { single } from './arguments.js';
import { type HandlerOutcome, runHandler, wasStopped } from './job-handler-process.js';
import { logLine } from './log-line.js';
import { rpcErrorText } from './rpc-error-text.js';
import { variablesProblem } from './variables.js';
import { WorkerStatistics, type HandledJob } from './worker-statistics.js';
import type { ZbctlCommand } from './zbctl-command.js';

const DEFAULT_TIMEOUT_MS = 5 * 60 * 1000;
const DEFAULT_POLL_INTERVAL_MS = 100;

export const createWorker: ZbctlCommand = {
  path: ['create', 'worker'],
  usage: '<type>',
  summary: 'Run a program for every job of a type',
  description:
    'Starts the handler for every job of the type. It gets the variables of the job as a JSON object on standard input.\n' +
    'If it exits with 0, the job is completed with the JSON object that it wrote to standard output.\n' +
    'If not, the job is failed with what it wrote to standard error as the message.',
  flags: [
    {
      name: 'concurrency',
      type: 'int',
      default: 4,
      description: 'Maximum number of handlers that run at the same time',
    },
    { name: 'handler', type: 'string', description: 'Program and arguments, separated by single spaces' },
    {
      name: 'maxJobsActive',
      type: 'int',
      default: 32,
      description: 'Maximum number of jobs that are activated and not yet handled',
    },
    {
      name: 'maxJobsHandle',
      type: 'int',
      hidden: true,
      description: 'Jobs after which the worker ends; 0 never ends',
    },
    { name: 'name', type: 'string', default: 'zbctl', description: 'Name of the worker' },
    {
      name: 'pollInterval',
      type: 'duration',
      default: DEFAULT_POLL_INTERVAL_MS,
      description: 'The longest pause between two polls, such as 300ms, 50s or 1m',
    },
    {
      name: 'pollThreshold',
      type: 'float',
      default: 0.3,
      description: 'The worker polls when it has at most this share of its maximum of active jobs',
    },
    {
      name: 'streamEnabled',
      type: 'bool',
      bare: 'true',
      description: 'Stream new jobs to the worker, in addition to polling',
    },
    {
      name: 'timeout',
      type: 'duration',
      default: DEFAULT_TIMEOUT_MS,
      description: 'How long a job is locked, such as 300ms, 50s or 1m',
    },
  ],
  required: ['handler'],
  prepare: (args) => {
    const type = single(args);
    return async ({ client, flags, requestTimeoutMs, progress, failedJobNote }) => {
      const name = flags.text('name');
      const command = flags.text('handler');
      const maxJobs = flags.number('maxJobsHandle');
      const pollIntervalMs = flags.number('pollInterval');
      const statistics = new WorkerStatistics(progress);
      const log = (text: string): void => progress.interrupted(() => logLine(text));
      let isStopping = false;
      const handle = async (job: ActivatedJob, context: JobContext): Promise<void> => {
        log(`Activated job ${job.key} with variables ${job.variables}`);
        const outcome = await runHandler(command, job.variables);
        // A terminal sends Ctrl-C to the handlers too, which is no failure of their jobs.
        if (isStopping && wasStopped(outcome)) return yieldJob(job, context);
        const handled = await reportOutcome(outcome, context, command, job, log, failedJobNote !== undefined);
        if (handled === 'failed' && failedJobNote !== undefined) log(await failedJobNote(job));
        statistics.handled(handled);
      };
      let started = 0;
      const { JobWorker } = await import('@grevy/client');
      const worker = new JobWorker(client, {
        type,
        name,
        timeoutMs: flags.number('timeout'),
        maxJobsActive: flags.number('maxJobsActive'),
        concurrency: flags.number('concurrency'),
        stream: flags.isOn('streamEnabled'),
        pollIntervalMs,
        pollThreshold: flags.number('pollThreshold'),
        requestTimeoutMs,
        // The handler logs a report that has failed.
        warnIfUnreported: false,
        backoff: () => pollIntervalMs,
        metrics: { jobsActive: (count) => statistics.active(count) },
        onError: (error) => log(`Failed to activate jobs for worker '${name}': ${rpcErrorText(error)}`),
        handler: async (job, context) => {
          started++;
          if (maxJobs > 0 && started >= maxJobs) void worker.close();
          await (maxJobs === 0 || started <= maxJobs ? handle : yieldJob)(job, context);
        },
      });
      void stopSignal(() => undefined).then(() => {
        isStopping = true;
        // A container's grace period may end before all waiting jobs are handled, and would leave them locked.
        return worker.close({ yieldUnstarted: true });
      });
      await worker.closed;
      progress.clear();
    };
  },
};

async function yieldJob({ retries }: ActivatedJob, context: JobContext): Promise<void> {
  await context.fail({ retries, errorMessage: YIELD_MESSAGES.CLIENT_GONE });
}

/**
 * Reports the outcome of a handler to the gateway. Returns how the job ended, or that the report failed.
 * @param namesEnding whether to generate an error message if the handler fails without printing one. The original zbctl does not
 * do that.
 */
async function reportOutcome(
  outcome: HandlerOutcome,
  context: JobContext,
  command: string,
  { key }: ActivatedJob,
  log: (text: string) => void,
  namesEnding: boolean,
): Promise<HandledJob> {
  const problem = outcome.ok
    ? problemOf(key, outcome.output)
    : outcome.errorMessage.trim() === '' && namesEnding
      ? `'${command}' ended with ${outcome.ending ?? 'an error'} and wrote no error`
      : outcome.errorMessage;
  const report = async (
    send: () => Promise<unknown>,
    done: HandledJob,
    failed: string,
  ): Promise<HandledJob> => {
    try {
      await send();
      return done;
    } catch (error) {
      log(`${failed} ${rpcErrorText(error)}`);
      return 'unreported';
    }
  };
  if (!outcome.ok || problem !== undefined) {
    log(`Command failed to handle job ${key} ${problem}`);
    return report(() => context.fail({ errorMessage: problem ?? '' }), 'failed', 'Unable to fail job');
  }
  const result = outcome.output.length < MIN_OUTPUT_LENGTH ? '{}' : outcome.output;
  log(`Handler completed job ${key} with variables ${result}`);
  return report(() => context.complete(result), 'completed', `Unable to complete job ${key}`);
}

/** Shorter output cannot be a JSON object. It may be the line feed of a handler that sets no variables. */
const MIN_OUTPUT_LENGTH = 2;

function problemOf(key: string, output: string): string | undefined {
  if (output.length < MIN_OUTPUT_LENGTH) return undefined;
  const problem = variablesProblem(output);
  // The spaces are missing on purpose, because the original zbctl prints the message in this way.
  return problem === undefined
    ? undefined
    : `Unable to set variables${output}to complete job${key} ${problem}`;
}
