/** All limits of the broker, in one place. */

/**
 * The follow-up commands of a long-running loop are postponed in favour of other commands. This many other commands may run for
 * each postponed one, so the loop still gets a quarter of a busy partition's capacity (ADR 266).
 */
export const STEPS_PER_POSTPONED_STEP = 3;

/**
 * The follow-up commands of a long-running loop are postponed in favour of other commands. After they have filled a whole
 * processing turn of the partition, they pause for this share of the turn's duration, but at most for `MAX_POSTPONED_REST_MS`.
 */
export const POSTPONED_REST_SHARE = 1 / 2;
export const MAX_POSTPONED_REST_MS = 250;

/**
 * The commands of long-running loops are postponed, so that other commands can overtake them. If more than this many are waiting,
 * the partition stops every loop whose number of tokens keeps growing. It does not wait for the loop to reach `maxLoopSteps`.
 */
export const MAX_POSTPONED_COMMANDS = 100_000;

/**
 * While its disk is short of space, a partition accepts only cancellations and suspensions. It refuses those too once they have
 * written this many bytes.
 */
export const MAX_REMEDY_BYTES = 128 * 1024 * 1024;

/**
 * The partition's processing loop works in turns, and appends each turn's records to the log together. A turn ends once its
 * records have this many bytes.
 */
export const TURN_BYTES = 200 * 1024;

/**
 * A record may refer to an earlier value instead of repeating it, and readers expand those references. A processing turn also
 * ends when its records reach this size in expanded form, which limits the memory that readers need for one batch.
 */
export const TURN_WHOLE_BYTES = 1024 * 1024;

/**
 * A command whose variables have at least this many characters normally waits until it can be written to the log and processed in
 * the same batch. Its result records can then refer to the variables instead of repeating them (ADR 244).
 */
export const LARGE_VARIABLES_LENGTH = 1024;

/** A write buffer that has grown beyond this many bytes is not reused for the partition's next batch of records. */
export const KEPT_WRITER_BYTES = 1024 * 1024;

/**
 * The time in ms after which one turn of the partition's processing loop ends even if it has written little, so that the process
 * stays responsive.
 */
export const TURN_MS = 10;

/**
 * A partition scans its definitions in short slices, to find the outdated ones (ADR 119). This is the pause between two slices.
 */
export const DEFINITION_SCAN_PAUSE_MS = 40;

/** The maximum number of outdated definitions that the start-up warning names. Further definitions are only counted. */
export const MAX_NAMED_OUTDATED_DEFINITIONS = 200;

/**
 * The limits of job offers (ADR 28). A partition offers new jobs to the workers' waiting long polls. It then briefly delays
 * writing its batch to the log, so that the job activations can go into the same batch.
 */
export const JOB_OFFERS = {
  /**
   * The longest time that a log batch waits for job activations before it is appended. It allows for several network round trips
   * between the availability zones of a region.
   */
  maxWaitMs: 10,
  /**
   * A batch with at least this many commands is appended without waiting for job activations. Compared with so much work, a
   * separate append for the activations costs little.
   */
  maxCommands: 16,
  /**
   * A long poll may be allowed to get the jobs of only some processes. At most this many jobs are examined to find one that it
   * may get.
   */
  maxExaminedJobs: 100,
  /**
   * If a gateway has declined this many offers of new jobs in a row, or answered them too late, it gets only one offer per
   * `restMs`.
   */
  missesBeforeRest: 5,
  restMs: 250,
} as const;

/** The maximum number of log appends that may be in flight while the partition continues processing. */
export const APPENDS_IN_FLIGHT = 2;

/** Milliseconds in which a starting partition must have become the writer of its log. */
export const LEADERSHIP_TIMEOUT_MS = 10_000;

/**
 * A partition counts as congested once commands are waiting for this share of the time. The threshold is low because processing
 * is only about a third of a command's cost. The rest goes into decoding, responding and exporting.
 */
