/** Every limit of the cluster, in one place. */

/**
 * The lowest allowed value for the maximum payload of NATS messages. A message must have room for a client's largest command
 * together with its result.
 */
export const MIN_PAYLOAD_BYTES = 9 * 1024 * 1024;
export const PAYLOAD_MARGIN_BYTES = 1024 * 1024;

/** The minimum length of the cluster secret. A shorter secret could be guessed. */
export const MIN_SECRET_LENGTH = 16;

/** How often the file with the cluster secret is read. */
export const SECRET_FILE_PERIOD_MS = 5000;

/**
 * During a rotation of the cluster secret, how often a process checks its NATS routes and announces its progress to the other
 * processes. An announcement is valid for `ROTATION_ANNOUNCEMENT_MS`.
 */
export const ROTATION_ROUND_MS = 1000;
export const ROTATION_ANNOUNCEMENT_MS = 10_000;

/**
 * During a rotation of the cluster secret, a process switches to the new secret only after this many consecutive checks have
 * found that safe. It reports the end of the rotation after the same number of checks.
 */
export const ROTATION_STEADY_ROUNDS = 3;

/**
 * During a rotation of the cluster secret, a broker may answer probes but still have no connection to this process. After this
 * many consecutive checks in that state, it is dialled again.
 */
export const ROTATION_ROUNDS_UNTIL_REDIAL = 3;

/**
 * During a rotation of the cluster secret, a broker that has announced its switch to the new secret is probed in quick
 * succession, at most this many times.
 */
export const ROTATION_PROBES_AFTER_SWITCH = 20;

/**
 * How often a process without data, such as a standalone gateway, connects to its contact points to read the INFO message with
 * which NATS greets a new connection. It does so only while it is connected to no broker.
 */
export const GREETING_PERIOD_MS = 1000;

/** The maximum size of the INFO message that is read when connecting to a NATS server. A real one has less than 1 kB. */
export const GREETING_BYTES = 64 * 1024;

/**
 * A process whose only contact point is itself cannot ask other processes which installation it belongs to. It learns that from
 * the brokers' login attempts, which NATS logs. Brokers try only once a second, so the process waits for this many polling rounds
 * before it relies on that log.
 */
export const ROUNDS_UNTIL_CALLERS_COUNT = 3;

/**
 * Applies to a restored copy whose configuration has format 2. Its brokers check that no contact point leads to the original
 * cluster, by listening there for heartbeats for this long. A broker that is still starting sends no heartbeats.
 */
export const OLDER_COPY_LISTEN_MS = 5000;

/**
 * The timeout of requests that read or manage a stream. A request during an election gets no response, so it has to be retried.
 */
export const REQUEST_TIMEOUT_MS = 1000;

/** The pauses before successive restarts of a `nats-server` that has exited. The last pause repeats. */
export const RESTART_PAUSES_MS = [100, 1000, 5000] as const;

/** How long a stopping `nats-server` may take to transfer the leadership of its streams before it is killed. */
export const STOP_TIMEOUT_MS = 15_000;

/** How often a broker checks after a start whether its `nats-server` has caught up. */
export const CATCH_UP_PAUSE_MS = 500;

/**
 * A log that is missing or too short counts as lost only after this time, because servers that have just started do not know all
 * streams at once.
 */
export const LOST_LOG_MS = 30_000;

/** How often the log line that says what a start is waiting for is repeated. */
export const WAITING_LINE_MS = 10_000;

/** The size of a snapshot's chunks. `SNAPSHOT_CHUNKS_AT_ONCE` of them are in flight at a time. */
export const SNAPSHOT_CHUNK_BYTES = 512 * 1024;
export const SNAPSHOT_CHUNKS_AT_ONCE = 8;

/**
 * A snapshot transfer checks the free disk space again after this many bytes, because other transfers may be filling the same
 * disk.
 */
export const SNAPSHOT_SPACE_CHECK_BYTES = 64 * 1024 * 1024;

/** The timeout of the first attempt at one request of a long transfer, and the pause before each further attempt. */
export const TRANSFER_REQUEST_TIMEOUT_MS = 5000;
export const TRANSFER_RETRY_MS = 250;

