/** Every limit of the cluster, in one place. */

/** Messages carry more than one of the largest records of a client: a command with its result. */
export const MIN_PAYLOAD_BYTES = 9 * 1024 * 1024;
export const PAYLOAD_MARGIN_BYTES = 1024 * 1024;

/** A secret that is shorter can be guessed. */
export const MIN_SECRET_LENGTH = 16;

/** The file of the secret is read so often. */
export const SECRET_FILE_PERIOD_MS = 5000;

/** A process with a new secret looks at its routes and announces its state so often. An announcement counts for so long. */
export const ROTATION_ROUND_MS = 1000;
export const ROTATION_ANNOUNCEMENT_MS = 10_000;

/** A process switches to the new secret, or reports the end of the rotation, after this many consecutive rounds have allowed that. */
export const ROTATION_STEADY_ROUNDS = 3;

/** A broker that responds but is not connected for so many rounds is dialled again. */
export const ROTATION_ROUNDS_UNTIL_REDIAL = 3;

/** A broker that has announced its switch is probed up to so many times in quick succession. */
export const ROTATION_PROBES_AFTER_SWITCH = 20;

/** A process without data reads the greetings of its contact points so often, while it is connected to no broker. */
export const GREETING_PERIOD_MS = 1000;

/** The greeting of a `nats-server` has less than 1 kB. */
export const GREETING_BYTES = 64 * 1024;

/** Brokers dial once a second, so after so many periods, those that share the current password have connected. */
export const ROUNDS_UNTIL_CALLERS_COUNT = 3;

/** A copy of 1.5.0 waits so long for a heartbeat from a contact point. Brokers that are starting send none. */
export const OLDER_COPY_LISTEN_MS = 5000;

/** Requests that read from or manage a stream; during an election no answer comes, and asking again does. */
export const REQUEST_TIMEOUT_MS = 1000;

/** Entries of one read; the bytes end it before on most. */
export const MAX_READ_ENTRIES = 256;

/** A `nats-server` that ended is started again after these pauses, then after the last one. */
export const RESTART_PAUSES_MS = [100, 1000, 5000] as const;

/** A `nats-server` transfers the leadership of its streams before it ends; then it is killed. */
export const STOP_TIMEOUT_MS = 15_000;

/** After a start, a broker asks its `nats-server` so often whether it has caught up. */
export const CATCH_UP_PAUSE_MS = 500;

/** A log that is missing, or too short, counts as lost after so long: servers that have just started do not know all at once. */
export const LOST_LOG_MS = 30_000;

/** The line that says what a start waits for is repeated so often. */
export const WAITING_LINE_MS = 10_000;

/** Snapshots travel in chunks of this size, so many at once. */
export const SNAPSHOT_CHUNK_BYTES = 512 * 1024;
export const SNAPSHOT_CHUNKS_AT_ONCE = 8;

/** A transfer of a snapshot checks the free space again after this many bytes, because other copies may run beside it. */
export const SNAPSHOT_SPACE_CHECK_BYTES = 64 * 1024 * 1024;

/** The timeout of the first attempt at one request of a long transfer, and the pause before each further attempt. */
export const TRANSFER_REQUEST_TIMEOUT_MS = 5000;
export const TRANSFER_RETRY_MS = 250;

/** A transfer fails when one of its requests has had no success for this long. Its whole duration has no limit. */
export const TRANSFER_SILENCE_MS = 120_000;

/** One attempt to connect to the `nats-server` beside the broker. */
export const CONNECT_TIMEOUT_MS = 1000;
export const CONNECT_PAUSE_MS = 25;

/** A chunk counts as missing after this many reads with this pause. A new leader of the stream may not have applied it yet. */
export const SNAPSHOT_READINGS = 5;
export const SNAPSHOT_READ_PAUSE_MS = 1000;

