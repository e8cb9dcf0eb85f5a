import java.util.List;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.DefaultApi;
import org.openapitools.client.model.BatchItem;
import org.openapitools.client.model.Problem;
import org.openapitools.client.model.WriteListInner;

/** Uses a client that openapi-generator has made, and prints what it has decoded. */
public class GeneratedClientUser {
  public static void main(String[] url) throws Exception {
    DefaultApi api = new DefaultApi(new ApiClient().setBasePath(url[0]));

    BatchItem put = new BatchItem().op(BatchItem.OpEnum.PUT).key("key").value("text");
    BatchItem get = new BatchItem().op(BatchItem.OpEnum.GET).key("key");
    var batch = api.writeBatch(List.of(put, get), null, null, null, null, null, null, null);
    api.getWrite(batch.getEpoch() + "." + batch.getVersion());
    var value = api.getKey("key", null, null, null, null, null, null, null);
    System.out.println("value " + value.getValue());
    System.out.println("new field " + value.getAdditionalProperty("added_later"));

    var add = new WriteListInner().op(WriteListInner.OpEnum.ADD).key("key").amount(1L);
    var other = new WriteListInner().op(WriteListInner.OpEnum.DELETE).key("other");
    var list = api.writeList(List.of(add, other), null, null, null, null);
    System.out.println("skipped " + list.getErrors().get(0).getCode());

    var status = api.getStatus(null, null);
    System.out.println("role " + status.getRole());
    System.out.println("follower " + status.getFollowers().get(0).getState());
    api.listKeys("", null, null, null, null, null, null, true, null, null, null, null);
    api.getActivity(null, null, null);
    api.getArrivals();
    api.getConfig();
    api.getConvergence(null);
    api.getDigest();
    api.getEvents(null, null, true, null, null, null);
    api.getHolders("key");
    api.getLiveness();
    api.getMembers();
    api.getNodes(null);
    api.getUsage(null, null, null, null);
    api.deleteKeys("key", null, null, null, null, null);

    try {
      api.getKey("key", null, null, null, null, null, null, null);
    } catch (ApiException absent) {
      System.out.println("error " + Problem.fromJson(absent.getResponseBody()).getCode());
    }
    System.exit(0);
  }
}