/** A transfer fails when one of its requests has had no success for this long. Its whole duration has no limit. */
export const TRANSFER_SILENCE_MS = 120_000;

/** The timeout of one attempt to connect to the `nats-server` beside the broker. */
export const CONNECT_TIMEOUT_MS = 1000;
export const CONNECT_PAUSE_MS = 25;

/**
 * A snapshot's chunk counts as missing only after this many reads, `SNAPSHOT_READ_PAUSE_MS` apart, because a new leader of the
 * stream may not have applied the chunk yet.
 */
export const SNAPSHOT_READINGS = 5;
export const SNAPSHOT_READ_PAUSE_MS = 1000;

/**
 * The maximum size of a block file in which `nats-server` stores a stream. Writing this many bytes of filler messages therefore
 * forces the server to start a new block (ADR 278).
 */
export const STREAM_BLOCK_BYTES = 8 * 1024 * 1024;

/**
 * The maximum number of messages that are republished at the same time while deleted data is erased from a stream. Moving one
 * takes three round trips to NATS, so moving them one by one would be slow on a busy broker.
 */
export const MOVED_MESSAGES_AT_ONCE = 16;

/**
 * A snapshot is written and the log is compacted when the log has grown by this much. The setting `logSegmentSize` overrides it.
 */
export const COMPACTION_LOG_BYTES = 64 * 1024 * 1024;

/** The approximate number of bytes of the log that one compaction request deletes. */
export const COMPACTION_SLICE_BYTES = 32 * 1024 * 1024;

/** How often the leader checks whether the log can be compacted. The setting `snapshotPeriod` overrides it. */
export const COMPACTION_PERIOD_MS = 60_000;

/** A periodic compaction keeps the records of this time, or of a shorter period. It is twice the default deadline of a request. */
export const KEPT_LOG_MS = 30_000;

/** How long the log keeps records for a silent replica. After that, the replica has to catch up from a snapshot. */
export const ABSENT_REPLICA_MS = 3_600_000;

/** Pause before the next attempt to start the exporters of a partition that this broker has begun to lead. */
export const EXPORTERS_RETRY_MS = 1000;

/** Failed attempts to start the exporters are logged as an error after this time, which outlasts an election, and then this often. */
export const EXPORTERS_ERROR_MS = 30_000;

/** How long a replica collects commits before it passes them to its read model in one batch (ADR 48). */
export const OWN_EXPORT_DELAY_MS = 15;

/**
 * Committed records are passed to the read model after a delay, or at once when this many are waiting. This limits the memory
 * that they use, and how much a read model has to catch up when its broker becomes the leader.
 */
export const MAX_DELAYED_RECORDS = 20_000;

/**
 * How often a replica stores the position of its read model. Storing takes two disk syncs, so it is not done for every record. An
 * outdated position is harmless, because the read model ignores repeated records.
 */
export const OWN_POSITIONS_PERIOD_MS = 4_000;

/**
 * A follower fetches the log at this interval, or as soon as the leader's heartbeat shows that `MAX_UNFETCHED_RECORDS` are
 * waiting. That limits what a successor has to replay before it leads.
 */
export const FETCH_PERIOD_MS = 1_000;
export const MAX_UNFETCHED_RECORDS = 2_000;

/** How long a query, a candidacy or a stop waits for a follower's fetch, and the pause before a needed fetch is repeated. */
export const FETCH_TIMEOUT_MS = 700;
export const FETCH_RETRY_MS = 10;

/** Pause before the next attempt to get a snapshot that could not be read. */
export const SNAPSHOT_RETRY_MS = 1000;

/** The bytes of a message's maximum payload that are reserved for the batch header and the message headers. */
export const BATCH_MARGIN_BYTES = 1024;

/** The interval between a broker's heartbeats. A broker also sends one at each change. */
export const HEARTBEAT_MS = 250;

/** Brokers send heartbeats less often while all of them are idle. A broker is idle after `HEARTBEATS_UNTIL_IDLE` without a change. */
export const IDLE_HEARTBEAT_MS = 1000;
export const HEARTBEATS_UNTIL_IDLE = 20;

