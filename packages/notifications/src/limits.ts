/** Every limit of notifications, in one place. Each applies to one channel of one partition. */

/**
 * During an outage of the channel, notifications wait in the log and keep it from being compacted. At this age, a notification is
 * moved to the outbox instead. This is also how long an e-mail is retried while the recipient's server keeps deferring it.
 */
export const MAX_NOTIFICATION_AGE_MS = 24 * 60 * 60 * 1_000;

/**
 * The maximum number of records that waiting notifications may retain in the log when disk space is low. Older notifications that
 * do not fit into the outbox are dropped.
 */
export const MAX_LAG_RECORDS = 10_000_000;

/** The maximum number of recipients of one notification. Further ones are counted as unreachable. */
export const MAX_RECIPIENTS = 200;

/** The maximum number of records whose notifications are queued in memory. Later records wait in the log. */
export const MAX_QUEUED_RECORDS = 10_000;

/**
 * The maximum length of the outbox as JSON; a longer outbox takes no further notifications. The outbox is stored together with
 * the exporter's position.
 */
export const MAX_OUTBOX_LENGTH = 128 * 1024;

/** During an outage, how often a full outbox is searched for the notifications of tasks that have ended. */
export const OUTBOX_SWEEP_MS = 600_000;

/** The maximum number of overdue tasks that one query returns. */
export const OVERDUE_TASKS_PER_QUERY = 100;

/** How often the read model is queried for tasks that have become overdue. */
export const OVERDUE_CHECK_MS = 1_000;

/** The maximum size of each map that suppresses needless notifications, such as the map of recent command senders. */
export const MAX_REMEMBERED = 10_000;

/** The backoff after a failure of the channel. It doubles with each failure. */
export const FAILURE_BACKOFF = { firstMs: 1_000, maxMs: 30_000 } as const;

/** The backoff of a message that the mail server has deferred for one recipient. It doubles with each attempt. */
export const DEFERRAL_BACKOFF = { firstMs: 10_000, maxMs: 600_000 } as const;

/** Consecutive failures after which the exporter counts as blocked. Fewer are usual during a failover. */
export const FAILURES_BEFORE_BLOCKED = 3;

/** Time for a mail server or a webhook to connect, and for each of its responses. */
export const SEND_TIMEOUT_MS = 20_000;

/** An access token for the mail server is renewed this many ms before it expires. */
export const TOKEN_EXPIRY_MARGIN_MS = 60_000;

export const MAX_TOKEN_RESPONSE_BYTES = 1024 * 1024;

/** Time for the server's main thread to respond to an exporter. */
export const SOURCE_TIMEOUT_MS = 30_000;

/** Time that a stopping exporter waits for the message in flight, which would otherwise be sent twice. */
export const CLOSE_GRACE_MS = 2_000;

/** The maximum length of a name in a notification's subject or text. A longer name is cut. */
export const MAX_NAME_LENGTH = 200;

/**
 * Limits the alerts of one tenant and kind: `perPeriod` may start within `periodMs`, and `atOnce` may be active together.
 * Conditions beyond the limits are combined into one summary alert.
 */
export const ALERT_QUOTA = { periodMs: 3_600_000, perPeriod: 20, atOnce: 100, perElement: 6 } as const;

/** If an element has more incident causes than this, they share one alert. */
export const MAX_CAUSES_PER_ELEMENT = 3;

/** An alert fires again when its count has grown by this factor. */
export const ALERT_GROWTH_FACTOR = 10;

/**
 * Limits for the total JSON size of the stored alerts of all tenants. Above `ofConditions`, new conditions raise no individual
 * alerts, only summary alerts. Above `withSummaries`, no alert fires at all.
 */
export const MAX_FIRING_ALERTS_BYTES = { ofConditions: 160 * 1024, withSummaries: 224 * 1024 } as const;

/**
 * The maximum JSON size of one alert condition, such as a group of incidents. A larger condition raises no separate alert, and is
 * only counted in the summary alert.
 */
export const MAX_ALERT_BYTES = 2 * 1024;
