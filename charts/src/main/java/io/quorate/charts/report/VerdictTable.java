package io.quorate.charts.report;

import io.quorate.charts.Audit;
import io.quorate.charts.EnumNames;
import io.quorate.charts.Numbers;
import io.quorate.command.SavedFile;
import io.quorate.command.table.Table;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The verdicts on many stores, one row for each. */
public record VerdictTable(List<Row> rows) {
  public static final String PAGE = "verdicts.html";
  public static final String CSV = "verdicts.csv";

  /** What a spreadsheet would evaluate: at the start, or after a separator of another locale. */
  private static final Pattern FORMULA = Pattern.compile("(^|;)(?=[\\s\\h\"]*[=+@\\-＝＋＠－])");

  public VerdictTable {
    rows = List.copyOf(rows);
  }

  /**
   * One store.
   *
   * @param directory of the store's results
   * @param audit null if the directory has no verdicts
   * @param note why it has none, or what limited the checks
   */
  public record Row(String name, Path directory, @Nullable Audit audit, String note) {
    public Row {
      name = printable(name);
      note = printable(note);
    }

    /** The overall outcome, or {@code none}. */
    public String outcome() {
      return audit == null ? "none" : EnumNames.of(audit.outcome());
    }

    /**
     * The outcome, and the findings that it follows from. Failures that the user excused follow.
     */
    public String summary() {
      if (audit == null) {
        return outcome() + ": " + note;
      }
      Set<String> decisive = new LinkedHashSet<>();
      Set<String> excused = new LinkedHashSet<>();
      for (var each : verdicts().entrySet()) {
        Audit.Outcome outcome = each.getValue().outcome();
        for (String finding : each.getValue().findings()) {
          boolean counts =
              audit.counts(each.getKey()) && !audit.advisoryFindings().contains(finding);
          if (counts && outcome == audit.outcome() && outcome != Audit.Outcome.PASS) {
            decisive.add(printable(finding));
          } else if (outcome == Audit.Outcome.FAIL && each.getKey() != Audit.Question.CATCH_UP) {
            excused.add(printable(finding));
          }
        }
      }
      return outcome()
          + (decisive.isEmpty() ? "" : ": " + String.join(", ", decisive))
          + (excused.isEmpty() ? "" : " (advice: " + String.join(", ", excused) + ")");
    }

    /** Whether the store has neither passed nor failed, so that the teacher must look at it. */
    private boolean needsAction() {
      return audit == null || audit.outcome() == Audit.Outcome.INCONCLUSIVE;
    }

    public Map<Audit.Question, Audit.Verdict> verdicts() {
      return audit == null ? Map.of() : audit.byQuestion();
    }
  }