/**
 * The shortest election timeout that allows the slower heartbeats of an idle cluster. A broker with a shorter timeout always
 * needs heartbeats at the full rate.
 */
export const MIN_ELECTION_TIMEOUT_FOR_IDLE_MS = 2500;

/**
 * How often a follower probes whether the leader's process is alive. After a sign that some process may have ended, it keeps
 * probing for `PROBE_AFTER_ALERT_MS`.
 */
export const PROBE_MS = 75;
export const PROBE_AFTER_ALERT_MS = 2000;

/** The delay before a failed probe is repeated. A broker counts as gone after `PROBES_UNTIL_GONE` failed probes. */
export const PROBE_AGAIN_MS = 10;
export const PROBES_UNTIL_GONE = 3;

/**
 * For this long after a broker's first heartbeat, a failed probe does not prove that the broker is gone, because newly connected
 * NATS servers are still renewing their routes. Failed probes then count only once they have lasted for `NO_LEADER_MS`.
 */
export const STEADY_AFTER_MS = 2000;

/**
 * How long a starting broker waits for the other brokers to say whether its node ID is already in use. It waits the full time
 * only if no broker responds.
 */
export const NAMESAKE_TIMEOUT_MS = 1000;

/** After a start, a replica tries to become the leader if it has heard of no leader for this long. */
export const NO_LEADER_MS = 500;

/**
 * How long the other replicas of a new partition wait for the preferred replica to lead, provided that its broker sends
 * heartbeats.
 */
export const FIRST_LEADER_MS = 5000;

/**
 * When the leader is lost, the replicas try to take over one after another, so that they do not compete. This is the delay
 * between two of them.
 */
export const CANDIDATE_STEP_MS = 150;

/** A follower counts as caught up while it has everything that the leader had this long ago. It spans two fetches. */
export const CAUGHT_UP_WITHIN_MS = 3000;

/**
 * Rebalancing transfers leadership back to the preferred replicas one partition at a time. Each partition gets a time slot of
 * this length.
 */
export const REBALANCE_SLOT_MS = 3000;

/**
 * Leadership returns to the preferred replica only after a delay. That delay starts again if the replica is silent for this long.
 */
export const REBALANCE_SILENCE_MS = 2000;

/** The rebalancing delay grows up to this factor while the preferred replica keeps losing the leadership. */
export const MAX_REBALANCE_BACKOFF = 16;

/** The timeout of one attempt to become the leader. An attempt that finds no majority is followed by `UNAVAILABLE_PAUSE_MS`. */
export const LEAD_TIMEOUT_MS = 500;
export const UNAVAILABLE_PAUSE_MS = 100;

/** A leader that steps down waits this long for the log to confirm its writes. */
export const STEP_DOWN_TIMEOUT_MS = 3000;

/** How long a stopping replica waits for its log, which may have no majority, before it stops anyway. */
export const REPLICA_STOP_TIMEOUT_MS = 5000;

/** A broker that sends no heartbeat for this long is removed from the topology. */
export const GONE_AFTER_MS = 3000;

/**
 * A broker is logged as down after it has been missing from the topology for this long. The delay lets a starting process hear
 * all brokers first.
 */
export const DOWN_BROKER_FIRST_LINE_MS = 5_000;

/** How often the log line about a broker that is down is repeated. */
export const DOWN_BROKER_LINE_MS = 60_000;

/**
 * The interval between the heartbeats on a channel between two processes. A process that is silent for `GONE_AFTER_MS` is pushed no
 * more jobs, and after `CHANNEL_SILENCE_MS` its channel closes.
 */
export const CHANNEL_SIGN_MS = 1000;
export const CHANNEL_SILENCE_MS = 10_000;

/** Pause before the next attempt to reach a process that did not answer but is not known to be gone. */
export const RECONNECT_MS = 100;

/** A broker's response is split into pieces of this size. */
export const ANSWER_PIECE_BYTES = 1024 * 1024;

/** How long a running broker may take to respond to a request. */
export const BROKER_REQUEST_TIMEOUT_MS = 60_000;

/** How often the sender of a request to a broker checks that the broker is still handling it. */
export const BROKER_REQUEST_PROBE_MS = 2000;