export const CONGESTED_SHARE = 0.3;

/**
 * Congestion ends when commands are waiting for less than this share of the time. The value is below `CONGESTED_SHARE`, because
 * rejecting starts shortens the queue even while the overload continues.
 */
export const RELIEVED_SHARE = 0.1;

/** For back-pressure, a job counts as quick if its worker completes it within this many times the latency of a command. */
export const QUICK_JOB_LATENCIES = 4;

/**
 * During congestion, a job of a normally quick type counts as slow only if it takes this many times as long as a command. The
 * factor is high because congestion alone delays jobs, which then wait in gateways and job streams.
 */
export const SLOW_JOB_LATENCIES = 50;

/** The minimum number of recent job activations whose times back-pressure remembers. */
export const MAX_TIMED_JOBS = 2_000;

/**
 * The number of short-running jobs that may pile up at a congested partition before new process starts are rejected. This backlog
 * keeps the workers busy.
 */
export const TOLERATED_BACKLOG = 300;

/**
 * After a congestion, the allowed backlog of quick jobs grows gradually. In each interval without congestion, the allowance above
 * the normal limit is multiplied by this factor.
 */
export const BACKLOG_RELIEF_FACTOR = 4;

/**
 * The limits of a burst. A load that lasts longer, or has more starts on all partitions together, counts as a bulk load (spec 15
 * §7).
 */
export const BURST = { durationMs: 5_000, starts: 5_000 } as const;

/** The thresholds at which the read model's lag counts as congestion (spec 15 §7). */
export const HISTORY_LAG = {
  /**
   * Under a bulk load, new process starts are throttled so that the read model lags about this far behind the log. A read model
   * that makes no progress for this long counts as stalled.
   */
  targetMs: 1_000,
  /**
   * While the lag exceeds `targetMs`, the partition may write records only at this share of the read model's rate, so that the
   * lag shrinks.
   */
  admittedShare: 0.5,
  /**
   * While the read model lags, starts of the processes that cause heavy load are held back if this many long-running loops are
   * still active.
   */
  postponedChains: 8,
} as const;

/**
 * The rate of process starts that back-pressure always admits, even for processes with heavy load and a lagging read model. The
 * whole cluster admits `perSecond` starts per second. A start that writes more than `records` records counts as several starts,
 * in proportion. Every `loopRecords` records of a long-running loop count as one start.
 */
export const GUARANTEED_STARTS = { perSecond: 30, records: 250, loopRecords: 50 } as const;

/**
 * For back-pressure, a process or tenant counts as causing heavy load if it writes at least this share of the records that the
 * busiest one writes.
 */
export const HEAVY_SHARE = 0.5;

/**
 * However large the backlog is, one start of a process that causes heavy load is let through after this time, so that waiting
 * callers make progress.
 */
export const MAX_START_PAUSE_MS = 200;

/**
 * The timing for reporting that starts of a process are rejected under load: when such a report begins, and when it ends
 * (`shed-starts.ts`).
 */
export const SHEDDING = {
  reportedAfterMs: 2_000,
  /** Starts that are shed (rejected under load) less than this many ms apart belong to one wave. */
  waveGapMs: 2_000,
  /**
   * Under overload, process starts are rejected in waves. The overload counts as continuous as long as the waves fill at least
   * this share of the time.
   */
  leastShare: 0.25,
  maxPauseMs: 30_000,
  /**
   * Under overload, a partition rejects process starts in waves. Once that has lasted this long, the overload is also reported
   * between the waves, so that its alert does not flap.
   */
  lastingMs: 60_000,
} as const;

/** The maximum number of commands that may wait for a partition. Further ones are refused with RESOURCE_EXHAUSTED. */
export const MAX_WAITING_COMMANDS = 20_000;

/**
 * If this many commands are waiting, a partition refuses even cancellations and suspensions. It also drops the internal commands
 * that have no sequence number, which their senders repeat.
 */