  private static String printable(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Cf}]", "?");
  }

  /** For a terminal: each store's name and summary. */
  public List<String> lines() {
    List<String> lines =
        new Table<>(rows)
            .column("", Table.LEFT, Row::name)
            .column("", Table.LEFT, Row::summary)
            .text(2);
    return lines.subList(1, lines.size());
  }

  /** Writes {@link #PAGE} and {@link #CSV}. */
  public void write(Path directory) throws IOException {
    SavedFile.write(directory.resolve(CSV), csv());
    SavedFile.write(directory.resolve(PAGE), page(directory));
  }

  private String csv() {
    Table<Row> table =
        new Table<>(rows).column("store", row -> inert(row.name())).column("outcome", Row::outcome);
    // Programs may rely on the positions of the columns up to the note.
    EnumSet.range(Audit.Question.LATENCY, Audit.Question.CATCH_UP)
        .forEach(question -> addColumns(table, question));
    table.column("note", row -> inert(note(row)));
    addColumns(table, Audit.Question.DELETES);
    // Last and optional, because programs may rely on the other columns.
    if (rows.stream().anyMatch(row -> !advisory(row).isEmpty())) {
      table.column("advisory", VerdictTable::advisory);
    }
    return table.csv(field -> !field.matches("\\w*"));
  }

  private static void addColumns(Table<Row> table, Audit.Question question) {
    String name = EnumNames.of(question);
    table.column(name, field(question, verdict -> EnumNames.of(verdict.outcome())));
    table.column(name + "_finding", field(question, Audit.Verdict::finding));
  }

  /** A column of findings holds one name, so further causes go into the note. */
  private static String note(Row row) {
    StringBuilder causes = new StringBuilder();
    row.verdicts()
        .forEach(
            (question, verdict) -> {
              if (!verdict.otherFindings().isEmpty()) {
                causes.append(
                    EnumNames.of(question)
                        + " also has "
                        + String.join(", ", verdict.otherFindings())
                        + ". ");
              }
            });
    return (causes + row.note()).stripTrailing();
  }

  private static String advisory(Row row) {
    Audit audit = row.audit();
    return audit == null
        ? ""
        : inert(
            Stream.concat(
                    audit.advisory().stream().map(EnumNames::of), audit.advisoryFindings().stream())
                .collect(Collectors.joining(" ")));
  }

  private static Function<Row, String> field(
      Audit.Question question, Function<Audit.Verdict, String> text) {
    return row -> {
      Audit.Verdict verdict = row.verdicts().get(question);
      return verdict == null ? "" : inert(text.apply(verdict));
    };
  }

  private static String inert(String text) {
    return FORMULA.matcher(printable(text)).replaceAll("$1'");
  }

  private String page(Path directory) {
    List<Audit.Question> questions =
        Stream.of(Audit.Question.values())
            .filter(question -> rows.stream().anyMatch(row -> row.verdicts().containsKey(question)))
            .toList();
    String title = "Verdicts on " + Numbers.count(rows.size(), "store");
    Html html = ReportPage.begin(title, "");
    html.element("h1", title).element("p", totals(), "class", "lead");
    if (rows.stream().anyMatch(Row::needsAction)) {
      html.element(
          "p",
          "A yellow row has neither passed nor failed. Its report says what to do.",
          "class",
          "lead");
    }
    html.open("div", "class", "wide").open("table", "class", "stores");
    html.headings(
        Stream.concat(Stream.of("store", "outcome"), questions.stream().map(VerdictTable::heading))
            .toList());
    rows.forEach(row -> row(html, row, questions, directory));
    html.close("table").close("div").element("h2", "Questions").open("dl");
    questions.forEach(
        question -> html.element("dt", heading(question)).element("dd", question.text()));
    return html.close("dl").close("body").close("html").toString();
  }

  private static String heading(Audit.Question question) {
    return EnumNames.of(question).replace('_', ' ');
  }

  private String totals() {
    return Stream.of("pass", "fail", "inconclusive", "none")
        .map(
            outcome ->
                (outcome.equals("none") ? "without verdicts" : outcome)
                    + ": "
                    + rows.stream().filter(row -> row.outcome().equals(outcome)).count())
        .collect(Collectors.joining(", "));
  }

  private static void row(Html html, Row row, List<Audit.Question> questions, Path directory) {
    if (row.needsAction()) {
      html.open("tr", "class", "action");
    } else {
      html.open("tr");
    }
    html.open("td");
    Path report = row.directory().resolve(Report.PAGE);
    if (Files.exists(report)) {
      html.element("a", row.name(), "href", link(directory, report));
    } else {
      html.text(row.name());
    }
    html.close("td")
        .open("td", "class", row.outcome())
        .element("strong", row.outcome())
        .close("td");
    Audit audit = row.audit();
    if (audit == null) {
      html.element("td", row.note(), "colspan", Integer.toString(Math.max(1, questions.size())));
    } else {
      questions.forEach(question -> cell(html, audit, question));
    }
    html.close("tr");
  }

  private static void cell(Html html, Audit audit, Audit.Question question) {
    Audit.Verdict verdict = audit.byQuestion().get(question);
    if (verdict == null) {
      html.element("td", "–", "title", "not examined", "data-question", heading(question));
      return;
    }
    String findings =
        verdict.findings().stream()
            .map(
                each ->
                    audit.counts(question) && audit.advisoryFindings().contains(each)
                        ? each + " (advice)"
                        : each)
            .collect(Collectors.joining(", "));
    String style = VerdictSection.style(audit, question, verdict);
    html.open("td", "class", style, "title", verdict.summary(), "data-question", heading(question))
        .text(
            verdict.outcome() == Audit.Outcome.INCONCLUSIVE ? "Unknown" : verdict.outcome().label())
        .text(audit.counts(question) ? "" : " (advice)")
        .element("small", findings.replace('_', ' '))
        .close("td");
  }

  private static String link(Path from, Path to) {
    List<String> steps = new ArrayList<>();
    for (Path step :
        from.toAbsolutePath().normalize().relativize(to.toAbsolutePath().normalize())) {
      steps.add(URLEncoder.encode(step.toString(), StandardCharsets.UTF_8).replace("+", "%20"));
    }
    return String.join("/", steps);
  }
}