/** A warning is logged if the clocks of two brokers differ by more than this. */
export const MAX_CLOCK_DIFFERENCE_MS = 1000;

/** A partition is unhealthy if its log confirms no append for this long. */
export const STALL_MS = 1000;

/** A leader probes a log that has been silent for this long. The probe times out after `LOG_PROBE_TIMEOUT_MS`. */
export const LOG_PROBE_AFTER_MS = 3000;
export const LOG_PROBE_TIMEOUT_MS = 5000;

/**
 * A log that responds neither to appends nor to probes for this long counts as stalled. Its leader steps down after
 * `SILENT_LOG_STEP_DOWN_MS`.
 */
export const SILENT_LOG_STALL_MS = 5000;
export const SILENT_LOG_STEP_DOWN_MS = 15_000;

/** A follower that has heard of no leader for this long is unhealthy, in the topology and the metrics too. */
export const LEADERLESS_MS = 15_000;

/** A slow disk lowers a replica's rank only if another replica's disk is faster by this factor. */
export const SLOWER_DISK_FACTOR = 4;

/**
 * A replica is preferred as leader over another once it has had a faster disk or more working network links for this long. It
 * loses that preference after being silent for the same time.
 */
export const OUTRANK_AFTER_MS = 5000;

/**
 * A replica waits this much longer before it tries to lead if another replica has a faster disk or more working links. The delay
 * is longer than a leader election in NATS.
 */
export const OUTRANKED_DELAY_MS = 15_000;

/**
 * An estimate of how many disk syncs, one after another, a failover can take. To fence the former leader, the new one may write
 * eight log entries, and each takes four syncs.
 */
export const SYNCS_PER_FAILOVER = 32;

/**
 * If one replica has a slow disk, a faster replica tries at this interval to move the NATS leadership of the partition's streams
 * to its own machine.
 */
export const STREAM_CLAIM_PERIOD_MS = 10_000;

/**
 * How long a starting broker waits for the stream that stores the cluster configuration, once JetStream itself responds. That
 * stream is unavailable while most of its replicas are down.
 */
export const CONFIGURATION_WAIT_MS = 15_000;

/**
 * This long after becoming a partition's leader, a broker moves the leader of the log's stream to its own machine. It repeats the
 * check every `STREAM_FOLLOWS_PERIOD_MS`.
 */
export const STREAM_FOLLOWS_AFTER_MS = 5000;
export const STREAM_FOLLOWS_PERIOD_MS = 60_000;

/**
 * How often a leader checks the replicas of its log. It reports a lagging replica that has not gained ground for
 * `REPLICA_BEHIND_MS`.
 */
export const REPLICA_CHECK_PERIOD_MS = 10_000;
export const REPLICA_BEHIND_MS = 60_000;

/** How often a replica stores its high-water mark, the last batch of the log that it has seen. */
export const HIGH_WATER_MARK_PERIOD_MS = 5000;

/** The longest time for which a broker keeps sending heartbeats while a single command blocks its thread. */
export const MAX_KEEP_ALIVE_MS = 60_000;

/**
 * The backoff for a replica that loses the leadership while it is still running. Each time, its election timeout is multiplied by
 * `multiplier`, up to `maxFactor` times the normal value. The timeout returns to normal after `durationMs`.
 */
export const ELECTION_BACKOFF = { multiplier: 4, maxFactor: 16, durationMs: 60_000 } as const;

/** A thread that sends no report for this long counts as hung, and its replicas are omitted from the heartbeats. */
export const SILENT_THREAD_MS = 1000;

/** How long a joining broker listens after its first contact, so that it can detect a broker with the same node ID. */
export const ADMISSION_LISTEN_MS = 2 * HEARTBEAT_MS;

/** A starting broker listens this long for the versions of the other brokers, unless it hears all of them sooner. */
export const UPGRADE_WINDOW_LISTEN_MS = 2 * IDLE_HEARTBEAT_MS;
export const UPGRADE_WINDOW_POLL_MS = 50;

/**
 * How long a joining broker waits for a replica to report the bootstrap configuration. After that, it relies on the settings that
 * the other brokers announce.
 */
export const ADMISSION_TIMEOUT_MS = 5000;