/** The largest block file of a stream. After this much padding, `nats-server` writes to a new one (ADR 278). */
export const STREAM_BLOCK_BYTES = 8 * 1024 * 1024;

/** Messages that an erasure pass moves at once. Each takes three round trips, which are slow on a busy broker. */
export const MOVED_MESSAGES_AT_ONCE = 16;

/** A snapshot is written, and the log compacted, when it has grown by so much; `logSegmentSize` changes it. */
export const COMPACTION_LOG_BYTES = 64 * 1024 * 1024;

/** About how much of the log one request deletes. */
export const COMPACTION_SLICE_BYTES = 32 * 1024 * 1024;

/** The leader looks so often whether the log can be compacted; `snapshotPeriod` changes it. */
export const COMPACTION_PERIOD_MS = 60_000;

/** The log keeps what a replica still has to read until that has been silent for so long. Then a snapshot has to do. */
export const ABSENT_REPLICA_MS = 3_600_000;

/** Pause before the next attempt to start the exporters of a partition that this broker has begun to lead. */
export const EXPORTERS_RETRY_MS = 1000;

/**
 * The read model of a replica is notified of commits so much later, and then processes them together (ADR 48). A follower's is
 * queried only while the leader's is unavailable, and such a query ends the delay.
 */
export const LEADER_EXPORT_DELAY_MS = 15;
export const FOLLOWER_EXPORT_DELAY_MS = 1_000;

/** The delay also ends when this many records wait. That limits the work of a new leader's read model, and the memory until then. */
export const MAX_DELAYED_RECORDS = 20_000;

/** How often a replica stores the position of its read model, which takes two syncs. The read model ignores repeated records. */
export const OWN_POSITIONS_PERIOD_MS = 4_000;

/** A follower that has replayed the newest entry lets the next ones accumulate for this long. */
export const REPLAY_PAUSE_MS = 100;

/** Pause before the next attempt to get a snapshot that could not be read. */
export const SNAPSHOT_RETRY_MS = 1000;

/** Header of a batch and headers of its message, within the largest payload. */
export const BATCH_MARGIN_BYTES = 1024;

/** Brokers tell each other how they are so often, and at each change. */
export const HEARTBEAT_MS = 250;

/** Brokers send heartbeats less often while all of them are idle. A broker is idle after `HEARTBEATS_UNTIL_IDLE` without a change. */
export const IDLE_HEARTBEAT_MS = 1000;
export const HEARTBEATS_UNTIL_IDLE = 20;

/** A broker with a shorter election timeout always needs heartbeats at the full rate. */
export const MIN_ELECTION_TIMEOUT_FOR_IDLE_MS = 2500;

/** A follower checks so often whether the leader's process is still there, and for so long after an alert. */
export const PROBE_MS = 75;
export const PROBE_AFTER_ALERT_MS = 2000;

/** After a probe that finds nobody, the next one follows this soon. The broker counts as gone after `PROBES_UNTIL_GONE` such probes. */
export const PROBE_AGAIN_MS = 10;
export const PROBES_UNTIL_GONE = 3;

/** If a broker was first heard less than this long ago, a failed probe of it counts only after `NO_LEADER_MS`. */
export const STEADY_AFTER_MS = 2000;

/** The other brokers are asked for a broker's namesake; those that are there answer sooner. */
export const NAMESAKE_TIMEOUT_MS = 1000;

/** After a start, so long without a leader is enough to try. */
export const NO_LEADER_MS = 500;

/** The other replicas of a new partition wait up to so long for the preferred one, as long as its broker sends heartbeats. */
export const FIRST_LEADER_MS = 5000;

/** Each replica waits so much longer than the one before it, so that they do not all try at once. */
export const CANDIDATE_STEP_MS = 150;

/** A follower counts as caught up while it has everything that the leader had so long ago. */
export const CAUGHT_UP_WITHIN_MS = 2000;

/** Leaderships return to the preferred replicas one partition at a time, each in a slot of this length. */
export const REBALANCE_SLOT_MS = 3000;

