package io.quorate.loadgen;

import io.quorate.charts.Audit;
import io.quorate.charts.EnumNames;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.flags.Flags;
import io.quorate.loadgen.grader.verdict.Remedies;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What {@code --advisory} names: whole questions, and single findings. */
record Advisory(List<Audit.Question> questions, List<String> findings) {
  static Advisory parse(List<String> names) throws CommandException {
    List<String> known = Stream.of(Audit.Question.values()).map(EnumNames::of).toList();
    List<Audit.Question> questions = new ArrayList<>();
    List<String> findings = new ArrayList<>();
    for (String name : names.stream().map(String::strip).toList()) {
      if (known.contains(name)) {
        questions.add(Flags.enumValue("--advisory", name, Audit.Question.class));
      } else if (Remedies.existsFor(name)) {
        findings.add(name);
      } else {
        throw CommandException.flag(
            "--advisory",
            name,
            String.join(", ", known)
                + ", or the finding of a failure, such as older_overwrites_newer");
      }
    }
    return new Advisory(questions, findings);
  }
}
