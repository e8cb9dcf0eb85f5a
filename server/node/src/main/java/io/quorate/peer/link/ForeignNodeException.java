package io.quorate.peer.link;

/** The node at a link's address belongs to another cluster, or has another node's disk. */
final class ForeignNodeException extends Exception {

  private static final long serialVersionUID = 1;
  private static final int MAX_LENGTH = 1_000;

  /**
   * @param reason worded to follow the node's name. The text may come from that node, so it is
   *     sanitized for logging
   */
  ForeignNodeException(String reason) {
    super(
        reason.substring(0, Math.min(reason.length(), MAX_LENGTH)).replaceAll("\\p{Cntrl}", " "),
        null,
        false,
        false);
  }
}
