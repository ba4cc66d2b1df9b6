/** All limits of the server itself, in one place. */

/** The maximum number of loggers that have their own level. */
export const MAX_CONFIGURED_LOGGERS = 1_000;

/** The maximum number of incidents that the server's log lists in one period. Further ones are only counted. */
export const INCIDENT_LINES_PER_PERIOD = 10;
export const INCIDENT_LOG_PERIOD_MS = 60_000;

/** How long a clean stop waits for calls that are being answered. */
export const STOP_GRACE_MS = 10_000;

/**
 * The default of `grevy.network.shutdownDelay` for a node that may stand behind a proxy. A proxy that checks every second, and needs
 * three failures, has noticed the stop by then.
 */
export const SHUTDOWN_DELAY_MS = 5_000;

/** How often each node publishes the gateways that it knows, when a silent one is lost, and when one that has left is forgotten. */
export const GATEWAY_ROSTER = {
  intervalMs: 2_000,
  lostAfterMs: 10_000,
  forgottenAfterMs: 3_600_000,
} as const;

/**
 * When a broker checks that it can write to the backup store. Stores charge for requests, so a check that has succeeded is repeated
 * only every hour. The first waits a little for the brokers that start at the same time.
 */
export const STORE_PROBE = {
  firstAfterMs: 10_000,
  intervalMs: 3_600_000,
  retryMs: 60_000,
  timeoutMs: 60_000,
} as const;

/** How long an idle REST connection may still send a last request after a stop signal, in ms. */
export const STOP_DRAIN_MS = 1_000;

/** The size of the pieces in which a broker fetches a read model from another broker. */
export const READ_MODEL_PIECE_BYTES = 1024 * 1024;

/** A replica syncs the read model that it fetches after this many bytes, and resumes from there after a restart. */
export const READ_MODEL_SYNC_BYTES = 16 * READ_MODEL_PIECE_BYTES;

/**
 * The minimum time for which a replica retries fetching a piece of a read model from an unreachable broker. After that, it tries
 * another broker.
 */
export const READ_MODEL_PIECE_RETRY_MS = 10_000;

/**
 * During a read model transfer, both sides extend their timeouts by the time for which the transfer has already run. This is the
 * maximum extension.
 */
export const READ_MODEL_MAX_SILENCE_MS = 5 * 60_000;

/** The pause before a replica tries again to fetch a read model for which its disk had no space. */
export const READ_MODEL_NO_SPACE_RETRY_MS = 60_000;

/**
 * The free disk space needed to merge an older history file, as a multiple of that file's size. It covers a copy of the file, the
 * write-ahead log and the growth of the current database.
 */
export const HISTORY_MERGE_SPACE_FACTOR = 3;

/** The memory budget of the temporary engine state from which a gap in the history is filled. */
export const GAP_STATE_BUDGET_BYTES = 16 * 1024 * 1024;

/**
 * The minimum time for which a broker keeps its copy of the read model open for transfer after a replica has requested a piece of
 * it.
 */
export const READ_MODEL_COPY_SILENCE_MS = 60_000;

/**
 * How long a broker waits for long-running work that was requested from it. After that, it responds that the request must be
 * repeated, and the work continues in the background.
 */
export const LONG_WORK_WAIT_MS = 20_000;

/**
 * How often a replica checks whether its read model needs a repair, and how soon it retries a repair that has left it incomplete.
 */
export const READ_MODEL_CHECK_PERIOD_MS = 1_000;
export const READ_MODEL_RETRY_MS = 5_000;

/** How long a query waits for a read model that is catching up with the log, before another replica is asked. */
export const READ_MODEL_CATCH_UP_TIMEOUT_MS = 3_000;

/** How long a replica that has lost history waits for other replicas that are unreachable, and how often it asks them. */
export const OTHER_BROKERS_WAIT_MS = 15_000;
export const OTHER_BROKERS_PAUSE_MS = 200;

/**
 * The size of the parts in which backup objects are uploaded to S3, and the maximum number of parts that S3 accepts for one
 * object.
 */
export const S3_PART_BYTES = 16 * 1024 * 1024;
export const MAX_S3_PARTS = 10_000;

/** Largest response of S3 that is not an object, in bytes. A page of a listing has 1,000 names of at most 1 KB. */
export const MAX_S3_RESPONSE_BYTES = 16 * 1024 * 1024;

