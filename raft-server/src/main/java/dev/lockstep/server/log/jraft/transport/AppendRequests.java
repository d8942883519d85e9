package dev.lockstep.server.log.jraft.transport;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.impl.core.NodeRequestProcessor;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import com.google.protobuf.Message;

/**
 * Handles entries and heartbeats from leaders; {@link AppendQueue} keeps them in order.
 *
 * <p>Replaces SOFAJRaft's processor (1.4.1), whose response ordering deadlocks a follower for 15
 * seconds when the leader dies under load. Responses need no ordering, because the leader sorts
 * them by sequence number.
 */
final class AppendRequests extends NodeRequestProcessor<AppendEntriesRequest> {
  /** What a full member takes of earlier leaders' commands. Its log has set so much room aside. */
  private static final int ARREARS_BYTES_MAX = 12 << 10;

  AppendRequests() {
    super(null, AppendEntriesResponse.getDefaultInstance());
  }

  /**
   * Rejects an AppendEntries request with EBUSY because no thread is free to handle it. The leader
   * retries later, and meanwhile keeps replicating to the other members.
   */
  void refuse(PeerAnswer answer) {
    answer.sendResponse(busy("all threads for members are busy"));
  }

  @Override
  protected Message processRequest0(
      RaftServerService member, AppendEntriesRequest request, RpcRequestClosure done) {
    if (hasCommands(request) && !hasRoom(member) && !completesElection(request)) {
      // The disk is full, so reject the new log entries. Heartbeats still succeed, and Raft's own
      // entries may use the reserve: a new leader serves no read until its first is committed.
      return busy(request.getPeerId() + " of " + request.getGroupId() + " has no room on its disk");
    }
    return member.handleAppendEntriesRequest(request, done);
  }

  private static boolean hasCommands(AppendEntriesRequest request) {
    for (int i = 0; i < request.getEntriesCount(); i++) {
      if (request.getEntries(i).getType() == EntryType.ENTRY_TYPE_DATA) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether the request ends with a new leader's first entry, after a few entries of earlier terms.
   * Disks do not fill at the same moment, so a member may lack the former leader's last commands.
   * If it refused them, the new leader could commit nothing.
   */
  private static boolean completesElection(AppendEntriesRequest request) {
    int last = request.getEntriesCount() - 1;
    return last > 0
        && request.getEntries(last).getType() != EntryType.ENTRY_TYPE_DATA
        && request.getEntries(last).getTerm() == request.getTerm()
        && request.getEntries(last - 1).getTerm() < request.getTerm()
        && request.getData().size() <= ARREARS_BYTES_MAX;
  }

  private static Message busy(String why) {
    return RpcFactoryHelper.responseFactory()
        .newResponse(AppendEntriesResponse.getDefaultInstance(), RaftError.EBUSY, "%s", why);
  }

  private static boolean hasRoom(RaftServerService member) {
    return !(member instanceof Node node)
        || !(node.getOptions().getFsm() instanceof EntryAdmission admission)
        || admission.hasRoom();
  }

  @Override
  protected String getPeerId(AppendEntriesRequest request) {
    return request.getPeerId();
  }

  @Override
  protected String getGroupId(AppendEntriesRequest request) {
    return request.getGroupId();
  }

  @Override
  public String interest() {
    return AppendEntriesRequest.class.getName();
  }
}
