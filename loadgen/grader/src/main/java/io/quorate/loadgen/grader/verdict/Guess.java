package io.quorate.loadgen.grader.verdict;

import io.quorate.charts.Audit.Question;
import java.util.Set;

/** A part of a target file that may be unverified, and the verdicts that rest on it. */
public enum Guess {
  ROLES("the lines leader and followers"),
  ROUTES("the line write"),
  DELAY("a line such as delay = 0-1000 ms"),
  QUORUM(
      "a line that names the store's variable, such as quorum.command = WRITE_QUORUM={w} docker compose up -d --force-recreate");

  /** What settles the guess in a target file. */
  final String correction;

  Guess(String correction) {
    this.correction = correction;
  }

  boolean affects(Question question) {
    return switch (this) {
      case ROLES, ROUTES -> true;
      case DELAY -> question == Question.LATENCY || question == Question.CONCURRENCY;
      case QUORUM -> Set.of(Question.LATENCY, Question.QUORUM, Question.OUTAGE).contains(question);
    };
  }
}