export const MAX_WAITING_INTERNAL_COMMANDS = 100_000;

/** The number of records after which a checkpoint is due, so that a restart replays at most about this many. */
export const RECORDS_PER_CHECKPOINT = 1_000_000;

/**
 * While a checkpoint is being written, the state in memory may grow by this many bytes, or by its memory budget if that is
 * larger. After that, processing waits for the checkpoint.
 */
export const MAX_GROWTH_DURING_CHECKPOINT_BYTES = 32 * 1024 * 1024;

/**
 * If the state in memory grows by this many bytes while an erasure pass rewrites the checkpoint, a new checkpoint cancels the
 * rewrite. The pass retries later.
 */
export const MAX_GROWTH_DURING_REWRITE_BYTES = 128 * 1024 * 1024;

/** An in-memory log that has grown by this many bytes triggers a checkpoint, which compacts it. */
export const MEMORY_BYTES_PER_CHECKPOINT = 64 * 1024 * 1024;

/** Milliseconds after which a checkpoint is due if anything has happened. */
export const CHECKPOINT_PERIOD_MS = 60_000;

/** The number of entities that a checkpoint encodes in one slice. The partition does other work between slices. */
export const CHECKPOINT_SLICE_ENTITIES = 1_000;
export const CHECKPOINT_SLICE_BYTES = 1024 * 1024;

/**
 * The delay after a broker's start before each kind of store is first scrubbed (read and checked for damage). A store that was
 * scrubbed recently is skipped.
 */
export const FIRST_SCRUB_MS = {
  log: 60_000,
  history: 60_000,
  'document directory': 60_000,
  checkpoint: 10 * 60_000,
};
/**
 * How often stored data is scrubbed (read and checked for damage), and the pause before the next attempt if a scrub has failed or
 * was not due yet.
 */
export const SCRUB_PERIOD_MS = 24 * 60 * 60_000;
export const SCRUB_RETRY_MS = 60_000;

/** The time within which deleted values leave all files, by default (ADR 278). */
export const ERASURE_DEADLINE_MS = 7 * 24 * 60 * 60_000;
/**
 * Before an erasure, the log is padded with filler bytes. They are written in commands of this size, so that clients' commands
 * can be processed in between.
 */
export const PADDING_BYTES_PER_COMMAND = 256 * 1024;
/**
 * A compaction point is a log record that triggers a checkpoint. The checkpoint is delayed by this time after the latest such
 * record, so that a series of them causes only one.
 */
export const COMPACTION_POINT_DELAY_MS = 1_000;

/** The memory budget for a partition's state. Entities beyond it are evicted, and read back from the checkpoint when needed. */
export const STATE_BUDGET_BYTES = 32 * 1024 * 1024;

/** The number of entities that are evicted from memory in one slice. */
export const EVICTION_SLICE_ENTITIES = 5_000;

/**
 * The maximum number and total size of the unacknowledged commands that a partition may have sent to one other partition. Further
 * commands wait in the outbox.
 */
export const DELIVERY_WINDOW_COMMANDS = 4096;
export const DELIVERY_WINDOW_BYTES = 8 * 1024 * 1024;

/** The delay before a partition acknowledges another partition's command, so that one acknowledgement covers many commands. */
export const ACKNOWLEDGEMENT_DELAY_MS = 50;

/**
 * A command to another partition is sent again if it is not acknowledged within this time. The timeout then doubles, up to
 * `MAX_RETRANSMISSION_TIMEOUT_MS`.
 */
export const RETRANSMISSION_TIMEOUT_MS = 1000;
export const MAX_RETRANSMISSION_TIMEOUT_MS = 4000;

/** Longest time that the response to a deployment or a resumption waits for the other partitions. It includes at least one retransmission. */
export const DISTRIBUTION_TIMEOUT_MS = MAX_RETRANSMISSION_TIMEOUT_MS + 1_000;

