package io.quorate.core.view;

/** Why a follower is unusable although it responds. */
public sealed interface FollowerProblem {

  /** For people. The text follows the follower's name. */
  String text();

  /** The follower is empty. It may be new, or may have lost its data. */
  record NoData() implements FollowerProblem {
    @Override
    public String text() {
      return "has no data: it joins once other followers confirm that there is no newer leader";
    }
  }

  /** A problem that is only reported. */
  record Other(String text) implements FollowerProblem {}
}