/** The maximum number of bytes that are read for the bootstrap record. */
export const BOOTSTRAP_RECORD_BYTES = 4096;

/** The number of versions that the configuration's stream keeps. Only the last version is read. */
export const CONFIGURATION_VERSIONS_KEPT = 8;

/**
 * How often a broker reads the configuration's stream. It also reads the stream at once if a heartbeat announces a newer version.
 */
export const CONFIGURATION_CHECK_PERIOD_MS = 5000;

/**
 * How often a broker checks whether the JetStream cluster has voting servers that belong to no broker. A JetStream election
 * counts as stuck after `LEADERLESS_CHECKS_UNTIL_RESCUE` checks without a leader.
 */
export const VOTER_CHECK_PERIOD_MS = 3000;
export const LEADERLESS_CHECKS_UNTIL_RESCUE = 4;

/**
 * A broker regularly checks for JetStream voters that do not belong to the cluster. It checks less often once this many checks in
 * a row have found no such voter and no connection has changed. This number is also the factor by which the interval then grows.
 */
export const CALM_VOTER_CHECKS = 10;

/**
 * How often a broker checks the health of its `nats-server`. It restarts the server after `UNANSWERED_CHECKS_UNTIL_RESTART`
 * unanswered checks.
 */
export const SERVER_CHECK_PERIOD_MS = 2000;
export const UNANSWERED_CHECKS_UNTIL_RESTART = 8;

/** The timeout of a request to the system account of the `nats-server` beside a broker. */
export const SYSTEM_REQUEST_TIMEOUT_MS = 2000;

/** If `nats-server` has failed to write to its disk, it is restarted as soon as a test file of this size can be written there. */
export const DISK_PROBE_BYTES = 4 * 1024 * 1024;

/**
 * How often a client pings its server. It reconnects after `CLIENT_UNANSWERED_PINGS` unanswered pings, which takes five seconds.
 */
export const CLIENT_PING_INTERVAL_MS = 1000;
export const CLIENT_UNANSWERED_PINGS = 4;

/**
 * How often a NATS client pings the local `nats-server` of its own process. If that server stops responding, it is restarted,
 * because the client cannot switch to another one.
 */
export const OWN_SERVER_PING_INTERVAL_MS = 5000;
export const OWN_SERVER_UNANSWERED_PINGS = 2;

/** The timeout of one attempt to connect to a server of an external NATS, including TLS and login. */
export const REMOTE_CONNECT_TIMEOUT_MS = 2000;

/** Pause before a subscription that the server has ended is renewed. */
export const RESUBSCRIBE_MS = 1000;

/**
 * The share of the cores that the `nats-server` beside a process uses, unless `GOMAXPROCS` is set. With more cores, Go's idle
 * threads wake each other for every message, which takes CPU time from the broker.
 */
export const NATS_SERVER_CORE_SHARE = 0.5;

/**
 * How late Linux may wake the sleeping threads of `nats-server` (timer slack). Without slack, Go's monitor thread wakes so often
 * that it uses 4 to 7% of a cluster's CPU time. With slack, Go takes longer to reuse a processor that a disk sync
 * has blocked. So slack is used only with one processor for each replica, which may be syncing, and `spareProcessors` more.
 */
export const NATS_SERVER_TIMER_SLACK = { slackMs: 5, spareProcessors: 2 } as const;

/** How far the heap of `nats-server` may grow between two collections, unless `GOGC` is set. Go's default is 100. */
export const NATS_SERVER_HEAP_GROWTH_PERCENT = 30;

/**
 * The soft memory limit of `nats-server`, unless `GOMEMLIMIT` is set. Without a limit, its cache of stream blocks grows large
 * during a fast data transfer. The limit rises with each partition, because each partition's streams hold some memory
 * permanently.
 */
export const NATS_SERVER_MEMORY_MIB = { base: 320, perPartition: 24 } as const;

/**
 * The limits that Grevy writes into the configuration of its local `nats-server`, so that none of the server's default limits
 * applies.
 */