/** The delay of that return begins again when the preferred replica is silent for so long. */
export const REBALANCE_SILENCE_MS = 2000;

/** The delay grows up to this factor while the preferred replica keeps losing the leadership. */
export const MAX_REBALANCE_BACKOFF = 16;

/** One attempt to lead, and the pause after one that found no majority. */
export const LEAD_TIMEOUT_MS = 500;
export const UNAVAILABLE_PAUSE_MS = 100;

/** A leader that steps down waits this long for the log to confirm its writes. */
export const STEP_DOWN_TIMEOUT_MS = 3000;

/** A replica that stops waits so long for the log, which may have no majority. Then it ends without it. */
export const REPLICA_STOP_TIMEOUT_MS = 5000;

/** A broker that says nothing for so long is taken out of the topology. */
export const GONE_AFTER_MS = 3000;

/** The log names a broker that has been missing from the topology for so long. A process that starts hears the brokers one by one. */
export const DOWN_BROKER_FIRST_LINE_MS = 5_000;

/** That line is repeated so often. */
export const DOWN_BROKER_LINE_MS = 60_000;

/** A process that sends commands to another one shows this often that it is alive. Its job streams end after `CHANNEL_SILENCE_MS`. */
export const CHANNEL_SIGN_MS = 1000;
export const CHANNEL_SILENCE_MS = 10_000;

/** Pause before the next attempt to reach a process that did not answer but is not known to be gone. */
export const RECONNECT_MS = 100;

/** How long the answers of a former leader may be on their way when its successor is already known. */
export const LAST_ANSWERS_MS = 500;

/** One that has stepped down in good order responds to every request, but may be busy with its last checkpoint for so much longer. */
export const TRANSFER_ANSWERS_MS = 10_000;

/** Answers of brokers travel in pieces of this size. */
export const ANSWER_PIECE_BYTES = 1024 * 1024;

/** How long a broker that is there may take to answer a request. */
export const BROKER_REQUEST_TIMEOUT_MS = 60_000;

/** How often the sender of such a request checks that the broker is still handling it. */
export const BROKER_REQUEST_PROBE_MS = 2000;

/** Clocks of brokers that differ by more are worth a warning. */
export const MAX_CLOCK_DIFFERENCE_MS = 1000;

/** A log that confirms nothing for so long makes its partition unhealthy. */
export const STALL_MS = 1000;

/** A leader probes a log that has been silent for this long, with this timeout. */
export const LOG_PROBE_AFTER_MS = 3000;
export const LOG_PROBE_TIMEOUT_MS = 5000;

/** A log that responds neither to appends nor to probes is stalled after the first time. Its leader steps down after the second. */
export const SILENT_LOG_STALL_MS = 5000;
export const SILENT_LOG_STEP_DOWN_MS = 15_000;

/** A follower that has heard of no leader for this long is unhealthy, in the topology and the metrics too. */
export const LEADERLESS_MS = 15_000;

/** A slow disk counts against a replica if that of another replica is faster by this factor. */
export const SLOWER_DISK_FACTOR = 4;

/** A replica outranks another one after it has been fitter for this long, and until it has been silent for as long. */
export const OUTRANK_AFTER_MS = 5000;

/** An outranked replica delays its candidacy by this much, which outlasts an election of NATS. */
export const OUTRANKED_DELAY_MS = 15_000;

/** A new leader needs up to this many syncs in a row to fence the former one: eight entries, each with four syncs. */
export const SYNCS_PER_FAILOVER = 32;

/** While a replica has a slow disk, another one claims the leadership of the partition's streams with this period. */
export const STREAM_CLAIM_PERIOD_MS = 10_000;

/** A starting broker whose JetStream works waits this long for the stream of the configuration, which may lack its majority. */
export const CONFIGURATION_WAIT_MS = 15_000;

