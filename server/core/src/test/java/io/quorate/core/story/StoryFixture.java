package io.quorate.core.story;

import io.quorate.core.Node;

/** A story for tests that assert on the nodes' state instead of comparing the printed events. */
abstract class StoryFixture {

  final Story story = new Story();

  final void execute(String... commands) throws ReflectiveOperationException {
    for (String command : commands) {
      story.execute(command);
    }
  }

  final Node node(String name) {
    return story.node(name).node();
  }
}