/** A connection to S3 that transfers no byte for this long is closed. */
export const S3_SILENCE_TIMEOUT_MS = 10_000;

/** How often a request to S3 is retried. The parts of a large object get more retries, because more work would be lost. */
export const S3_RETRIES = 5;
export const S3_TRANSFER_RETRIES = 8;

/**
 * The backoff before the first retry of an S3 request. It doubles with each further retry, up to the maximum. The maximum also
 * caps a `Retry-After` header.
 */
export const S3_FIRST_BACKOFF_MS = 200;
export const S3_MAX_BACKOFF_MS = 9_000;

/** How many manifests of backups are read at the same time. */
export const CONCURRENT_MANIFEST_READS = 32;

/** A larger file is not a manifest of a backup, whatever its name. */
export const MAX_MANIFEST_BYTES = 64 * 1024;

/** The delay before a gateway process that has ended is restarted. */
export const GATEWAY_RESTART_MS = 1_000;

/** How long a gateway process may take to exit after the grace period for its calls. */
export const GATEWAY_END_MS = 3_000;

/** How often gateways in processes of their own tell the server which workers have asked for jobs. */
export const WORKERS_PERIOD_MS = 1_000;

/** The default number of gateways is one for this many cores, up to `MAX_GATEWAYS_BY_DEFAULT`. */
export const CORES_PER_GATEWAY = 4;
export const MAX_GATEWAYS_BY_DEFAULT = 4;

/** How often expired documents are removed. */
export const DOCUMENT_SWEEP_PERIOD_MS = 60_000;

/** How often expired documents are removed under a controlled clock, where days can pass in a second. */
export const CONTROLLED_DOCUMENT_SWEEP_PERIOD_MS = 2_000;

/**
 * How far two consecutive sweeps overlap in time. A sweep deletes the documents of the process instances that were removed since
 * the previous sweep. The overlap is needed because replicas remove an instance at different times.
 */
export const CASE_SWEEP_OVERLAP_MS = 5 * 60_000;

/**
 * How long a document is kept although its process instance does not exist. During an import, a document may arrive before its
 * instance.
 */
export const MISSING_INSTANCE_GRACE_MS = 86_400_000;

/**
 * One warning is logged for this many consecutive failures of the sweep that deletes the documents of removed instances. A few
 * failures are normal during a start, a failover or a rolling upgrade.
 */
export const CASE_SWEEP_FAILURES_PER_WARNING = 10;

/** A running scrub stores its position with this period, so a restart repeats at most this much of its work. */
export const SCRUB_SAVE_PERIOD_MS = 15_000;

/** The maximum number of damaged documents that the server's log lists after a scrub. Further ones are only counted. */
export const MAX_NAMED_DAMAGED_DOCUMENTS = 20;

/** The chunks of an unfinished document upload are deleted at this age. The check for such chunks runs at the same interval. */
export const ABANDONED_UPLOAD_MS = 3_600_000;

/** A backup reads and writes in slices of this size, because each wait on a busy thread takes tens of milliseconds. */
export const BACKUP_SLICE_BYTES = 2 * 1024 * 1024;
/** A broker cancels its part of a backup if no next step comes for this long. A step may wait a minute for another broker. */
export const ABANDONED_BACKUP_MS = 75_000;
/** A running backup updates its progress with this period. */
export const BACKUP_PROGRESS_PERIOD_MS = 2_000;
/** The maximum number of documents that a backup reads concurrently. Together they must fit into `BACKUP_SLICE_BYTES`. */
export const BACKUP_DOCUMENTS_AT_ONCE = 64;

/** The timing of the erasure passes, which remove the remains of deleted values from the files on disk (ADR 278). */
export const ERASURE = {
  passesPerDeadline: 4,
  /**
   * How often the server checks whether an erasure pass is due. The minimum interval applies while a pass is unfinished, or if
   * clients can move the server's clock.
   */
  checkMs: { min: 1_000, max: 60_000 },
  maxRetryMs: 15 * 60_000,
  /**
   * A warning is logged if an erasure pass has to wait this long. A wait of a few seconds for exporters and replicas is normal.
   */
  warnAfterMs: 30_000,
  /**
   * After the clock has jumped, a second erasure pass runs this much later. By then, retention and the document sweep have
   * deleted the data that the jump has made expire.
   */
  repeatAfterJumpMs: 90_000,
  /** A temporary copy of data that has not changed for this long counts as left over from an abandoned transfer. */
  abandonedCopyMs: 24 * 3_600_000,
} as const;