/**
 * A partition checks with partition 1 that it has not missed any deployment. After a successful check, it accepts process starts,
 * decision evaluations and messages for this long without checking again.
 */
export const CATCH_UP_LEASE_MS = DISTRIBUTION_TIMEOUT_MS - 1_000;

/** A start, decision or message triggers the next check for missed deployments if the last check is at least this old. */
export const CATCH_UP_RENEWAL_MS = 1_000;

/**
 * The interval at which a partition asks partition 1 whether it has missed a deployment. Client requests wait at most
 * `CATCH_UP_SILENCE_MS` for that response.
 */
export const CATCH_UP_PROBE_MS = 100;
export const CATCH_UP_SILENCE_MS = 2_000;

/** Period of the check for distributed commands that were not acknowledged (spec 12 §12.12.2). */
export const DISTRIBUTION_CHECK_MS = 10_000;

/** Period of the check for timed-out jobs (spec 13 §7). */
export const JOB_TIMEOUT_CHECK_MS = 1_000;

/** The resolution of due dates. A check for work that is due sooner than this still waits this long (spec 10 §1.6). */
export const DUE_DATE_RESOLUTION_MS = 100;

/** The longest wait for a due date without reading the clock again. The clock may have been changed, or the machine suspended. */
export const MAX_DUE_DATE_WAIT_MS = 5_000;

/** Pause between two checks for messages whose time to live has ended (spec 12 §12.8). */
export const MESSAGE_EXPIRY_CHECK_MS = 60_000;

/** The interval at which unanswered commands of message subscriptions are resent (spec 12 §12.6). */
export const PENDING_SUBSCRIPTION_CHECK_MS = 30_000;

/** A command for a message subscription is sent again if it has had no answer for this many milliseconds. */
export const PENDING_SUBSCRIPTION_RESEND_MS = 10_000;

/** The interval between scans for unanswered subscription commands. It determines how precisely their send times are known. */
export const PENDING_SUBSCRIPTION_CHECK_INTERVAL_MS = 10_000;

/** The tolerance for a timer that fires slightly early. */
export const TIMER_SLACK_MS = 100;

/** The pause before due work, such as a timer, is retried if its command had no effect, for example because of an exception. */
export const DUE_WORK_RETRY_MS = 10_000;

/**
 * The maximum number of unprocessed commands that one check for due timers, jobs or messages may have in the log. The limit lets
 * other commands run in between.
 */
export const COMMANDS_PER_CHECK = 200;

/**
 * Expired idempotency keys are deleted gradually. The deletion pauses for `KEY_RELEASE_PAUSE_MS` whenever the number of stored
 * keys has fallen by this much.
 */
export const KEYS_RELEASED_BETWEEN_PAUSES = 1_000;
export const KEY_RELEASE_PAUSE_MS = 1_000;

/**
 * The number of batch operation items that a partition executes in one step, and the milliseconds between steps. These limits
 * leave most of the partition's time to other work, and let the read model keep up.
 */
export const BATCH_OPERATION_ITEMS_PER_STEP = 25;
export const BATCH_OPERATION_STEP_MS = 25;

/**
 * How long a new leader waits before it continues batch operations. In this time, the partition that coordinates an operation
 * retransmits any commands that were missed during the failover.
 */
export const BATCH_OPERATION_FAILOVER_PAUSE_MS = MAX_RETRANSMISSION_TIMEOUT_MS + 1_000;

/**
 * A batch operation receives its selected items in chunks. It fails if no further chunk arrives for `SELECTION_TIMEOUT_MS`. That
 * is checked every `SELECTION_CHECK_MS`.
 */
export const SELECTION_TIMEOUT_MS = 30_000;
export const SELECTION_CHECK_MS = 1_000;

/** The maximum number of process instances, and of jobs, whose execution times are measured at once. */
export const MAX_MEASURED_EXECUTIONS = 100_000;

