package io.quorate.admin.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.command.CommandException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an import reads from its input. JSON is written with single quotes, and ~ ends a line. */
final class DumpParserTest {
  @TempDir Path directory;
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private long nanos;
  private final Tally tally =
      new Tally(new PrintStream(err, true, StandardCharsets.UTF_8), () -> nanos);
  private DumpParser.Settings settings = new DumpParser.Settings(null, null, false, null, false);
  private Charset charset = StandardCharsets.UTF_8;

  private List<DumpEntry> parse(String text) throws IOException, CommandException {
    byte[] bytes = text.replace('\'', '"').replace("~", "\r\n").getBytes(charset);
    List<DumpEntry> entries = new ArrayList<>();
    try (Spool spool = new Spool(directory)) {
      DumpParser.parse(new ByteArrayInputStream(bytes), settings, spool, tally);
      spool.forEach(entries::add);
    }
    return entries;
  }

  private String pairs(String text) throws IOException, CommandException {
    return parse(text).stream()
        .map(
            entry ->
                entry.keyText()
                    + "="
                    + new String(entry.value(), StandardCharsets.UTF_8).replace('"', '\''))
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ~ | ``
          [] | ``
          {} | ``
          {'key':'a','value':'MQ=='} | a=MQ==
          {'value':'1','key':'a'}~~{'key':'b','value_base64':'Mg=='}~ | a=1 b=2
          {'key':'a','value':'1'}~{'key':'a','value':'2'} | a=2
          [{'key':'a','value':'1','revision':'1.2','epoch':1,'version':2}] | a=1
          [{'key':'a','value':'true'},{'key':'b','value_base64':'Mg=='}] | a=true b=2
          {'error':'Oops','no':'No','yes':'Yes'} | error=Oops no=No yes=Yes
          {'message':'hi','tls':{'key':'k'}} | message=hi tls={'key':'k'}
          {'header':{'cluster_id':14841639068965178418}} | ``
          {'count':2,'kvs':[{'key':'YQ==','value':'MQ=='},{'key':'Yg=='}]} | a=1 b=
          [{'key':'a/','flags':0,'value':''},{'key':'a/b','flags':0,'value':'MQ=='}] | a/= a/b=1
          [{'LockIndex':0,'Key':'a/','Flags':0,'Value':null}] | a/=
          {'a':1.10,'b':true,'c':{'d': [1e3, null]}} | a=1.10 b=true c={'d':[1e3,null]}
          {'header':{'x':1},'key':'k','kvs':'v'} | header={'x':1} key=k kvs=v
          """)
  void formatIsDetected(String text, String expected) throws Exception {
    assertThat(pairs(text)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'key':'a','value':''}~{'key':'b','val | line 2, | input ends
          {'key':'a','value':''}~~{'key':'b','vaule':''} | line 3, | unknown field
          {'key':'a','value':''}~{'value':''} | line 2, | no key
          {'key':'a','value':''}~{'incomplete':true} | line 2, | export failed
          {'kvs':[{'key':'YQ==','value':'MQ==','lease':7587868402936311045}]} | line 1, | --etcd-leases
          [{'Key':'a','Flags':0,'Value':'MQ==','Session':'adf4238a'}] | line 1, | a session holds
          {'key':'a'}~{'key':'b','value':''} | line 1, | key or value
          {'key':'a','revision':'1.1'} | line 1, | --values
          {'key':'a','value':'','key':'b'} | line 1, | repeated
          {'key':'a','value':'','value_base64':''} | line 1, | exclude
          {'key':'a','value':'','lease':'l','expires_at_ms':1} | line 1, | exclude
          {'key':'a','value':'','deleted':true} | line 1, | has no value
          {'key':'a','value':'','deleted':0} | line 1, | omit the field
          {'key':'a','value_base64':'%'} | line 1, | not Base64
          {'key':'a','value':'','expires_at_ms':'soon'} | line 1, | since 1970
          {'key':'a','value':'','expires_at_ms':1e16} | line 1, | 100 years
          {'key':'a','value':'','grace_ms':1} | line 1, | add expires_at_ms
          {'key':'a','value':'','expires_at_ms':1,'grace_ms':0} | line 1, | above 0
          {'a':'1',~'b':null} | line 2, | null
          {'a':'1',~'':'2'} | line 2, | 0 bytes
          {'a':'1',~} | line 2, | invalid JSON
          {'a':'\\ud800'} | line 1, | Unicode
          {'kvs':[{'key':'/w=='}]} | line 1, column 9 | not UTF-8
          {'kvs':[{'key':'YQ=='},{'key':'Yg=='}]} | no key has | --keys-only
          {'kvs':[{'key':'YQ=='}],'more':true} | etcd has more | --limit
          {'incomplete':true}~{'incomplete':true} | line 1, | export failed
          [{'key':'a','flags':0,'value_base64':'MQ=='}] | line 1, | unknown field
          [{'key':'YQ==','mod_revision':2,'value':'MQ=='}] | line 1, | unknown field
          [{'key':'a','flags':0,'value':''}]~{'key':'b','value':'true'} | line 2, | first entry is of Consul
          [{'key':'a','flags':0},~{'key':'b','flags':0,'value_base64':'MQ=='}] | line 2, | first entry is of Consul
          {'action':'get','node':{'key':'/a','value':'1'}} | this is | v2 API
          {'errorCode':100,'message':'Key not found','index':7} | this looks | error response
          {'message':'Forbidden'} | this looks | error response
          {'type':'about:blank','title':'Gone','status':410,'detail':'d','outcome':'o'} | this looks | response
          {'items':[{'key':'a','value':'1'}]} | this looks | extract the keys
          {'keys':[],'next':null} | this looks | extract the keys
          {'apiVersion':'v1','kind':'ConfigMap','data':{'a':'1'}} | this looks | extract the keys
          """)
  void errorNamesItsPlaceAndCause(String text, String start, String cause) {
    assertThatThrownBy(() -> parse(text))
        .isInstanceOf(CommandException.class)
        .hasMessageStartingWith(start)
        .hasMessageContaining(cause)
        .hasMessageNotContaining("--format");
  }