/**
 * This long after becoming the leader, a broker moves the leader of the log's stream to its own machine. It then checks that once in
 * each period.
 */
export const STREAM_FOLLOWS_AFTER_MS = 5000;
export const STREAM_FOLLOWS_PERIOD_MS = 60_000;

/** A leader looks so often at the replicas of its log, and tells of one that has not come closer for so long. */
export const REPLICA_CHECK_PERIOD_MS = 10_000;
export const REPLICA_BEHIND_MS = 60_000;

/** A replica notes so often which batch of the log it has seen last. */
export const HIGH_WATER_MARK_PERIOD_MS = 5000;

/** A broker sends heartbeats from within one command for at most this long. */
export const MAX_KEEP_ALIVE_MS = 60_000;

/** Each time a running leader is replaced, it multiplies its own election timeout for a while. */
export const ELECTION_BACKOFF = { multiplier: 4, maxFactor: 16, durationMs: 60_000 } as const;

/** The replicas of a thread that says nothing for so long are left out of the heartbeats: it hangs. */
export const SILENT_THREAD_MS = 1000;

/** A broker that wants to join listens so long after its first contact, so that it hears a broker with the same node id. */
export const ADMISSION_LISTEN_MS = 2 * HEARTBEAT_MS;

/** A starting broker listens this long for the versions of the other brokers, unless it hears all of them sooner. */
export const UPGRADE_WINDOW_LISTEN_MS = 2 * IDLE_HEARTBEAT_MS;
export const UPGRADE_WINDOW_POLL_MS = 50;

/** A broker waits this long for a replica to report the cluster's bootstrap configuration, before it relies on what the brokers report. */
export const ADMISSION_TIMEOUT_MS = 5000;

/** The note of what a cluster was created with is read with this limit. */
export const BOOTSTRAP_RECORD_BYTES = 4096;

/** The stream of the cluster's configuration keeps so many versions; only the last one is read. */
export const CONFIGURATION_VERSIONS_KEPT = 8;

/** A broker reads that stream so often, and at once when a heartbeat has a newer version. */
export const CONFIGURATION_CHECK_PERIOD_MS = 5000;

/** A broker checks so often for voters that do not belong; an election has had its time after so many checks. */
export const VOTER_CHECK_PERIOD_MS = 3000;
export const LEADERLESS_CHECKS_UNTIL_RESCUE = 4;

/** After so many checks without a finding and without a change of connections, only one in so many is carried out. */
export const CALM_VOTER_CHECKS = 10;

/** A broker checks the health of its `nats-server` so often, and restarts it after so many checks without an answer. */
export const SERVER_CHECK_PERIOD_MS = 2000;
export const UNANSWERED_CHECKS_UNTIL_RESTART = 8;

/** One request to the system account of the `nats-server` beside a broker. */
export const SYSTEM_REQUEST_TIMEOUT_MS = 2000;

/** A `nats-server` that could not write is restarted when a file of this size can be written beside it. */
export const DISK_PROBE_BYTES = 4 * 1024 * 1024;

/** A client pings its server so often. It reconnects when so many pings are unanswered, which is after five seconds. */
export const CLIENT_PING_INTERVAL_MS = 1000;
export const CLIENT_UNANSWERED_PINGS = 4;

/** The same for the `nats-server` beside the process. There is no other one to change to, so a frozen one is restarted instead. */
export const OWN_SERVER_PING_INTERVAL_MS = 5000;
export const OWN_SERVER_UNANSWERED_PINGS = 2;

/** One attempt to connect to a server of an existing NATS, with TLS and login. */
export const REMOTE_CONNECT_TIMEOUT_MS = 2000;

/** Pause before a subscription that the server has ended is renewed. */
export const RESUBSCRIBE_MS = 1000;

/**
 * The share of the cores that the `nats-server` beside a process uses, unless `GOMAXPROCS` is set. With more, the idle threads of
 * Go wake each other for every message, and take the time from the broker.
 */
