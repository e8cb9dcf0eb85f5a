package io.quorate.checker.verdict;

import io.quorate.charts.Audit.Question;
import java.util.Set;

/** A part of a target file that may be unverified, and the verdicts that rest on it. */
public enum Guess {
  ROLES,
  ROUTES,
  DELAY,
  QUORUM;

  boolean affects(Question question) {
    return switch (this) {
      case ROLES, ROUTES -> true;
      case DELAY -> question == Question.LATENCY || question == Question.CONCURRENCY;
      case QUORUM -> Set.of(Question.LATENCY, Question.QUORUM, Question.OUTAGE).contains(question);
    };
  }
}