  @Test
  void deleteIsKeptInTheTemporaryFile() throws Exception {
    String first = "{'key':'a','revision':'1.2','deleted':true}";
    String large = "{'key':'b','value':'" + "v".repeat(1 << 20) + "'}";
    assertThat(parse(first + "~" + large + "~{'key':'c','value':''}"))
        .extracting(DumpEntry::deleted)
        .containsExactly(true, false, false);
  }

  @Test
  void graceIsKeptInTheTemporaryFile() throws Exception {
    String first =
        "{'key':'a','value':'" + "v".repeat(1 << 20) + "','expires_at_ms':5,'grace_ms':7}";
    assertThat(parse(first + "~{'key':'b','value':''}"))
        .extracting(DumpEntry::graceMillis)
        .containsExactly(7L, 0L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void unicodeIsReadWithOrWithoutAByteOrderMark(String encoding) throws Exception {
    charset = Charset.forName(encoding);
    for (String mark : List.of("", "\ufeff")) {
      assertThat(pairs(mark + "{~'\u00e9':'\ud83d\ude00\ufffd'~}~"))
          .isEqualTo("\u00e9=\ud83d\ude00\ufffd");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void byteOrderMarkMayStandAloneOrTwiceButNotWithinTheText(String encoding) throws Exception {
    charset = Charset.forName(encoding);
    String file = "\ufeff{'key':'a','value':'1'}~";
    assertThat(parse("\ufeff")).isEmpty();
    assertThat(parse("\ufeff~")).isEmpty();
    assertThat(pairs("\ufeff" + file)).isEqualTo("a=1");
    assertThatThrownBy(() -> parse(file + file))
        .hasMessageContainingAll("line 2,", "byte order mark");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\0\0\0\30ftypmp42", "\0\1\0\0font"})
  void binaryFileThatBeginsLikeUtf32IsRefusedAsSuch(String content) {
    assertThatThrownBy(() -> parse(content))
        .isInstanceOf(CommandException.class)
        .hasMessageContaining("not valid Unicode");
  }

  @Test
  void keyMayHaveASurrogatePairRawOrEscaped() throws Exception {
    assertThat(pairs("{'a\ud83d\ude00':'1','b\\ud83d\\ude00':'2'}"))
        .isEqualTo("a\ud83d\ude00=1 b\ud83d\ude00=2");
  }

  @Test
  void legacyEncodingIsRefusedAtItsLine() {
    charset = StandardCharsets.ISO_8859_1;
    assertThatThrownBy(() -> parse("{" + "'a':'1',~".repeat(9_999) + "'b':'caf\u00e9'}"))
        .hasMessageContainingAll("line 10000,", "save the file as UTF-8");
  }

  @Test
  void valueMayHave16MiBAndPrecedeItsKey() throws Exception {
    String start = "{'value_base64':'" + "A".repeat((16 << 20) / 3 * 4);
    assertThat(parse(start + "AA==','key':'k'}").get(0).value().length).isEqualTo(16 << 20);
    assertThatThrownBy(() -> parse(start + "AAAAAAAA','key':'k'}")).hasMessageContaining("16 MiB");
  }

  /** Each # is a text that is longer than what the detection keeps in memory. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'expires_at_ms':5,'value':'#','key':'k'} | k
          {'flags':0,'value':'#','key':'k'} | k
          [{'key':'k','value':'#','flags':0}] | k
          {'kvs':[{'value':'#','key':'aw=='}]} | k
          {'value':'#','z':'#'} | value z
          """)
  void longValueHidesNoFieldFromTheDetection(String text, String keys) throws Exception {
    assertThat(parse(text.replace("#", "A".repeat(3 << 20))))
        .extracting(DumpEntry::keyText)
        .containsExactly(keys.split(" ", -1));
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void responseIsRecognizedByItsLastFields() {
    String fields =
        IntStream.range(0, 30_000)
            .mapToObj(i -> "'field" + i + "':'1',")
            .collect(Collectors.joining());
    assertThatThrownBy(() -> parse("{" + fields + "'apiVersion':'v1','kind':'ConfigMap'}"))
        .hasMessageContaining("extract the keys");
  }

  @Test
  void formatCanBeForcedAndInvalidKeysSkipped() throws Exception {
    settings = new DumpParser.Settings(DumpFormat.OBJECT, null, true, null, false);
    assertThat(pairs("{'key':'a','value':'b','" + "k".repeat(513) + "':''}"))
        .isEqualTo("key=a value=b");
    assertThat(tally.get(Tally.Count.INVALID)).isOne();
  }

  /** Each character is a line: a marker, a marker as jq filters leave it, or a key. */
  private static String export(String shape) {
    return shape
        .chars()
        .mapToObj(
            line ->
                switch (line) {
                  case '[' -> DumpMarkers.BEGIN;
                  case ']' -> DumpMarkers.END;
                  case '(' -> "{'quorate_export':'begin','key':'added/'}";
                  case ')' -> "{'quorate_export':'end','key':'added/'}";
                  case '_' -> "{'key':null,'value':null}";
                  default -> "{'key':'" + (char) line + "','value':''}";
                })
        .collect(Collectors.joining("~"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"[ab]", "ab", "[a][b]", "[][ab]", "][ab", "ab]", "(ab)", "_ab_"})
  void wholeFilteredJoinedOrSortedExportIsRead(String shape) throws Exception {
    assertThat(pairs(export(shape))).isEqualTo("a= b=");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[", "[a", "[ab", "[a[b]", "[a][b", "(a", "_a"})
  void exportThatIsCutOffBetweenLinesIsRefused(String shape) {
    assertThatThrownBy(() -> parse(export(shape))).hasMessageContaining("cut off");
    assertThatThrownBy(() -> parse(export(shape) + "~")).hasMessageContaining("cut off");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a_", "___", "_a_b_"})
  void nullsThatCannotBeMarkersAreRefused(String shape) {
    assertThatThrownBy(() -> parse(export(shape))).hasMessageContaining("no key");
  }

  @Test
  void emptyInputAndDroppedFlagsAreReported() throws Exception {
    parse("");
    tally.printWarnings();
    parse("[{'key':'a','flags':18446744073709551615},{'key':'b','flags':0.0}]");
    tally.printWarnings();
    assertThat(err.toString(StandardCharsets.UTF_8)).contains("has no keys", "1 key had flags");
  }

  @Test
  void lastEntryOfEachKeyWinsAcrossRunsOfTheSpool() throws Exception {
    Map<String, Integer> lastLines = new TreeMap<>();
    StringBuilder text = new StringBuilder();
    for (int line = 1; line <= 30_000; line++) {
      String key = "k" + line * 7_919 % 10_007;
      lastLines.put(key, line);
      text.append("{'key':'" + key + "','value':'" + line + "','lease':'l'}~");
    }
    List<DumpEntry> entries = parse(text.toString());
    assertThat(entries).map(DumpEntry::line).isEqualTo(List.copyOf(lastLines.values()));
    assertThat(entries)
        .allMatch(
            entry ->
                entry.isLeased()
                    && new String(entry.value(), StandardCharsets.UTF_8).equals("" + entry.line()));
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void progressIsPrintedOnceASecond() {
    for (int done = 1; done <= 4; done++) {
      nanos += 500_000_000;
      tally.onProcessed(done, 4);
    }
    assertThat(err.toString(StandardCharsets.UTF_8).lines())
        .containsExactly("processed 2 of 4 keys (50%)", "processed 4 of 4 keys (100%)");
  }
}
