package io.quorate.core.message;

/** The reply to a snapshot chunk or to TimeoutNow, or the refusal of an append. */
public record PlainReply(Verdict verdict, Role role, Responder responder) implements Reply {}
