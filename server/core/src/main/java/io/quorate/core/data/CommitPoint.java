package io.quorate.core.data;

/**
 * A prefix of one leadership's writes that every later leader inherits, like Raft's commit index.
 * The confirmed version does not promise that, because it includes writes with {@code w=0}.
 *
 * @param version the leader and a minimum write quorum have each persisted all versions through
 *     this one
 */
public record CommitPoint(Leadership leadership, long version) {
  public static final CommitPoint NONE = new CommitPoint(Leadership.NONE, 0);
}
