package io.quorate.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class DuCommandTest {
  @AutoClose private final ScriptedNode node = new ScriptedNode("leader");

  /** The folder b/ is the largest, but not on any single page. */
  private void respondWithThreePages() {
    node.respond(
        """
        {'keys':2,'bytes':1500,'store_bytes':1500,'next':'b/1','largest':[{'key':'a/1','bytes':897}],
         'direct_keys':0,'direct_bytes':0,'direct_store_bytes':0,'omitted_folders':0,'remaining_keys':4,
         'folders':[{'prefix':'a/','keys':1,'bytes':900,'store_bytes':900},
           {'prefix':'b/','keys':1,'bytes':600,'store_bytes':600}]}
        """);
    node.respond(
        """
        {'keys':3,'bytes':1450,'store_bytes':1450,'next':'d/1','largest':[{'key':'d/1','bytes':797}],
         'folders':[{'prefix':'d/','keys':1,'bytes':800,'store_bytes':800},
           {'prefix':'b/','keys':1,'bytes':600,'store_bytes':600}],
         'direct_keys':0,'direct_bytes':0,'direct_store_bytes':0,'omitted_folders':1,'remaining_keys':1}
        """);
    node.respond(
        """
        {'keys':1,'bytes':50,'store_bytes':50,'direct_keys':1,'direct_bytes':50,'direct_store_bytes':50,'folders':[],'omitted_folders':0,
         'largest':[],'next':null}
        """);
  }

  @Test
  void foldersAreAddedUpAcrossPages() {
    respondWithThreePages();
    assertThat(Run.of(node.url(), "du --limit 1").out())
        .isEqualTo(
            """
            2.9 KiB in 6 keys

               SIZE  SHARE  KEYS  FOLDER
            1.2 KiB    40%     2  b/
            1.7 KiB    58%     3  (3 more folders)
               50 B     2%     1  (keys at this level)

            VALUE  KEY
            897 B  a/1
            """);
  }

  @Test
  void foldersRankByWhatCountsTowardsTheLimit() {
    node.respond(
        """
        {'keys':10,'bytes':500,'store_bytes':1500,'direct_keys':0,'direct_bytes':0,
         'direct_store_bytes':0,'omitted_folders':0,'largest':[],'next':null,'may_be_behind':true,
         'folders':[{'prefix':'few/','keys':1,'bytes':400,'store_bytes':500},
           {'prefix':'many/','keys':9,'bytes':100,'store_bytes':1000}]}
        """);
    Run run = Run.of(node.url(), "du");
    assertThat(run.rows()).containsSubsequence("1000 B 67% 9 many/", "500 B 33% 1 few/");
    assertThat(run.err()).hasLineCount(1).contains("may be out of date");
  }

  @Test
  void jsonHasTheTotals() {
    respondWithThreePages();
    assertThat(Run.of(node.url(), "du --limit 1 --json").out())
        .isEqualToIgnoringNewLines(
            """
            {"keys":6,"bytes":3000,"store_bytes":3000,
            "direct_keys":1,"direct_bytes":50,"direct_store_bytes":50,
            "folders":[{"prefix":"b/","keys":2,"bytes":1200,"store_bytes":1200}],"omitted_folders":3,
            "largest":[{"key":"a/1","bytes":897}]}
            """);
  }
}