/**
 * The maximum number of job types with their own metric series on a partition. Above `MIN_COUNTED_JOB_TYPES`, a type loses its
 * series after `IDLE_JOB_TYPE_DAYS` without events.
 */
export const MAX_COUNTED_JOB_TYPES = 1_000;
export const MIN_COUNTED_JOB_TYPES = 100;
export const IDLE_JOB_TYPE_DAYS = 7;

/** The highest limit of commands in flight that the adaptive algorithms other than `aimd` may reach. */
export const MAX_ADAPTIVE_LIMIT = 1_000;

/** The number of latency samples after which back-pressure measures the shortest latency anew. */
export const SHORTEST_LATENCY_SAMPLES = 5_000;

/** The length of the window over which back-pressure measures latencies and queueing times. */
export const FLOW_WINDOW_MS = 1_000;

/** The minimum number of samples in a back-pressure window. */
export const MIN_FLOW_WINDOW_SAMPLES = 10;

/** The number of records that an exporting thread handles before it checks its messages and timers. */
export const RECORDS_PER_EXPORTING_TURN = 1_000;

/**
 * If an exporter wants less than this fraction of a batch's records, the wanted records are detached from the batch. Otherwise
 * those few records would keep the whole batch in memory.
 */
export const SPARSE_SHARE = 1 / 8;

/**
 * The size of V8's young generation per partition, in MB. It equals V8's default for a whole thread. A thread with more
 * partitions has more short-lived objects, and needs more space so that they are collected before they reach the old generation.
 */
export const YOUNG_MB_PER_PARTITION = 48;

/** The maximum size of a thread's young generation, however many partitions the thread has. */
export const MAX_YOUNG_MB_OF_THREAD = 192;

/** How often a partition's thread reports the partition's status to the broker. */
export const STATUS_PERIOD_MS = 250;

/** The interval at which the lag of the main thread's event loop is sampled. */
export const EVENT_LOOP_SAMPLE_PERIOD_MS = 100;

/**
 * How often the broker checks that a partition's thread still reports its status. After `SILENT_CHECKS_UNTIL_HANG` silent checks
 * the thread counts as hung, which is logged every minute.
 */
export const HANG_CHECK_PERIOD_MS = 1_000;
export const SILENT_CHECKS_UNTIL_HANG = 5;
export const SILENT_CHECKS_PER_HANG_LINE = 60;

/** Bytes of the log that stay in memory, decoded, for exporters that are a little behind the fastest one. */
export const SHARED_LOG_BYTES = 4 * 1024 * 1024;

/** The default number of records in an exporter's batch. */
export const RECORDS_PER_EXPORT_BATCH = 1_000;

/** The default limit for the total JSON length of an exporter's batch. */
export const JSON_LENGTH_OF_EXPORT_BATCH = 10 * 1024 * 1024;

/** Shortest time between two reports of an exporting thread about how far its exporters are. */
export const EXPORTING_STATUS_PERIOD_MS = 100;

/** The pause between two commit notifications to an exporting thread, so that the thread reads the log in larger pieces. */
export const COMMITTED_NOTICE_PERIOD_MS = 35;

/**
 * How long the partition delays telling an exporting thread about a commit. One commit is often followed by others that a client
 * waits for, such as a job's activation and completion. An exporter that started at once would compete with them for the CPU.
 */
export const COMMITTED_NOTICE_DELAY_MS = 15;

/** How often an exporting thread reports its exporters' metrics. */
export const EXPORTER_METRICS_PERIOD_MS = 1_000;

/** Pause before a running broker tries again to open, close or delete a partition. */
export const PARTITION_RETRY_MS = 5_000;

/** The longest time that a partition waits at the backup barrier for the others. */
export const BACKUP_BARRIER_TIMEOUT_MS = 5_000;

/** The maximum number of appends in flight while a log is restored. */
export const APPENDS_OF_RESTORE = 64;
export const APPENDED_BYTES_OF_RESTORE = 16 * 1024 * 1024;

