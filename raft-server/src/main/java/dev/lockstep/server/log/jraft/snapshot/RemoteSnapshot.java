package dev.lockstep.server.log.jraft.snapshot;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.rpc.RaftClientService;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import com.alipay.sofa.jraft.util.Endpoint;
import java.util.concurrent.CompletableFuture;

/** A snapshot that this member can download from another member. Thread-safe. */
final class RemoteSnapshot {
  /** The pseudo file name under which the snapshot's file list is requested. */
  static final String MANIFEST = "__raft_snapshot_meta";

  private static final String SCHEME = "remote://";
  private static final int ANSWER_MILLIS_MAX = 10_000;

  private final RaftClientService members;
  private final Endpoint address;
  private final long number;

  /** Signals that a request for a chunk failed. */
  static final class Refused extends Exception {
    private static final long serialVersionUID = 1L;

    final int code;

    Refused(Status status) {
      super(status.toString());
      this.code = status.getCode();
    }
  }

  /**
   * Parses the address of a remote snapshot.
   *
   * @param uri an address of the form {@code remote://HOST:PORT/NUMBER}
   * @throws IllegalArgumentException if the address is malformed
   */
  RemoteSnapshot(String uri, RaftClientService members) {
    int slash = uri.lastIndexOf('/');
    int colon = uri.lastIndexOf(':');
    if (!uri.startsWith(SCHEME) || colon < SCHEME.length() || slash < colon) {
      throw new IllegalArgumentException(uri + " is not the address of a snapshot");
    }
    this.members = members;
    this.address =
        new Endpoint(
            uri.substring(SCHEME.length(), colon),
            Integer.parseInt(uri.substring(colon + 1, slash)));
    this.number = Long.parseLong(uri.substring(slash + 1));
  }

  /**
   * Requests a chunk of a file. The response may have fewer than {@code bytesMax} bytes, and tells
   * whether the end of the file was reached.
   */
  CompletableFuture<GetFileResponse> ask(String file, long offset, int bytesMax) {
    CompletableFuture<GetFileResponse> answer = new CompletableFuture<>();
    GetFileRequest request =
        GetFileRequest.newBuilder()
            .setReaderId(number)
            .setFilename(file)
            .setOffset(offset)
            .setCount(bytesMax)
            .setReadPartly(true)
            .build();
    members.getFile(
        address,
        request,
        ANSWER_MILLIS_MAX,
        new RpcResponseClosureAdapter<GetFileResponse>() {
          @Override
          public void run(Status status) {
            if (status.isOk()) {
              answer.complete(getResponse());
            } else {
              answer.completeExceptionally(new Refused(status));
            }
          }
        });
    return answer;
  }

  @Override
  public String toString() {
    return address.toString();
  }
}