export const NATS_SERVER_LIMITS = {
  /**
   * The storage limit of JetStream. It is larger than any disk, so that only the broker's own checks of free disk space apply. By
   * default, NATS would stop at three quarters of the free space.
   */
  storeBytes: 2 ** 50,
  /**
   * Limits the bytes that may be queued for one connection or one stream. The limit is `pendingMessages` times the maximum
   * message size, but at least `minPendingBytes`.
   */
  pendingMessages: 16,
  minPendingBytes: 256 * 1024 * 1024,
  /**
   * The maximum number of messages that may be queued for one stream. The same limit applies to queued requests to the JetStream
   * API.
   */
  queuedMessages: 100_000,
  /** The maximum number of client connections. Only this process connects to the server, with one connection per thread. */
  connections: 4096,
  controlLineBytes: 16 * 1024,
  /** A client that reads nothing for this long is disconnected, and then reconnects. */
  writeDeadlineMs: 10_000,
  /**
   * The interval between pings. Together with `unansweredPings`, it closes the connection of a silent client after twelve
   * seconds.
   */
  pingIntervalMs: 2000,
  unansweredPings: 5,
  /**
   * The interval between pings on a route. It is longer than for clients, because each pair of servers has four routes, which are
   * pinged from both ends even while they carry traffic.
   */
  routePingIntervalMs: 4000,
  unansweredRoutePings: 2,
  /**
   * How many times a lost route to a server that is not a contact point is redialled, once a second. By default, NATS does not
   * redial such a route.
   */
  routeRetries: 86_400,
  /** The number of ordinary connections between two NATS servers. NATS opens one more for its system account. */
  routePoolSize: 3,
} as const;

/** The number of attempts for a request to the stream of documents. */
export const OBJECT_ATTEMPTS = 3;
export const OBJECT_REQUEST_TIMEOUT_MS = 2_000;
export const OBJECT_RETRY_DELAY_MS = 200;

/** The timeout for one page of a listing of the documents' stream. A page has up to 100,000 names. */
export const OBJECT_LIST_TIMEOUT_MS = 10_000;

/**
 * The stored documents are listed in pages, which overlap by this many names. Pages are addressed by offset, so if a document is
 * removed between two requests, the next page would otherwise skip a name.
 */
export const OBJECT_LIST_OVERLAP = 10_000;

/**
 * A stream's follower that is silent for this long is reported as down in the metrics and the log. A running follower responds to
 * a heartbeat every second.
 */
export const MAX_FOLLOWER_SILENCE_MS = 10_000;

/**
 * The time budget for verifying checksums before `nats-server` starts. Files that are not reached in time are verified later in
 * the background. During a repair, the budget is doubled until it suffices.
 */
export const VERIFICATION_BUDGET_MS = 10_000;

/**
 * The background check for damage reads the files of `nats-server` in slices of this size. It pauses for `SCRUB_PAUSE_MS` between
 * two passes over all files.
 */
export const SCRUB_SLICE_BYTES = 128 * 1024;
export const SCRUB_PAUSE_MS = 30_000;

/** The pause before suspected damage in the files of a running `nats-server` is checked again, to confirm it. */
export const DAMAGE_CONFIRMATION_MS = 1000;

/** The pause before a broker with damaged stream files checks again whether it can repair them from the other brokers. */
export const REPAIR_RETRY_MS = 2000;

/** How often the TLS files of the cluster port are checked for changes, in ms. */
export const CERTIFICATE_CHECK_PERIOD_MS = 5_000;

/**
 * How much longer than usual a new leader waits before it times out jobs. A worker may have finished its job while there was no
 * leader, and the gateway needs this time to bring the completion.
 */
export const JOB_TIMEOUT_GRACE_MS = 3000;

/** How long a gateway tries to find and to yield the jobs that were lost on their way to it. They then wait for their timeout. */
export const LOST_JOBS_MS = 60_000;

/** The least number of pushed jobs of each partition whose arrival a gateway remembers. */
export const REMEMBERED_PUSHES = 20_000;

/**
 * A gateway looks for lost pushes from the position that their leader announced this many heartbeats before the loss. That is
 * longer than it takes to notice a lost message.
 */
export const LOST_PUSHES_HEARTBEATS = 16;

/** The most processes for which a broker remembers the number of their newest channel. */
export const MAX_REMEMBERED_MEMBERS = 10_000;