/**
 * After a restore from a backup, a partition's key counter and log position jump ahead, so that no key or position is used twice.
 * Each jumps at least this far beyond its highest known value (ADR 76).
 */
export const SKIP_MARGIN = 2 ** 32;

/**
 * After log records were lost, a partition must not reuse their keys or positions, which it no longer knows. So it moves its
 * counters to at least `SKIPPED_PER_MS` times the milliseconds since `SKIP_EPOCH_MS`. At this rate, key counters last for 69
 * years.
 */
export const SKIPPED_PER_MS = 16;
export const SKIP_EPOCH_MS = Date.UTC(2026, 0, 1);

/** The maximum number of positions in a batch, whose header stores that count in 32 bits. */
export const MAX_POSITIONS_OF_BATCH = 2 ** 32 - 1;

/** The bytes of log that a partition thread sends to the broker in one message during a backup. */
export const LOG_PIECE_BYTES = 1024 * 1024;

/**
 * Records that an export target has refused can be retried later. This is the maximum number of them per step of such a retry; a
 * step also has a limit in bytes.
 */
export const RETRIED_RECORDS_PER_STEP = 1_000;
export const RETRIED_BYTES_PER_STEP = 1024 * 1024;

/** How long `/actuator/clock` waits until all partitions have a change of the clock, in ms. */
export const CLOCK_CHANGE_TIMEOUT_MS = 15_000;

/**
 * The total length, in characters, of the multi-instance output collections that an exporter keeps in memory. Collections beyond
 * it are rebuilt from the log (ADR 244).
 */
export const MAX_EXPORTED_LISTS_LENGTH = 32 * 1024 * 1024;

/** The shortest pause between two checks for draining definitions that have lost their last instance. */
export const DRAINING_CHECK_MS = 200;

/**
 * A log record may refer to values in earlier records (ADR 244). The position of the oldest of those is its base position, and
 * the log must be kept from there until the record is exported. This is the maximum number of base positions that are tracked per
 * exporter.
 */
export const MAX_NOTED_BASES = 1_000;

/** A running transfer logs its progress with this period. */
export const TRANSFER_LOG_PERIOD_MS = 10_000;

/** A log commit or a disk sync that takes longer than this counts as overdue. */
export const OVERDUE_WRITE_MS = 3000;
/** A checkpoint that has waited this long for one write is overdue. The commit of a large checkpoint can take seconds. */
export const OVERDUE_CHECKPOINT_WRITE_MS = 10_000;

/** A broker syncs a small file with this period. The fastest sync within the window is the latency of its disk. */
export const SYNC_PROBE_PERIOD_MS = 2000;
export const SYNC_PROBE_WINDOW_MS = 6000;

/** A disk with this sync latency counts as slow, and the broker logs a rate-limited warning. */
export const SLOW_SYNC_MS = 250;

/**
 * A single turn of the event loop counts at most this much towards the measured duration of a sync, so that a blocked thread is
 * not mistaken for a slow disk.
 */
export const SYNC_PROBE_TICK_MS = 50;
export const SLOW_SYNC_WARNING_PERIOD_MS = 60_000;

/** The pause of a job queue after its command has failed. */
export const JOB_QUEUE_RETRY_MS = 1_000;

/**
 * The bytes that the log spends on one command's responses that equal none of its records, such as the result of an instance. A
 * larger response is not recovered after a failover. The limit fits into the margin that a replicated log leaves beside a batch.
 */
export const MAX_LOGGED_RESPONSE_BYTES = 512 * 1024;

/** How many of the newest records a leader searches for the outcome of a request. A saturated partition writes them in about 30 s. */
export const MAX_INQUIRED_RECORDS = 2_000_000;

/** The most jobs of streams that a leader names to a gateway after a failover, newest first. Older lost ones wait for their timeout. */
export const MAX_INQUIRED_PUSHES = 20_000;
