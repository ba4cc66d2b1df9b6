/**
 * The request header with which a client asks for error descriptions that are too long for gRPC trailers (ADR 156). The gateway
 * then sends the description as a UTF-8 message before the status, and announces it with a trailer of the same name.
 */
export const WHOLE_DESCRIPTION_FIELD = 'grevy-whole-description';
