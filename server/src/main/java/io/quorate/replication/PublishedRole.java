package io.quorate.replication;

import io.quorate.replication.api.Replica;

/** The copy of the core's role that HTTP threads read. The core's loop keeps it current. */
sealed interface PublishedRole extends Replica permits LeaderFacade, FollowerFacade {}