export const NATS_SERVER_CORE_SHARE = 0.5;

/**
 * How late Linux may wake the sleeping threads of that server. Go's monitor thread otherwise wakes every few microseconds after
 * each message, which takes a tenth of a lightly loaded cluster's CPU time. The same thread frees a processor that waits for a
 * sync, so a server with only one processor would stall during that time.
 */
export const NATS_SERVER_TIMER_SLACK = { slackMs: 5, minProcessors: 2 } as const;

/** How far the heap of that server may grow between two collections, unless `GOGC` is set. Go's default is 100. */
export const NATS_SERVER_HEAP_GROWTH_PERCENT = 30;

/**
 * The soft memory limit of that server, unless `GOMEMLIMIT` is set. Without a limit, its cached blocks grow with the speed of a
 * transfer. The streams of each partition keep some blocks that cannot be collected.
 */
export const NATS_SERVER_MEMORY_MIB = { base: 320, perPartition: 24 } as const;

/** The limits in the configuration of the `nats-server` beside a process, so that none of the server's defaults applies. */
export const NATS_SERVER_LIMITS = {
  /** More than any disk: the broker's own watermarks decide. By default it stops at three quarters of the free space. */
  storeBytes: 2 ** 50,
  /** The data that may wait for one connection or one stream: this many of the largest messages, and at least `minPendingBytes`. */
  pendingMessages: 16,
  minPendingBytes: 256 * 1024 * 1024,
  /** Messages that may wait for one stream, and requests for the API of JetStream. */
  queuedMessages: 100_000,
  /** Only this process connects, once for each thread. */
  connections: 4096,
  controlLineBytes: 16 * 1024,
  /** A client that reads nothing for so long is disconnected, and reconnects. */
  writeDeadlineMs: 10_000,
  /** A silent route or client is closed after twelve seconds. */
  pingIntervalMs: 2000,
  unansweredPings: 5,
  /** Each pair of servers has four routes, which are pinged from both ends even while they carry traffic. */
  routePingIntervalMs: 4000,
  unansweredRoutePings: 2,
  /** A lost route to a server that is no contact point is dialled once a second, so many times. By default it is given up. */
  routeRetries: 86_400,
  /** Connections between two servers, besides that of the system account. */
  routePoolSize: 3,
} as const;

/** A request to the stream of documents gets so many attempts, each with this timeout and this pause after it. */
export const OBJECT_ATTEMPTS = 3;
export const OBJECT_REQUEST_TIMEOUT_MS = 2_000;
export const OBJECT_RETRY_DELAY_MS = 200;

/** Timeout of one page of a listing of that stream, which has up to 100,000 names. */
export const OBJECT_LIST_TIMEOUT_MS = 10_000;

/** Pages are found by offset. They overlap by so many names, so that removals between two pages hide no other name. */
export const OBJECT_LIST_OVERLAP = 10_000;

/** After that, the metrics and the log report a follower of a stream as down. It responds to a heartbeat every second. */
export const MAX_FOLLOWER_SILENCE_MS = 10_000;

/** How long a start of `nats-server` verifies checksums; the rest is left to the scrubber. A repair doubles it until it suffices. */
export const VERIFICATION_BUDGET_MS = 10_000;

/** How much of the files of `nats-server` is verified in one slice, and the scrubber's pause between two passes. */
export const SCRUB_SLICE_BYTES = 128 * 1024;
export const SCRUB_PAUSE_MS = 30_000;

/** The pause before a sign of damage on a running server is checked again. */
export const DAMAGE_CONFIRMATION_MS = 1000;

/** The pause before a damaged replica asks the other brokers again. */
export const REPAIR_RETRY_MS = 2000;

/** How often the TLS files of the cluster port are checked for changes, in ms. */
export const CERTIFICATE_CHECK_PERIOD_MS = 5_000;