/** How long a gateway retries a request to the cluster's document store, and the pause before each round of retries. */
export const DOCUMENT_FAILOVER_TIMEOUT_MS = 20_000;
export const DOCUMENT_RETRY_DELAY_MS = 200;
/**
 * The maximum size of the safety margin of free disk space. The margin is added to the minimum that the broker needs to accept
 * commands. Within the margin, document uploads are rejected and old notifications are dropped.
 */
export const MAX_LOG_HEADROOM_BYTES = 1024 ** 3;
/**
 * While documents are being uploaded, a gateway checks the free disk space of the brokers that store them. These are the interval
 * and the timeout of that check.
 */
export const DOCUMENT_SPACE_CHECK = { periodMs: 1_000, timeoutMs: 250 } as const;

/** Timeout of one call to the S3 bucket of a document store. */
export const DOCUMENT_S3_TIMEOUT_MS = 30_000;

/** The maximum size of a document's chunk or entry, in bytes. A backup archive that declares a larger object is damaged. */
export const MAX_ARCHIVED_OBJECT_BYTES = 4 * 1024 * 1024;

/** The minimum length of the secret that seals session cookies. */
export const MIN_SESSION_SECRET_LENGTH = 16;

/** How often each process of a cluster asks the brokers for the secret of the installation, in ms. */
export const SESSION_SECRET_SYNC_MS = 10_000;

/** How long a process waits for a hanging broker to return its session secret, in ms. */
export const SESSION_SECRET_TIMEOUT_MS = 2_000;

/**
 * How long `GET /v2/grevy/cluster` waits for each broker. The endpoint must respond even if a broker hangs, because that is when
 * operators need it most.
 */
export const BROKER_REPORT_TIMEOUT_MS = 3_000;

/**
 * How long a purge waits for the partitions, and again for the read model. The two waits together fit into the 30 seconds that
 * Camunda Process Test allows.
 */
export const PURGE_TIMEOUT_MS = 15_000;

/** How long the topology waits for the id of the last change or purge, before it reports the last one that it knows. */
export const LAST_CHANGE_TIMEOUT_MS = 1000;

/** The maximum number of ended cluster changes and purges that a broker remembers for `GET /actuator/cluster/changes`. */
export const MAX_REMEMBERED_CHANGES = 100;

/** The pause before a restore tries again to store the routing of a cluster. */
export const RESTORE_ROUTING_RETRY_MS = 2000;

/** The delay before a broker retries the transfer of the refused records of a replica that has left it. */
export const REFUSED_RECORDS_TRANSFER_RETRY_MS = 5_000;

/** How often the leader of partition 1 checks whether a backup or a cleanup is due, and whether a backup has ended. */
export const BACKUP_CHECK_PERIOD_MS = 5_000;

/** The schedule and the metrics reuse their listing of an unchanged backup store for this long. */
export const BACKUP_LIST_MAX_AGE_MS = 5 * 60_000;

/** The pause after a scheduled backup has failed. It doubles with each failure, up to the maximum. */
export const BACKUP_RETRY_MS = 60_000;
export const MAX_BACKUP_RETRY_MS = 60 * 60_000;

/**
 * How long the partitions wait for each other at the cut of a restore point. It is a multiple of the time that the last cut took,
 * so a lost broker halts the others only briefly, and a slow disk still gets its points.
 */
export const POINT_BARRIER = { factor: 4, minMs: 500, maxMs: 5_000 };

/** The pause after a restore point has failed. It doubles with each failure, up to the maximum. */
export const POINT_RETRY_MS = { first: 500, max: 8_000 };

/** A server that stops waits this long for its last restore point, and checks this often whether a chain can begin. */
export const LAST_POINT_TIMEOUT_MS = 3_000;
export const LAST_POINT_POLL_MS = 100;

/** Continuous backups count as late when they are this much more than an interval behind. The chart's alert rules agree. */
export const RESTORE_POINT_LATE_MS = 60_000;

/** The log is kept for this long for continuous backups that make no progress. */
export const MAX_KEPT_LOG_MS = 60 * 60_000;

/** Late continuous backups keep no log on a disk whose free space is below this multiple of the threshold for processing. */
export const KEPT_LOG_SPACE_FACTOR = 2;

/** A chain stores its whole list of documents again after this many changes, or after one for so many documents if that is more. */
export const DOCUMENT_LIST_CHANGES = { lists: 100, documentsPerList: 500 };

/** How many chains are listed at the same time. A listing has two names for each restore point, or more. */
export const CONCURRENT_CHAIN_LISTINGS = 8;

/** A restore verifies a piece of a chain up to this size in memory. It reads a larger one twice. */
export const BUFFERED_PIECE_BYTES = 4 * 1024 * 1024;

/** How long a scrape waits for NATS or the backup store. Prometheus gives up after 10 s by default. */
export const MAX_SCRAPE_WAIT_MS = 3_000;

/**
 * The maximum number of job types that get their own metric series for waiting and active jobs. Further job types are summed up.
 */
export const MAX_MEASURED_JOB_TYPES = 1_000;

/** The number of attempts that a single broker makes to copy its data into a new cluster before its start fails. */
export const CONVERSION_ATTEMPTS = 3;

/** The size of the pieces in which a single broker's read model is copied into a cluster. Each piece becomes one message. */
export const IMPORTED_HISTORY_READ_BYTES = 512 * 1024;

/** How long a notification waits for the read model to show its task. It is retried after that. */
export const NOTIFICATION_CATCH_UP_MS = 10_000;

/**
 * The maximum number of groups of incidents, jobs or instances that the check for problems reads from each shard. If the limit is
 * reached, that kind of problem is reported as not checked.
 */
export const MAX_PROBLEM_GROUPS = 20_000;

/**
 * The maximum number of problems of each kind that the REST API lists. Its totals, the alerts and the metrics count all problems.
 */
export const MAX_LISTED_PROBLEMS = 200;

/** The maximum length of a connector's or the server's error message in an alert. */
export const MAX_STORED_ALERT_MESSAGE_LENGTH = 400;

/**
 * How long the check for problems waits for the read model to catch up. It is well below the command line's timeout of 10 s, so
 * that a stuck read model is reported as a problem before the request times out.
 */
export const MAX_PROBLEM_LAG_MS = 5_000;

/** The maximum number of hourly samples that a broker keeps for predicting when its disk will be full. */
export const MAX_DISK_SAMPLES = 100 * 24;

/**
 * The timing of a gateway's request to the other gateways for their connected job workers: how long it waits for responses, how
 * long it reuses the combined result, and how long one gateway's response stays valid.
 */
export const WORKER_SURVEY = { waitMs: 250, reusedMs: 2_000, keptMs: 45_000 } as const;

/** The maximum number of records that the log retains for a notification exporter that has failed permanently. */
export const MAX_NOTIFICATION_EXPORTER_LAG = 100_000_000;

/** The minimum length of the management token. Wrong tokens are not throttled, so the token must be too long to guess. */
export const MIN_MANAGEMENT_TOKEN_LENGTH = 16;

/**
 * If the restore command is run again on a broker that has already finished, the broker tells the others of its success for this
 * long. The wait is limited, because the other brokers may have exited already.
 */
export const RESTORE_CONFIRMATION_TIMEOUT_MS = 30_000;

/**
 * How long a broker that reports its problems waits for a new check of the retention settings. After that, it reports the results
 * of the previous check.
 */
export const RETENTION_CHECK_WAIT_MS = 200;

/** How a node copies the rules of its installation (ADR 340). */
export const RULES_SYNC = {
  /** A change is published to all nodes. This poll only makes up for a lost notification, and lets an idle cluster stay idle. */
  pollMs: 30_000,
  minRetryMs: 50,
  maxRetryWhileUnknownMs: 250,
  timeoutMs: 3_000,
  /** How long a starting node waits for partition 1 before it goes by the brokers' copies. */
  leaderWaitMs: 5_000,
  /** How long a starting node waits for the rules before it opens its ports, only to refuse its clients. */
  startWaitMs: 10_000,
} as const;

/** How long a node may state another value than the installation has before that is a problem. A rollout should fit into it. */
export const MAX_RULE_DISAGREEMENT_MS = 5 * 60_000;

/** The most rules about which a node reports a difference, because one file may list thousands of processes. */
export const MAX_REPORTED_RULES = 20;
